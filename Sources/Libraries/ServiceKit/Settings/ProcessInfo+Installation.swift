package import FoundationEssentials

extension ProcessInfo {
    /// Whether the program runs in a container of `compose.yaml`, whose entry point sets this variable.
    package var isContainer: Bool { environment["ORDER_EVENTS_CONTAINER"] != nil }

    /// Whether the program belongs to the system of the Debian package, whose units and `order-events-ctl` set this variable.
    package var isDebianPackage: Bool { environment["ORDER_EVENTS_DEBIAN"] != nil }
}
