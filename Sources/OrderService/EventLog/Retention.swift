import Logging
import Metrics
import OrderEvents
import ServiceKit
import ServiceLifecycle

/// Deletes published events, the journeys of orders and the outcomes of other jobs that are older than `event.retention`.
///
/// It deletes small batches and pauses between them, because orders wait while a batch is being deleted.
struct Retention: Service {
    private static let batchSize = 200

    let events: EventLog
    let journeys: JourneyStore
    /// Nil keeps everything.
    let period: Duration?
    let metrics: PrometheusRegistry
    let logger: Logger

    func run() async throws {
        await RetentionLoop.run(deleting: "events", after: period, logger: logger) { try await prune(before: $0) }
    }

    private func prune(before time: Timestamp) async throws {
        let prunedEvents: Counter = metrics.counter(
            "events_pruned_total",
            help: "Events deleted from the log because of their age."
        )
        let prunedEntries: Counter = metrics.counter(
            "journey_entries_pruned_total",
            help: "Journey entries deleted because of their age."
        )
        var position = ""
        while true {
            let events = try await events.prune(before: time, limit: Self.batchSize)
            prunedEvents.increment(by: events)
            let entries = try await journeys.prune(before: time, limit: Self.batchSize, from: &position)
            let jobs: Int = try await JobOutcomes.prune(before: time, limit: Self.batchSize, in: journeys.database)
            prunedEntries.increment(by: entries + jobs)
            let markers = try await DelayedEvents.pruneMarkers(
                before: time,
                limit: Self.batchSize,
                in: journeys.database
            )
            guard max(events, entries, jobs, markers) == Self.batchSize else { return }
            try await Task.sleep(for: .milliseconds(50))
        }
    }
}
