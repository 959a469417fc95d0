import OrderEvents
import RabbitMQ
import Synchronization

/// Reads the receipts of the next prefetched jobs together with that of the current one.
///
/// The result is valid only briefly, because `orderctl jobs cancel` or another worker can store a receipt at any time.
final class ReceiptLookahead: Sendable {
    private static let size: Int = 32
    private static let lifetime: Duration = .milliseconds(10)

    /// An entry exists from before its read until its job begins. So a job that runs during the read leaves no entry for a
    /// second delivery of its event.
    private struct Entry {
        let readStart: ContinuousClock.Instant
        var isNew: Bool = false
    }

    private let database: Database
    private let attempts: RunningAttempts
    private let entries: Mutex<[String: Entry]> = Mutex([:])

    init(database: Database, attempts: RunningAttempts) {
        self.database = database
        self.attempts = attempts
    }

    /// False if the job has a receipt, or if that is unknown. Its attempt must have begun.
    ///
    /// - Parameter upcoming: Returns up to this many prefetched deliveries.
    func isNew(_ id: String, upcoming: (Int) -> [Delivery]) async -> Bool {
        let start: ContinuousClock.Instant = .now
        let entry: Entry? = entries.withLock { $0.removeValue(forKey: id) }
        if let entry, entry.isNew, start < entry.readStart + Self.lifetime { return true }
        let others: [String] = upcoming(Self.size).compactMap { $0.shared.value.event(body: $0.body).id }
        guard !others.isEmpty else { return false }
        entries.withLock { entries in
            entries = entries.filter { start < $0.value.readStart + Self.lifetime }
            for other in others where entries[other]?.isNew != true { entries[other] = Entry(readStart: start) }
        }
        // These may store their receipts right after the read.
        let running: [String] = attempts.running(of: others)
        entries.withLock { entries in for other in running { entries[other] = nil } }
        let settled: [ExactText: HandlerResult]? = try? await database.read(timeout: .seconds(10)) { tx in
            try EventReceipts.settledResults(of: ([id] + others).map { ($0, nil) }, in: tx)
        }
        guard let settled else { return false }
        entries.withLock { entries in
            for other in others where entries[other]?.readStart == start && settled[other] == nil {
                entries[other]?.isNew = true
            }
        }
        return settled[id] == nil
    }
}
