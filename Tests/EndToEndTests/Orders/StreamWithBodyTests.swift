import BrokerNode
import Glibc
import TestSupport
import Testing

@Suite("A request for an event stream that has a body", .serialized, .broker)
struct StreamWithBodyTests {
    private static let body = String(repeating: "x", count: 50_000)

    /// Returns when the stream has begun. The client disconnects when the result is released.
    private func open(_ target: String, at address: String, declaring length: Int) async throws -> TestStream {
        let port = try #require(address.firstMatch(of: /127\.0\.0\.1:([0-9]+)/).flatMap { UInt16($0.1) })
        let stream = try TestStream(connectingTo: port)
        stream.send("GET \(target) HTTP/1.1\r\nHost: localhost\r\nContent-Length: \(length)\r\n\r\n\(Self.body)")
        #expect(try await stream.next(12) == "HTTP/1.1 200")
        return stream
    }

    @Test("a disconnect frees the slot of a journey, and the service still stops", arguments: [50_000, 60_000])
    func journey(length: Int) async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service")
            let (address, target) = try await (service.address(), "/orders/\(shop.order())/events")
            _ = try await open(target, at: address, declaring: length)
            try await eventually(within: .seconds(10), "the slot is free") {
                try await shop.metric("journey_streams", at: address) == 0
            }
            let connected = try await open(target, at: address, declaring: length)
            service.process.send(SIGTERM)
            #expect(try await service.exit(within: .seconds(20)) == .code(0), "\(service.transcript)")
            connected.endWriting()
        }
    }

    @Test("the dashboard still stops")
    func dashboard() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let (dashboard, url) = try await shop.startDashboard()
            _ = try await open("/live" + url.drop { $0 != "?" }, at: url, declaring: Self.body.count)
            dashboard.process.send(SIGTERM)
            #expect(try await dashboard.exit(within: .seconds(20)) == .code(0), "\(dashboard.transcript)")
        }
    }
}
