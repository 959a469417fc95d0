import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Reservations, shipping and conditional cancellations")
struct ShippingTests {
    private static let unless = #"{"unless":"payment.completed"}"#

    @Test("order.reserved is published once, only for accepted orders, and with the same id if the change is repeated")
    func reserved() async throws {
        let rig = try await OrderRig(outboxLimit: 44, types: OrderRig.types)
        let orders = try await rig.place(43)
        _ = try await rig.send(.post, "/orders/\(orders[0].id)/cancel")
        try await rig.decide(.rejected, [orders[1]])
        try await rig.database.write {
            try $0.enqueue(sql: "UPDATE orders SET status = 'unknown' WHERE id = \(orders[2].id)")
        }
        for _ in 1...2 { try await rig.decide(.done, orders + orders) }
        let events = try await rig.events("order.reserved").sorted { $0.subject < $1.subject }
        #expect(try events.map { try Order.Reserved(json: $0.body, version: 1).order } == orders[3...].map(\.order))
        #expect(try await rig.count("outbox") == 84)
        #expect(try await rig.status(of: orders[2]) == "reserved")

        try await rig.confirmEvents()
        try await rig.database.write { tx in
            try tx.enqueue(sql: "DELETE FROM events")
            try tx.enqueue(sql: "UPDATE orders SET status = 'accepted'")
        }
        try await rig.decide(.done, [orders[3]])
        #expect(try await rig.events("order.reserved").map(\.id) == [events[0].id])
    }

    @Test("without order.reserved in the list, a reservation has no event")
    func notListed() async throws {
        let rig = try await OrderRig()
        try await rig.decide(.done, rig.place(1))
        #expect(try await [rig.count("events"), rig.count("orders WHERE status = 'reserved'")] == [1, 1])
    }

    @Test("shipping has one event and is final, whatever inventory reports later")
    func ship() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        let order = try await rig.place(1)[0]
        try await rig.decide(.done, [order])
        let path = "/orders/\(order.id.uppercased())/ship"
        for url in ["javascript:alert(1)", "https://", "https://a.example/a b", "a.example"] {
            #expect(try await rig.post(#"{"tracking_url":"\#(url)"}"#, path: path).status == 422)
        }
        for body in [#"{"notify":"no"}"#, #"{"tracking":"1"}"#] {
            #expect(try await rig.post(body, path: path).status == 422)
        }
        #expect(try await rig.send(.post, path, headers: [.origin: "https://other.example"]).status == 415)
        let body = #"{"carrier":"Post","tracking_number":42,"tracking_url":"https://a.example/42","notify":false}"#
        #expect(try await rig.post(body, path: path)["status"] == .string("shipped"))
        #expect(try await rig.send(.post, path).status == 200)

        for state in ReportedState.outcomes { try await rig.decide(state, [order]) }
        let rejection = Order.Rejected(order.order, shortages: [], rejectedAt: .now)
        try await rig.database.write { try InventoryDecisions.record(rejection, in: $0) }
        #expect(try await rig.send(.get, "/orders?status=shipped")["orders"]?.array?.count == 1)
        #expect(try await rig.send(.get, "/orders?status=reserved")["orders"]?.array == [])
        #expect(try await rig.events("order.reserved").count == 1)
        let events = try await rig.events("order.shipped").map { try Order.Shipped(json: $0.body, version: 1) }
        #expect(events.map(\.order) == [order.order] && events.map(\.notify) == [false])
        #expect(
            events.map { [$0.carrier, $0.trackingNumber, $0.trackingURL] } == [["Post", "42", "https://a.example/42"]]
        )
    }

    @Test("each conflict has its own code, and the status of the order")
    func conflicts() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        let orders = try await rig.place(4)
        func send(_ index: Int, _ action: String, _ body: String = "{}") async throws -> String {
            let response = try await rig.post(body, path: "/orders/\(orders[index].id)/\(action)")
            return (["\(response.status)"] + ["code", "order_status"].compactMap { response[$0]?.string })
                .joined(separator: " ")
        }
        try await rig.decide(.rejected, [orders[1]])
        try await rig.decide(.done, [orders[2], orders[3]])
        #expect(try await send(0, "cancel", #"{"unless":"payment.complete"}"#) == "422")
        #expect(try await [send(2, "ship"), send(3, "cancel", Self.unless)] == ["200", "200"])
        for order in orders { _ = try await rig.pay(order.id) }
        #expect(try await send(0, "ship") == "409 not_reserved accepted")
        #expect(try await send(1, "ship") == "409 rejected rejected")
        #expect(try await send(3, "ship") == "409 canceled canceled")
        #expect(try await send(0, "cancel", Self.unless) == "409 unless accepted")
        #expect(try await send(2, "cancel") == "409 shipped shipped")
        #expect(try await [send(3, "cancel", Self.unless), send(0, "cancel")] == ["200", "200"])
        #expect(try await rig.send(.post, "/orders/\(UUIDv7.next())/ship").status == 404)
    }

    @Test("with a full outbox, an order stays reserved")
    func fullOutbox() async throws {
        let rig = try await OrderRig(outboxLimit: 1)
        let order = try await rig.place(1)[0]
        try await rig.decide(.done, [order])
        #expect(try await rig.send(.post, "/orders/\(order.id)/ship").status == 503)
        #expect(try await rig.status(of: order) == "reserved")
    }

    @Test("if one instance ships an order while another cancels it, exactly one succeeds")
    func shipOrCancel() async throws {
        let first = try await OrderRig()
        let rigs = [first, try await OrderRig(in: first.directory)]
        let orders = try await first.place(40)
        try await first.decide(.done, orders)
        for (index, order) in orders.enumerated() {
            let statuses = try await concurrently(2) { number in
                let action = ["ship", "cancel"][(index + number) % 2]
                return try await rigs[number].send(.post, "/orders/\(order.id)/\(action)").status
            }
            #expect(statuses.sorted() == [200, 409])
        }
        let events = try await first.events("order.shipped") + first.events("order.canceled")
        #expect(events.count == orders.count)
        #expect(try await first.count("orders JOIN events ON subject = orders.id AND type = 'order.' || status") == 40)
    }

    @Test("if a payment reaches one instance while another cancels with unless, no cancellation follows a payment")
    func payOrCancel() async throws {
        let first = try await OrderRig(types: OrderRig.types)
        let second = try await OrderRig(types: OrderRig.types, in: first.directory)
        for order in try await first.place(40) {
            async let payment = first.pay(order.id)
            let cancellation = try await second.post(Self.unless, path: "/orders/\(order.id)/cancel")
            #expect(try await payment.status == 201)
            // Both instances are in one process, whose ids ascend, and they create them while they have the lock.
            let types = try await first.log.events(EventLog.Query(subject: order.id)).elements.map(\.event.type)
            let middle = cancellation.status == 200 ? ["order.canceled"] : []
            #expect([200, 409].contains(cancellation.status))
            #expect(types == ["order.created"] + middle + ["payment.completed"])
        }
    }
}
