import Curl
import TestSupport
import Testing

@Suite("Baskets on a real broker", .broker, .serialized, .tags(.core, .postgreSQL))
struct BasketTests {
    /// Runs the body with the order service's address and an inventory worker, when both have their queues.
    private func run(_ body: (LooseSystem, String, ProgramUnderTest) async throws -> Void) async throws {
        let system = try await LooseSystem()
        let service = try await system.start("order-service")
        let inventory = try await system.start("inventory-worker")
        try await eventually("the queues exist") {
            let bindings = try await system.management("GET", "bindings/{vhost}/e/orders.outcomes/q/order-service")
            return try await system.get("/health/ready", of: inventory).status == 200
                && bindings.text.contains("orders.outcomes")
        }
        try await body(system, try await service.address(), inventory)
        await inventory.stop()
        await service.stop()
    }

    /// Places a basket, and returns its URL.
    private func basket(_ lines: [(Int, Int)], at address: String, _ system: LooseSystem) async throws -> String {
        let items = lines.map { #"{"sku":"\#($0)","quantity":\#($1),"price":1}"# }.joined(separator: ",")
        let id = try await system.place(#"{"items":[\#(items)]}"#, at: address).accepted()
        return "\(address)/orders/\(id)"
    }

    private func wait(for text: String, at url: String, _ system: LooseSystem) async throws {
        try await eventually(within: .seconds(60), "the order contains \(text)") {
            try await system.http.send(HTTPRequest("GET", url)).text.contains(text)
        }
    }

    @Test("a basket is reserved or rejected, and its cancellation returns the stock")
    func lifeCycle() async throws {
        try await run { system, address, _ in
            let stock = "SELECT stock AS x FROM stock WHERE sku = '1'"
            let reserved = try await basket([(1, 2), (2, 1), (1, 3)], at: address, system)
            let rejected = try await basket([(1, 1)] + Array(repeating: (2, 400), count: 1_999), at: address, system)
            try await wait(for: #""status":"reserved""#, at: reserved, system)
            try await wait(for: #""status":"rejected","status_reason":"Out of stock: 2""#, at: rejected, system)
            #expect(try await system.number(stock, of: "inventory") == 45)
            #expect(try await system.http.send(HTTPRequest("POST", "\(reserved)/cancel")).status == 200)
            try await eventually("the stock is returned") { try await system.number(stock, of: "inventory") == 50 }
        }
    }

    @Test("a decision sets the status although its outcome was dropped and the worker has stopped since")
    func lostOutcome() async throws {
        try await run { system, address, inventory in
            let binding = "bindings/{vhost}/e/orders.outcomes/q/order-service"
            try await wait(for: #""status":"reserved""#, at: basket([(1, 1)], at: address, system), system)
            #expect(try await system.management("DELETE", "\(binding)/~").status == 204)
            let order = try await basket([(1, 1)], at: address, system)
            try await eventually("the outcome is dropped") {
                try await system.get("/metrics", of: inventory).text.contains(/outcomes_dropped_total\S+ 1/)
            }
            await inventory.stop()
            try await wait(for: #""status":"accepted""#, at: order, system)
            #expect(try await system.management("POST", binding, "{}").status == 201)
            let next = try await system.start("inventory-worker")
            try await wait(for: #""status":"reserved""#, at: order, system)
            try await eventually("the outcome is deleted") {
                try await system.number("SELECT COUNT(*) AS x FROM unconfirmed_outcomes", of: "inventory") == 0
            }
            await next.stop()
        }
    }

    @Test("uploads that use all memory for large bodies do not block small orders")
    func bodyMemory() async throws {
        try await run { system, address, _ in
            let port = try #require(address.split(separator: ":").last.flatMap { UInt16($0) })
            let head =
                "POST /orders HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 1048576\r\n\r\n"
            let padding = String(repeating: " ", count: 1_048_000)
            var uploads: [TestStream] = []
            for _ in 0..<68 {
                let upload = try TestStream(connectingTo: port)
                var rest = (head + padding).utf8[...]
                try await eventually("the upload is sent") {
                    rest = rest.dropFirst(upload.send(String(decoding: rest, as: UTF8.self)))
                    return rest.isEmpty
                }
                uploads.append(upload)
            }
            try await eventually("a large body is refused") {
                _ = try await system.place(padding + "{}", at: address)
                return try await system.http.send(HTTPRequest("GET", "\(address)/metrics")).text
                    .contains(/5xx"\} [1-9]/)
            }
            try await wait(for: #""status":"reserved""#, at: basket([(1, 1)], at: address, system), system)
            for upload in uploads { upload.endWriting() }
            try await eventually("a large body is read") {
                try await system.place(padding + "{}", at: address).status == 422
            }
        }
    }
}
