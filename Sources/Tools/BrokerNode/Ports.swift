import Glibc
import Synchronization

/// The TCP ports of one private node, all on 127.0.0.1.
package struct NodePorts: Equatable, Sendable {
    package let amqp: UInt16
    package let management: UInt16
    /// Metrics for Prometheus.
    package let prometheus: UInt16
    /// Erlang distribution, which `rabbitmqctl` uses.
    package let distribution: UInt16
    /// The port mapper.
    package let epmd: UInt16
    /// The port on which `rabbitmqctl` listens while it runs.
    package let commandLine: UInt16

    package init(
        amqp: UInt16,
        management: UInt16,
        prometheus: UInt16,
        distribution: UInt16,
        epmd: UInt16,
        commandLine: UInt16
    ) {
        self.amqp = amqp
        self.management = management
        self.prometheus = prometheus
        self.distribution = distribution
        self.epmd = epmd
        self.commandLine = commandLine
    }

    /// Reserves free ports for those that are not given.
    package static func free(amqp: UInt16? = nil, management: UInt16? = nil) throws(NodeError) -> NodePorts {
        func reserved(_ given: UInt16?) throws(NodeError) -> UInt16 {
            if let given { given } else { try FreePort.reserve() }
        }
        return NodePorts(
            amqp: try reserved(amqp),
            management: try reserved(management),
            prometheus: try FreePort.reserve(),
            distribution: try FreePort.reserve(),
            epmd: try FreePort.reserve(),
            commandLine: try FreePort.reserve()
        )
    }
}

/// Finds TCP ports on 127.0.0.1 on which no program listens.
package enum FreePort {
    /// Below the kernel's range for outgoing connections (32768…60999), so that no outgoing connection takes the port
    /// before the program listens on it.
    private static let range: ClosedRange<UInt16> = 20_000...32_000
    private static let reserved = Mutex<Set<UInt16>>([])

    /// Whether no program listens on the port; also true if this process cannot open a socket to check it.
    package static func isFree(_ port: UInt16) -> Bool {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else { return true }
        defer { close(descriptor) }
        // Connections that have just ended do not occupy the port.
        var yes: Int32 = 1
        unsafe setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<Int32>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        return bind(descriptor, to: address, length: MemoryLayout<sockaddr_in>.size)
    }

    /// Returns the preferred port if it is free, otherwise any free port, and reserves it.
    ///
    /// A broker starts to listen several seconds after its ports were chosen. Until this process ends, this function
    /// does not return the port to any other process on this machine, regardless of its user.
    package static func reserve(preferring preferred: UInt16? = nil) throws(NodeError) -> UInt16 {
        if let preferred, isFree(preferred), take(preferred) { return preferred }
        return try find { isFree($0) && take($0) }
    }

    private static func find(where isSuitable: (UInt16) -> Bool) throws(NodeError) -> UInt16 {
        for _ in 0..<1_000 {
            let candidate = UInt16.random(in: range)
            if isSuitable(candidate) { return candidate }
        }
        throw NodeError(.noPort, "no free port between \(range.lowerBound) and \(range.upperBound)")
    }

    /// Reserves a port with a Unix socket that has an abstract name (unix(7)).
    ///
    /// Like a port, such a name exists once per network namespace. It has no file and no owner, and it is free again
    /// when the process ends.
    private static func take(_ port: UInt16) -> Bool {
        reserved.withLock { reserved in
            guard !reserved.contains(port) else { return false }
            let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
            guard descriptor >= 0 else { return true }
            var address = sockaddr_un()
            address.sun_family = sa_family_t(AF_UNIX)
            // The leading zero byte makes the name abstract.
            let name = [0] + Array("order-events-port-\(port)".utf8)
            unsafe withUnsafeMutableBytes(of: &address.sun_path) { unsafe $0.copyBytes(from: name) }
            guard bind(descriptor, to: address, length: MemoryLayout<sa_family_t>.size + name.count) else {
                close(descriptor)
                return false
            }
            // The descriptor stays open, because closing it would end the reservation.
            reserved.insert(port)
            return true
        }
    }

    private static func bind(_ descriptor: Int32, to address: some Any, length: Int) -> Bool {
        unsafe withUnsafeBytes(of: address) { bytes in
            unsafe Glibc.bind(
                descriptor,
                bytes.assumingMemoryBound(to: sockaddr.self).baseAddress,
                socklen_t(length)
            )
                == 0
        }
    }
}
