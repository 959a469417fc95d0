package import FoundationEssentials

/// How the system is installed, which determines the commands that its operator can paste into a shell.
package enum Installation: Sendable {
    case containers
    case debianPackage
    /// `orderctl up`, or programs that were started by hand.
    case other

    /// The installation that has started this process.
    package static var current: Installation {
        if ProcessInfo.processInfo.isContainer { return .containers }
        return ProcessInfo.processInfo.isDebianPackage ? .debianPackage : .other
    }

    /// What the operator types to run `orderctl`. For a text that is also printed as JSON, use `adapted(_:)` instead.
    package var orderctl: String {
        switch self {
        case .containers: "docker compose exec operator orderctl"
        case .debianPackage: "sudo order-events-ctl"
        case .other: "orderctl"
        }
    }
}

extension ProcessInfo {
    /// Whether the program runs in a container of `compose.yaml`, whose entry point sets this variable.
    package var isContainer: Bool { environment["ORDER_EVENTS_CONTAINER"] != nil }

    /// Whether the program belongs to the system of the Debian package, whose units and `order-events-ctl` set this variable.
    package var isDebianPackage: Bool { environment["ORDER_EVENTS_DEBIAN"] != nil }
}
