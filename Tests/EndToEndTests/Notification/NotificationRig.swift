import FoundationEssentials
import OrderEvents
import TestSupport

/// The real `notification-worker` with a customer directory.
struct NotificationRig: Sendable {
    let system: LooseSystem
    let settings: [String: String]

    static func run<Result>(
        _ settings: [String: String],
        customers: String = "",
        _ body: (NotificationRig) async throws -> Result
    ) async throws -> Result {
        let system = try await LooseSystem()
        let lines = "user_id,name,email,phone,channel,language\n" + customers
        let usual = [
            "RETRY_DELAYS": "200ms,1s,2s,3s,61s", "NOTIFICATION_FROM": "Läden <shop@x.example>",
            "CUSTOMERS_FILE": try system.write(lines, to: "customers.csv"),
        ]
        return try await body(NotificationRig(system: system, settings: usual.merging(settings) { $1 }))
    }

    /// Runs a worker while the body runs.
    func worker<Result>(_ body: (ProgramUnderTest) async throws -> Result) async throws -> Result {
        try await system.runWorker(of: "notification", settings, body)
    }

    /// Runs several workers while the body runs.
    func workers(_ count: Int, _ body: ([ProgramUnderTest]) async throws -> Void) async throws {
        guard count > 0 else { return try await body([]) }
        try await worker { first in try await workers(count - 1) { try await body([first] + $0) } }
    }

    /// Publishes an event with the properties that a service would set.
    func publish(_ json: [UInt8], type: String = "order.created", id: String) async throws {
        try await publish(json, properties: ["message_id": id, "type": type])
    }

    func publish(_ json: [UInt8], properties: [String: String]) async throws {
        try await system.host.publish(String(decoding: json, as: UTF8.self), properties: properties)
    }

    /// Publishes an order for each number, each with a different email address.
    func publishOrders(_ numbers: Range<Int>) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for lane in 0..<8 {
                group.addTask {
                    for number in numbers where number % 8 == lane {
                        try await self.publish(Self.order(number).json(), id: "event-\(number)")
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    static func order(_ number: Int, user: Int64 = 123, email: String?? = .none) -> ShortOrderCreated {
        ShortOrderCreated(
            id: "order-\(number)",
            userID: user,
            productID: 1,
            quantity: 2,
            price: Money(minorUnits: 99_999),
            total: Money(minorUnits: 199_998),
            createdAt: "2026-01-02T03:04:05.678Z",
            email: email ?? "customer-\(number)@x.example"
        )
    }

    /// Waits until the retry queues are empty, and the service's queue and dead-letter queue have these lengths.
    func depthsBecome(queue: Int, dead: Int = 0, within deadline: Duration = .seconds(60)) async throws {
        try await eventually(
            within: deadline,
            every: .milliseconds(200),
            "queue \(queue), dead \(dead), no retry"
        ) {
            let depths = try await system.depths()
            let retries = depths.filter { $0.key.contains(".retry.") }.values.reduce(0, +)
            let (ready, deadLetters) = (depths["notification"] ?? -1, depths["notification.dead"] ?? -1)
            guard ready == queue, deadLetters == dead, retries == 0 else {
                throw TestFailure(description: "\(depths)")
            }
            return true
        }
    }

    /// The dead letters of the worker.
    func deadLetters() async throws -> [DeadLetter] {
        let finished = try await ProgramUnderTest.runOrderctl(
            ["dead-letters", "list", "notification", "--json"],
            environment: system.host.environment
        )
        return try decode([DeadLetter].self, finished.output)
    }

    /// Sets every claim to expired, as if the worker had crashed long ago.
    func expireClaims() async throws {
        try await system.change("notification", "UPDATE notification_claims SET expires_at = 0")
    }
}
