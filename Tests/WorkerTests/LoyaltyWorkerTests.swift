import OrderEvents
import ServiceKit
import ServiceKitTesting
import Testing

@testable import LoyaltyWorker

@Test func awardsOnePointPerItemOnce() async throws {
    let worker = try await TestWorker(LoyaltyWorker.program)
    let order = Order.Created.example(customerID: "anna", quantity: 2)

    #expect(try await worker.deliver(order, id: "event-1") == .done("Points: +2"))
    try await worker.deliver(order, id: "event-1")

    #expect(try await worker.query(sql: "SELECT points FROM points WHERE user_id = 'anna'", as: Int.self) == [2])
}
