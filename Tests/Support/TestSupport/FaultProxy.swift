import BrokerNode
import Glibc
import NIOCore
import NIOPosix

/// A TCP proxy on 127.0.0.1 that delays, discards and cuts connections on request.
///
/// A fault applies to open and to new connections until ``heal()`` or until another fault replaces it. It is in effect
/// when the call returns.
package actor FaultProxy {
    package enum Direction: CaseIterable, Sendable {
        case toServer
        case toClient
    }

    package enum Fault: Equatable, Sendable {
        /// Forwards nothing, like a frozen peer.
        ///
        /// The connection stays open.
        case stall
        /// Forwards this many bytes of each connection, and then stalls it: a peer that freezes within a message.
        case stallAfter(bytes: Int)
        case delay(Duration)
        /// Forwards a few bytes at a time.
        case drip(bytes: Int, every: Duration)
        /// Reads and discards everything, which looks to the sender like a network that drops all packets.
        case discard
        /// Forwards this many bytes of each connection, and resets the connection when more arrive: a cut within a
        /// frame.
        case cut(afterBytes: Int)
    }

    private typealias Stream = NIOAsyncChannel<ByteBuffer, ByteBuffer>

    private struct Connection {
        let client: any Channel
        /// nil until the server has accepted the connection.
        var server: (any Channel)?
        var faults: [Direction: Fault]
        var halfClosed: Set<Direction> = []
    }

    /// The port that clients connect to.
    package nonisolated let port: UInt16
    private let upstream: UInt16
    private var listener: (any Channel)?
    private var faults: [Direction: Fault] = [:]
    private var connections: [ObjectIdentifier: Connection] = [:]

    private init(port: UInt16, upstream: UInt16) {
        self.port = port
        self.upstream = upstream
    }

    /// Forwards connections to the port `upstream` while `body` runs, then resets them.
    package static func with<Result>(
        upstream: UInt16,
        _ body: (FaultProxy) async throws -> Result
    ) async throws -> Result {
        let proxy = FaultProxy(port: try FreePort.reserve(), upstream: upstream)
        try await proxy.acceptConnections()
        do {
            let result = try await body(proxy)
            await proxy.stop()
            return result
        } catch {
            await proxy.stop()
            throw error
        }
    }

    private func stop() async {
        await refuseConnections()
        await cut()
    }

    package func apply(_ fault: Fault, to directions: [Direction] = Direction.allCases) {
        for direction in directions {
            faults[direction] = fault
            for id in connections.keys { connections[id]?.faults[direction] = fault }
        }
    }

    /// Ends all faults.
    ///
    /// Stalled data is forwarded now.
    package func heal() {
        faults = [:]
        for id in connections.keys { connections[id]?.faults = [:] }
    }

    /// Resets all connections on both sides and returns their number.
    ///
    /// New connections are accepted.
    @discardableResult
    package func cut() async -> Int {
        let open = Array(connections.keys)
        for id in open { await reset(id) }
        return open.count
    }

    /// Closes one direction of all open connections.
    ///
    /// Data that the sender still sends is discarded.
    package func halfClose(_ direction: Direction) async {
        for (id, connection) in connections {
            connections[id]?.halfClosed.insert(direction)
            let receiver = direction == .toServer ? connection.server : connection.client
            try? await receiver?.close(mode: .output)
        }
    }

    /// Refuses new connections, as if no program listened on the port.
    ///
    /// Open connections continue.
    package func refuseConnections() async {
        try? await listener?.close()
        listener = nil
        // A program that another test is starting has a copy of the socket until it calls exec.
        let port = port
        try? await eventually("the port is closed") { FreePort.isFree(port) }
    }

    package func acceptConnections() async throws {
        guard listener == nil else { return }
        listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            // Allows binding the port again while earlier connections are open.
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let client = try Self.stream(channel)
                    // Unstructured because SwiftNIO announces a connection in a callback; the task ends with it.
                    Task { await self.serve(client) }
                }
            }
            .bind(host: "127.0.0.1", port: Int(port)).get()
    }

    private static func stream(_ channel: any Channel) throws -> Stream {
        try Stream(
            wrappingChannelSynchronously: channel,
            configuration: .init(isOutboundHalfClosureEnabled: true)
        )
    }

    private func serve(_ client: Stream) async {
        let id = ObjectIdentifier(client.channel)
        connections[id] = Connection(client: client.channel, faults: faults)
        try? await client.executeThenClose { fromClient, toClient in
            let server: Stream
            do {
                let address = try SocketAddress(ipAddress: "127.0.0.1", port: Int(upstream))
                server = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                    .channelOption(.allowRemoteHalfClosure, value: true)
                    .connect(to: address) { channel in
                        channel.eventLoop.makeCompletedFuture { try Self.stream(channel) }
                    }
            } catch {
                return await reset(id)
            }
            try await server.executeThenClose { fromServer, toServer in
                // Missing if the connection was cut while the proxy was connecting to the server.
                guard connections[id] != nil else { return }
                connections[id]?.server = server.channel
                do {
                    try await withThrowingTaskGroup(of: Void.self) { group in
                        group.addTask { try await self.forward(fromClient, to: toServer, .toServer, of: id) }
                        group.addTask { try await self.forward(fromServer, to: toClient, .toClient, of: id) }
                        for try await _ in group {}
                    }
                } catch {
                    // One side was reset, so the other one is reset, too.
                    await reset(id)
                }
            }
        }
        connections[id] = nil
    }

    private func forward(
        _ input: NIOAsyncChannelInboundStream<ByteBuffer>,
        to output: NIOAsyncChannelOutboundWriter<ByteBuffer>,
        _ direction: Direction,
        of id: ObjectIdentifier
    ) async throws {
        for try await received in input {
            if case .delay(let delay) = fault(direction, of: id) { try await Task.sleep(for: delay) }
            var bytes = received
            while bytes.readableBytes > 0 {
                var length = bytes.readableBytes
                switch fault(direction, of: id) {
                case nil, .delay: break
                case .stall, .stallAfter(bytes: 0):
                    try await Task.sleep(for: .milliseconds(10))
                    continue
                case .stallAfter(let rest):
                    length = min(length, rest)
                    connections[id]?.faults[direction] = rest == length ? .stall : .stallAfter(bytes: rest - length)
                case .drip(let size, let interval):
                    try await Task.sleep(for: interval)
                    length = min(length, size)
                case .discard: bytes.clear()
                case .cut(afterBytes: 0): return await reset(id)
                case .cut(let rest):
                    length = min(length, rest)
                    connections[id]?.faults[direction] = .cut(afterBytes: rest - length)
                }
                if let part = bytes.readSlice(length: length) { try await output.write(part) }
            }
        }
        while fault(direction, of: id) == .stall { try await Task.sleep(for: .milliseconds(10)) }
        // During a reset, the receiver gets a reset as well, not an end.
        guard connections[id] != nil else { return }
        output.finish()
    }

    private func fault(_ direction: Direction, of id: ObjectIdentifier) -> Fault? {
        guard let connection = connections[id], !connection.halfClosed.contains(direction) else {
            return .discard
        }
        return connection.faults[direction]
    }

    private func reset(_ id: ObjectIdentifier) async {
        guard let connection = connections.removeValue(forKey: id) else { return }
        for channel in [connection.client, connection.server].compactMap({ $0 }) {
            // With a linger time of 0, closing the socket sends RST instead of FIN.
            let immediately = linger(l_onoff: 1, l_linger: 0)
            try? await (channel as? any SocketOptionProvider)?.setSoLinger(immediately).get()
            try? await channel.close()
        }
    }
}
