import BrokerNode
import Curl
import Glibc
import Synchronization
import TestSupport
import Testing

@Suite(
    "Crashes of a worker and the broker while orders are placed",
    .serialized,
    .brokerInstalled,
    .tags(.everyday, .postgreSQL, .onDisk)
)
struct CrashTests {
    /// The product number is also the quantity, so that a lost and a duplicate order cannot cancel out.
    private static let products = Array(2...7)
    private static let orders = 3_000

    @Test("every order is accepted and taken from stock exactly once, and there are no dead letters")
    func exactStock() async throws {
        try await OrderSystem.run(["--inventory-workers", "3"]) { system in
            var before: [Int: Int] = [:]
            for product in Self.products {
                #expect(try await system.orderctl("stock", "\(product)", "--add", "10000").exit == .code(0))
                before[product] = try await system.stock(of: product)
            }
            let tally = Tally()
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    try await eventually(within: .seconds(60), "500 orders are placed") {
                        tally.answered >= 500
                    }
                    try await system.killAndAwaitRestart("inventory-worker-2")
                    try await eventually(within: .seconds(60), "1500 orders are placed") {
                        tally.answered >= 1_500
                    }
                    try await system.killAndAwaitRestart("rabbitmq")
                }
                for lane in 0..<8 {
                    group.addTask {
                        for number in stride(from: lane, to: Self.orders, by: 8) {
                            let product = Self.products[number % Self.products.count]
                            let response = try await placeWithRetry(product, number, system)
                            tally.count(response.status, for: product)
                        }
                    }
                }
                try await group.waitForAll()
            }
            let accepted = tally.accepted
            #expect(tally.others.isEmpty)
            #expect(accepted.values.reduce(0, +) == Self.orders)
            for product in Self.products {
                let expected = (before[product] ?? 0) - product * (accepted[product] ?? 0)
                try await eventually(
                    within: .seconds(90),
                    every: .milliseconds(300),
                    "stock of \(product) is \(expected)"
                ) {
                    try await system.stock(of: product) == expected
                }
            }
            try await expectFinalStock(system, before, accepted)
        }
    }

    /// Once every queue is empty, no delivery is left that could still change the stock.
    private func expectFinalStock(
        _ system: OrderSystem,
        _ before: [Int: Int],
        _ accepted: [Int: Int]
    ) async throws {
        try await system.waitUntilIdle()
        #expect(try await system.messages(in: "order-service.dead") == 0)
        for service in ["inventory", "notification", "analytics"] {
            #expect(try await system.deadLetters(of: service).isEmpty)
        }
        for product in Self.products {
            let expected = (before[product] ?? 0) - product * (accepted[product] ?? 0)
            #expect(try await system.stock(of: product) == expected)
        }
    }

    /// Places an order with its own idempotency key, so that it can be sent again if there is no response.
    private func placeWithRetry(_ product: Int, _ number: Int, _ system: OrderSystem) async throws -> HTTPResponse {
        let order = orderBody(user: number + 1, product: product, quantity: product)
        do {
            return try await system.place(order, key: "order-\(number)")
        } catch is HTTPClientError {
            return try await system.place(order, key: "order-\(number)")
        }
    }
}

/// Counts the accepted orders per product, and records all other status codes.
private final class Tally: Sendable {
    private struct Answers {
        var accepted: [Int: Int] = [:]
        var others: [Int] = []
    }

    private let answers = Mutex(Answers())

    func count(_ status: Int, for product: Int) {
        answers.withLock { answers in
            if status == 201 {
                answers.accepted[product, default: 0] += 1
            } else {
                answers.others.append(status)
            }
        }
    }

    var accepted: [Int: Int] { answers.withLock { $0.accepted } }
    var others: [Int] { answers.withLock { $0.others } }
    var answered: Int { accepted.values.reduce(0, +) + others.count }
}
