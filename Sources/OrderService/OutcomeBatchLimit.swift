import ServiceKit
import Synchronization

/// Decides after how many outcomes a transaction ends.
///
/// A new order can wait for one transaction, so a small one keeps orders quick while a backlog drains; see `Config/bench drain`.
/// But transactions of orders and of outcomes take turns. Under full load, each turn must therefore store at least the outcomes that
/// the last orders cause, or the statuses would fall further and further behind.
final class OutcomeBatchLimit: Sendable {
    private static let maximum: Int = 512
    /// Enough for this number of services.
    private static let outcomesPerEvent: Int = 8

    let minimum: Int
    private let earlierEvents: Atomic<Int> = Atomic(0)

    init(for database: DatabaseLocation) {
        // On PostgreSQL, each transaction costs several round trips.
        minimum = if case .sqlite = database { 64 } else { Self.maximum }
    }

    /// The limit for the next transaction.
    ///
    /// - Parameter events: The number of events that the service has stored since its start.
    func next(after events: Int) -> Int {
        let newEvents: Int = events - earlierEvents.exchange(events, ordering: .relaxed)
        return min(max(minimum, newEvents * Self.outcomesPerEvent), Self.maximum)
    }
}
