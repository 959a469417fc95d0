import Dispatch
import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The outbox limit while the outbox is being counted")
struct OutboxCountTests {
    private static let freePlaces = 30

    @Test("exactly the limit is accepted, also with repeated requests", arguments: ["order", "event", "cancellation"])
    func exact(kind: String) async throws {
        let rig = try await OrderRig(outboxLimit: 2 * Self.freePlaces + 1, types: OrderRig.types)
        let orders = try await rig.place(Self.freePlaces + 1)
        let send: (StoredOrder) async throws -> TestResponse = { order in
            switch kind {
            case "order": try await rig.post(OrderRig.good, headers: [.idempotencyKey: order.id])
            case "event": try await rig.pay(order.id, key: order.id)
            default: try await rig.send(.post, "/orders/\(order.id)/cancel")
            }
        }
        let outbox = rig.outbox
        // It is canceled at the end of the test.
        async let _: Void = { while !Task.isCancelled { try await outbox.refresh() } }()
        var backlogs: [Int] = []
        for order in orders.dropLast() {
            for _ in 1...2 { #expect(try await send(order).status < 300) }
            backlogs.append(outbox.backlog)
        }
        #expect(backlogs == (1...Self.freePlaces).map { orders.count + $0 })
        #expect(try await send(orders[Self.freePlaces]).status == 503)
    }

    @Test("a request that waits for the database takes a place, but is not reported as a pending event")
    func waiting() async throws {
        let rig = try await OrderRig(outboxLimit: 2)
        _ = try await rig.place(1)
        #expect(rig.outbox.reserve())
        try await rig.outbox.refresh()
        #expect(rig.outbox.isFull)
        #expect(rig.outbox.backlog == 1)
    }

    @Test("on PostgreSQL, the heartbeat does not wait for blocked reads", .postgreSQLOnly)
    func blockedReads() async throws {
        let rig = try await OrderRig()
        let database = rig.database
        let refresh = DispatchGroup()
        refresh.enter()
        let deadline = DispatchTime.now() + .seconds(20)
        let block: @Sendable (Transaction) -> Void = { _ in _ = refresh.wait(timeout: deadline) }
        try await withThrowingDiscardingTaskGroup { group in
            for _ in 1...16 { group.addImmediateTask { try? await database.read(block) } }
            defer { refresh.leave() }
            try await rig.outbox.refresh()
        }
        #expect(DispatchTime.now() < deadline)
    }
}
