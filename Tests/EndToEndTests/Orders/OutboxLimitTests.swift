import BrokerNode
import Curl
import TestSupport
import Testing

@Suite(
    "A broker outage that fills the outbox",
    .serialized,
    .privateBroker,
    .timeLimit(.minutes(4)),
    .tags(.core)
)
struct OutboxLimitTests {
    @Test(
        "orders beyond outbox.limit get 503, repeated keys get their response, and accepted orders are handled once"
    )
    func limit() async throws {
        let system = try await LooseSystem()
        let inventory = try await system.start("inventory-worker", ["RETRY_DELAYS": "1s"])
        let service = try await system.start("order-service", ["OUTBOX_LIMIT": "5", "RETRY_DELAYS": "1s"])
        let address = try await service.address()
        for queue in ["inventory", "notification"] {
            try await eventually(within: .seconds(60), "\(queue) is bound") {
                let bindings = try await system.management("GET", "queues/{vhost}/\(queue)/bindings")
                return bindings.text.contains("\"source\":\"orders.events\"")
            }
        }
        _ = try await system.management(
            "PUT",
            "queues/{vhost}/newest",
            #"{"durable":true,"arguments":{"x-queue-type":"quorum"}}"#
        )
        // If the broker is killed before a new quorum queue is registered, the queue never gets a leader (3.10).
        for queue in ["inventory.retry.1s", "order-service.retry.1s", "newest"] {
            try await system.broker.waitUntilRegistered(queue)
        }
        await system.broker.node.kill()

        for number in 1...5 {
            #expect(try await system.place(orderBody(product: 2), key: "kept-\(number)", at: address).status == 201)
        }
        for number in 6...8 {
            let refused = try await system.place(orderBody(product: 2), key: "refused-\(number)", at: address)
            #expect(refused.status == 503, "\(refused.text)")
            #expect(refused.header("Retry-After") != nil)
        }
        // A repeated request does not need space in the outbox.
        let repeated = try await system.place(orderBody(product: 2), key: "kept-3", at: address)
        #expect(repeated.status == 201)
        #expect(repeated.header("Idempotent-Replay") == "true")

        try await system.broker.startAgain()
        try await eventually(within: .seconds(90), "an order that was refused is accepted now") {
            try await system.place(orderBody(product: 2), key: "refused-6", at: address).status == 201
        }
        let sold = "SELECT COUNT(*) AS x FROM event_receipts WHERE state = 'done'"
        try await eventually(within: .seconds(60), "the six accepted orders, and no other, were sold") {
            try await system.number(sold, of: "inventory") == 6
        }
        for program in [service, inventory] { await program.stop(within: .seconds(10)) }
    }
}
