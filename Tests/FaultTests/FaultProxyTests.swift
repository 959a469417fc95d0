import TestSupport
import Testing

@Suite("Fault proxy", .serialized, .throttled)
struct FaultProxyTests {
    /// A client and a server that are connected through a proxy.
    private struct Fixture {
        let proxy: FaultProxy
        let listener: TestListener
        let client: TestStream
        let server: TestStream
    }

    private func connected(_ body: (Fixture) async throws -> Void) async throws {
        let listener = try TestListener()
        try await FaultProxy.with(upstream: listener.port) { proxy in
            let client = try TestStream(connectingTo: proxy.port)
            let server = try await listener.next()
            client.send("hello")
            #expect(try await server.next(5) == "hello")
            server.send("welcome")
            #expect(try await client.next(7) == "welcome")
            try await body(Fixture(proxy: proxy, listener: listener, client: client, server: server))
        }
    }

    @Test("a test can listen on a port that still has connections of an earlier server")
    func usedPort() async throws {
        let upstream = try TestListener()
        try await FaultProxy.with(upstream: upstream.port) { proxy in
            let earlier = try TestStream(connectingTo: proxy.port)
            _ = try await upstream.next()
            await proxy.refuseConnections()
            let listener = try TestListener(port: proxy.port)
            let client = try TestStream(connectingTo: proxy.port)
            client.send("next")
            #expect(try await listener.next().next(4) == "next")
            earlier.endWriting()
        }
    }

    @Test("forwards both directions, and the end of each separately")
    func forwards() async throws {
        try await connected { (connection) async throws in
            connection.client.endWriting()
            #expect(try await connection.server.ending() == .end)
            connection.server.send("after the end")
            #expect(try await connection.client.next(13) == "after the end")
            connection.server.endWriting()
            #expect(try await connection.client.ending() == .end)
        }
    }

    @Test("forwards a megabyte completely although the server reads nothing at first")
    func backpressure() async throws {
        try await connected { (connection) async throws in
            let piece = String(repeating: "0123456789abcdef", count: 4096)
            var sent = 0
            var received = 0
            try await eventually(every: .milliseconds(1), "everything is sent and received") {
                if sent < 1 << 20 { sent += connection.client.send(piece) }
                if sent >= 1 << 19 { received += connection.server.taken().utf8.count }
                return sent >= 1 << 20 && received == sent
            }
        }
    }

    @Test("cut resets both sides and accepts the next connection")
    func cut() async throws {
        try await connected { (connection) async throws in
            #expect(await connection.proxy.cut() == 1)
            #expect(try await connection.client.ending() == .reset)
            #expect(try await connection.server.ending() == .reset)
            #expect(await connection.proxy.cut() == 0)
            let next = try TestStream(connectingTo: connection.proxy.port)
            next.send("next")
            #expect(try await connection.listener.next().next(4) == "next")
        }
    }

    @Test("a stall holds one direction of new and open connections until it is healed")
    func stall() async throws {
        let listener = try TestListener()
        try await FaultProxy.with(upstream: listener.port) { proxy in
            await proxy.apply(.stall, to: [.toClient])
            let client = try TestStream(connectingTo: proxy.port)
            let server = try await listener.next()
            server.send("held back")
            client.send("passes")
            #expect(try await server.next(6) == "passes")
            #expect(client.taken().isEmpty)
            await proxy.heal()
            #expect(try await client.next(9) == "held back")
        }
    }

    @Test("delayed and dripping connections forward all data in order")
    func slow() async throws {
        try await connected { (connection) async throws in
            await connection.proxy.apply(.drip(bytes: 3, every: .milliseconds(1)), to: [.toServer])
            await connection.proxy.apply(.delay(.milliseconds(5)), to: [.toClient])
            connection.client.send("a few bytes at a time")
            connection.server.send("later")
            connection.server.send(" and in order")
            #expect(try await connection.server.next(21) == "a few bytes at a time")
            #expect(try await connection.client.next(18) == "later and in order")
        }
    }

    @Test("discarded bytes never arrive")
    func discard() async throws {
        try await connected { (connection) async throws in
            await connection.proxy.apply(.discard, to: [.toServer])
            connection.client.send("gone")
            connection.server.send("still")
            #expect(try await connection.client.next(5) == "still")
            connection.client.endWriting()
            #expect(try await connection.server.untilEnd().isEmpty)
        }
    }

    @Test("a half-closed direction ends at once, and the other one continues")
    func halfClose() async throws {
        try await connected { (connection) async throws in
            await connection.proxy.halfClose(.toServer)
            #expect(try await connection.server.untilEnd().isEmpty)
            connection.client.send("is discarded")
            connection.server.send("arrives")
            #expect(try await connection.client.next(7) == "arrives")
        }
    }

    @Test("a cut after some bytes forwards exactly those")
    func cutAfterBytes() async throws {
        try await connected { (connection) async throws in
            await connection.proxy.apply(.cut(afterBytes: 3), to: [.toServer])
            connection.client.send("abcdef")
            #expect(try await connection.server.next(3) == "abc")
            #expect(try await connection.server.ending() == .reset)
            #expect(try await connection.client.ending() == .reset)
        }
    }

    @Test("a stall after some bytes forwards those, and the rest when it ends")
    func stallAfterBytes() async throws {
        try await connected { (connection) async throws in
            await connection.proxy.apply(.stallAfter(bytes: 3), to: [.toServer])
            connection.client.send("abcdef")
            #expect(try await connection.server.next(3) == "abc")
            connection.server.send("back")
            #expect(try await connection.client.next(4) == "back")
            #expect(connection.server.taken().isEmpty)
            await connection.proxy.heal()
            #expect(try await connection.server.next(3) == "def")
        }
    }

    @Test("refuses new connections, keeps the open one, and accepts connections on the same port again")
    func refuse() async throws {
        try await connected { (connection) async throws in
            await connection.proxy.refuseConnections()
            #expect(throws: TestFailure.self) { try TestStream(connectingTo: connection.proxy.port) }
            connection.client.send("open")
            #expect(try await connection.server.next(4) == "open")
            try await connection.proxy.acceptConnections()
            _ = try TestStream(connectingTo: connection.proxy.port)
        }
    }

    @Test("resets clients while the server does not listen")
    func unreachable() async throws {
        try await FaultProxy.with(upstream: 1) { proxy in
            let client = try TestStream(connectingTo: proxy.port)
            #expect(try await client.ending() == .reset)
        }
    }
}
