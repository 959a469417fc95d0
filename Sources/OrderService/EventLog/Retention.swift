import Logging
import Metrics
import OrderEvents
import ServiceKit
import ServiceLifecycle

/// Deletes published events, and the journeys of orders, that are older than `event.retention`.
///
/// It deletes small batches and pauses between them, because orders wait while a batch is being deleted.
struct Retention: Service {
    private static let batchSize = 200

    let events: EventLog
    let journeys: JourneyStore
    /// Nil keeps everything.
    let period: Duration?
    let logger: Logger

    func run() async throws {
        guard let period else {
            try? await gracefulShutdown()
            return
        }
        let (prunedEvents, prunedEntries) =
            (Counter(label: "events_pruned_total"), Counter(label: "journey_entries_pruned_total"))
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                do {
                    let (events, entries) = try await prune(before: .now, keeping: period)
                    prunedEvents.increment(by: events)
                    prunedEntries.increment(by: entries)
                } catch {
                    logger.debug("Deleting old events failed; retrying", metadata: ["error": "\(error)"])
                }
                try? await Task.sleep(for: .seconds(60))
            }
        }
    }

    /// Deletes everything that is older than the period, and returns the number of events and of journey entries.
    func prune(before now: Timestamp, keeping period: Duration) async throws -> (events: Int, entries: Int) {
        let time = Timestamp(milliseconds: now.milliseconds - period.milliseconds)
        var total = (events: 0, entries: 0)
        while true {
            let events = try await events.prune(before: time, limit: Self.batchSize)
            let entries = try await journeys.prune(before: time, limit: Self.batchSize)
            total = (total.events + events, total.entries + entries)
            guard max(events, entries) == Self.batchSize else { return total }
            try await Task.sleep(for: .milliseconds(50))
        }
    }
}
