import Hummingbird
import OrderEvents
import ServiceKit
import ServiceKitTesting
import TestSupport
import Testing

@testable import Examples

@Suite("The billing service of ExternalHandlers.md", .timeLimit(.minutes(1)), .sqliteOnly)
struct BillingTests {
    /// Runs the service with an accounting server that always returns this status.
    private func withWorker(status: HTTPResponse.Status, _ body: (TestWorker) async throws -> Void) async throws {
        let router = Router()
        router.post("/bills") { request, _ in request.headers[.contentType] == nil ? .badRequest : status }
        try await TestServer.run(router) { url in
            try await body(TestWorker(billing, settings: ["accounting.url": "\(url)/bills"]))
        }
    }

    @Test("an order is billed, stored and counted once, even if its event is repeated with another id")
    func billed() async throws {
        try await withWorker(status: .created) { worker throws in
            let order = Order.Created.example(quantity: 2)
            for id in ["1", "1", "2"] { #expect(try await worker.deliver(order, id: id) == .done("Billed")) }
            #expect(try await worker.request("/bills/\(order.id)").body == #"{"amount":39.98}"#)
            #expect(try await worker.request("/metrics").body.contains("billing_orders_total 1"))
        }
    }

    @Test(
        "an order that the server does not accept has no bill",
        arguments: [
            (422, .retry("the server returned 422")), (503, .postpone("the server returned 503", after: .seconds(1))),
        ]
            as [(Int, HandlerResult)]
    )
    func failure(status: Int, expected: HandlerResult) async throws {
        try await withWorker(status: .init(code: status)) { worker throws in
            let order = Order.Created.example()
            #expect(try await worker.deliver(order) == expected)
            #expect(try await worker.request("/bills/\(order.id)").status == 404)
        }
    }
}
