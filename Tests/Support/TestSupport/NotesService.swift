package import OrderEvents
package import ServiceKit
package import ServiceKitTesting

package struct Charged: EventPayload, Codable, Equatable {
    package static let eventType = "payment.charged"

    package var orderID: String
    package var amount: Money

    package init(_ order: Order) {
        (orderID, amount) = (order.id, order.total)
    }
}

/// A service with the table `notes`.
package func notes(_ setUp: @escaping @Sendable (WorkerSetup) -> Void) -> WorkerProgram<Void> {
    let table = Migration("notes-1", sql: "CREATE TABLE notes (text TEXT PRIMARY KEY)")
    return WorkerProgram(service: "notes", summary: "", migrations: [table]) { setUp($0) }
}

extension TestWorker {
    package var notes: [String] {
        get async throws { try await query(sql: "SELECT text FROM notes ORDER BY text", as: String.self) }
    }
}
