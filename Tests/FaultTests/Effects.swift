import FoundationEssentials
import Logging
import OrderEvents
import OrderPlan
import RabbitMQ
import ServiceKit
import TestSupport

/// Compares the databases of all services with the accepted orders.
extension FaultSystem {
    private struct Event: Sendable {
        let id: String
        let type: String
        let orderID: String

        func isHandled(by service: String) -> Bool { service != "inventory" || type != "inventory.rejected" }
    }

    /// Waits until every event has taken effect or is a dead letter of inventory, and no queue contains a message.
    ///
    /// An event whose email was being sent when the notification worker was killed waits for up to 60 s.
    func waitUntilIdle(deadLetters: Int = 0) async throws {
        var pending: [String: Int] = [:]
        try await eventually(within: .seconds(180), every: .milliseconds(200), "nothing is pending: \(pending)") {
            pending = [:]
            let undecided = try await rows(of: "order-service", "SELECT id FROM orders WHERE status = 'accepted'") {
                $0
            }
            pending["statuses"] = undecided.count - deadLetters
            // Inventory is first: when it is finished, all rejections are known.
            for service in Self.services {
                let expected = try await events().count { $0.isHandled(by: service) }
                let handled = try await receipts(of: service).count + (service == "inventory" ? deadLetters : 0)
                pending[service] = expected - handled
            }
            for service in ["order-service", "inventory"] {
                pending["\(service) outbox"] = try await rows(of: service, "SELECT event_id FROM outbox") { $0 }.count
            }
            return pending.values.allSatisfy { $0 == 0 }
        }
        try await waitUntilIdle(["order-service", "inventory"])
    }

    /// Returns a description of each lost or repeated effect of the accepted orders.
    ///
    /// The events of `deadLetters` must be dead letters of inventory.
    func wrongEffects(_ results: ExpectedResults, deadLetters: Set<String> = []) async throws -> [String] {
        for program in programs { try await program.waitUntilReady() }
        // A receipt does not reveal an effect that was applied twice; the sums do.
        var problems = try await results.differences(
            orderService: orderService.url,
            inventory: program(of: "inventory").url,
            analytics: program(of: "analytics").url
        )
        let events = try await events()
        for service in Self.services {
            let expectedDead = events.filter { service == "inventory" && deadLetters.contains($0.orderID) }.map(\.id)
            let expected = Set(events.filter { $0.isHandled(by: service) }.map(\.id)).subtracting(expectedDead)
            let handled = Set(try await receipts(of: service))
            let lost = expected.subtracting(handled).sorted()
            let unknown = handled.subtracting(expected).sorted()
            if !lost.isEmpty { problems.append("\(service) lost \(lost.count) event(s): \(lost.prefix(5))") }
            if !unknown.isEmpty { problems.append("\(service) handled unknown events: \(unknown.prefix(5))") }

            let dead = try await messageIDs(in: "\(service).dead")
            if Set(dead) != Set(expectedDead) {
                problems.append("\(service).dead contains \(dead), expected \(expectedDead)")
            }
        }
        return problems + (try await wrongMessages(about: events, statuses: results.statuses))
    }

    /// A rejected or canceled order has exactly one message about that; any other order has only its confirmation.
    private func wrongMessages(about events: [Event], statuses: [String: String]) async throws -> [String] {
        let sent = Set(try await receipts(of: "notification", where: "LOWER(detail) LIKE '%written to the log'"))
        let messages = Dictionary(grouping: events.filter { sent.contains($0.id) }, by: \.orderID)
        let wrong = statuses.filter { id, status in
            let types = messages[id, default: []].map(\.type)
            let isClosed = status == "rejected" || status == "canceled"
            return isClosed ? types.count { $0 != "order.created" } != 1 : types != ["order.created"]
        }
        return wrong.isEmpty ? [] : ["wrong messages for \(wrong.count) order(s): \(wrong.keys.sorted().prefix(5))"]
    }

    /// The events of the order service, and a rejection for each order that inventory has rejected.
    private func events() async throws -> [Event] {
        let sql = "SELECT id, type, subject FROM events WHERE type <> 'inventory.rejected'"
        let events = try await rows(of: "order-service", sql) {
            Event(id: try $0.text("id"), type: try $0.text("type"), orderID: try $0.text("subject"))
        }
        let rejected = Set(try await receipts(of: "inventory", where: "state = 'rejected'"))
        let type = "inventory.rejected"
        let rejections = events.filter { rejected.contains($0.id) }
            .map { Event(id: UUIDv7(derivedFrom: $0.id, for: type).description, type: type, orderID: $0.orderID) }
        return events + rejections
    }

    private func receipts(of service: String, where condition: String = "true") async throws -> [String] {
        try await rows(of: service, "SELECT event_id FROM event_receipts WHERE \(condition)") {
            try $0.text("event_id")
        }
    }

    private func rows<Value: Sendable>(
        of service: String,
        _ sql: String,
        _ read: @escaping @Sendable (Row) throws -> Value
    ) async throws -> [Value] {
        let database = try database(of: service)
        defer { database.close() }
        return try await database.read { try $0.query(unsafeSQL: sql).map(read) }
    }

    /// The messages stay in the queue.
    private func messageIDs(in queue: String) async throws -> [String] {
        try await withBrokerAdmin { admin in
            var ids: [String] = []
            while let delivery = try await admin.get(from: queue, within: .seconds(20)) {
                ids.append(delivery.properties.messageID ?? "no id")
            }
            return ids
        }
    }

    /// Connects as the operator, without the proxy.
    private func withBrokerAdmin<Result: Sendable>(
        _ body: (BrokerAdmin) async throws -> Result
    ) async throws -> Result {
        try await manage("PUT", "permissions/\(virtualHost)/\(broker.login.user)", VirtualHost.allPermissions)
        let urls = brokers.map { "\($0.url)/\(virtualHost)" }.joined(separator: ",")
        var logger = Logger(label: "faults")
        logger.logLevel = .critical
        let admin = BrokerAdmin(
            settings: BrokerSettings(endpoints: try Endpoint.parseList(urls), connectionName: "faults"),
            logger: logger
        )
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await admin.run() }
            defer { group.cancelAll() }
            return try await body(admin)
        }
    }
}
