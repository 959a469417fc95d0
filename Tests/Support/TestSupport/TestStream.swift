import BrokerNode
import Glibc
import NIOCore

/// One end of a TCP connection on 127.0.0.1, for tests that send and receive single bytes.
package final class TestStream: Sendable {
    package enum Ending: Equatable, Sendable {
        case end
        case reset
    }

    private let descriptor: Int32

    init(adopting descriptor: Int32) {
        self.descriptor = descriptor
    }

    deinit {
        close(descriptor)
    }

    package init(connectingTo port: UInt16) throws {
        let flags = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
        descriptor = socket(AF_INET, flags, 0)
        let status = try unsafe withLoopback(port) { unsafe connect(descriptor, $0, $1) }
        guard status == 0 else { throw TestFailure(description: "port \(port) refuses connections") }
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
    }

    /// Sends as much as fits into the socket's buffer and returns the number of bytes.
    @discardableResult
    package func send(_ text: String) -> Int {
        let bytes = Array(text.utf8)
        return max(unsafe Glibc.send(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL)), 0)
    }

    /// Sends FIN.
    package func endWriting() {
        shutdown(descriptor, Int32(SHUT_WR))
    }

    /// Returns the data that has arrived, without waiting.
    package func taken(upTo limit: Int = 65_536) -> String {
        var bytes = [UInt8](repeating: 0, count: limit)
        let count = unsafe recv(descriptor, &bytes, limit, 0)
        return String(decoding: bytes.prefix(max(count, 0)), as: UTF8.self)
    }

    /// Waits for exactly `count` bytes.
    package func next(_ count: Int) async throws -> String {
        var text = ""
        try await eventually(every: .milliseconds(2), "\(count) bytes arrive") {
            text += taken(upTo: count - text.utf8.count)
            return text.utf8.count == count
        }
        return text
    }

    /// Waits until the peer closes or resets the connection, and returns everything that arrived before.
    package func untilEnd() async throws -> String {
        var bytes: [UInt8] = []
        var part = [UInt8](repeating: 0, count: 65_536)
        try await eventually(every: .milliseconds(2), "the connection ends") {
            let count = unsafe recv(descriptor, &part, part.count, 0)
            bytes.append(contentsOf: part.prefix(max(count, 0)))
            return count == 0 || count < 0 && errno != EAGAIN
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Waits until the peer closes or resets the connection, and discards the data that arrives before.
    package func ending() async throws -> Ending {
        try await eventualValue(every: .milliseconds(2), "the connection ends") {
            var bytes = [UInt8](repeating: 0, count: 65_536)
            let count = unsafe recv(descriptor, &bytes, bytes.count, 0)
            if count == 0 { return .end }
            return count < 0 && errno != EAGAIN ? .reset : nil
        }
    }
}

/// Listens on a free port of 127.0.0.1.
package final class TestListener: Sendable {
    package let port: UInt16
    private let descriptor: Int32

    package init(port: UInt16? = nil) throws {
        let port = try port ?? FreePort.reserve()
        self.port = port
        descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        // A free port can still have connections of an earlier server, in the state TIME_WAIT.
        var yes: Int32 = 1
        unsafe setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<Int32>.size))
        let status = try unsafe withLoopback(port) { unsafe bind(descriptor, $0, $1) }
        guard status == 0, listen(descriptor, 16) == 0 else {
            throw TestFailure(description: "port \(port) is taken")
        }
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
    }

    deinit {
        close(descriptor)
    }

    /// Accepts the next connection.
    package func next() async throws -> TestStream {
        try await eventualValue(every: .milliseconds(2), "a client connects") {
            let client = accept(descriptor, nil, nil)
            guard client >= 0 else { return nil }
            _ = fcntl(client, F_SETFL, O_NONBLOCK)
            return TestStream(adopting: client)
        }
    }
}

private func withLoopback(
    _ port: UInt16,
    _ body: (UnsafePointer<sockaddr>, socklen_t) -> Int32
) throws -> Int32 {
    let address = try SocketAddress(ipAddress: "127.0.0.1", port: Int(port))
    return unsafe address.withSockAddr { unsafe body($0, socklen_t($1)) }
}
