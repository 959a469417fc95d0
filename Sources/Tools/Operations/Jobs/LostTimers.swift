import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the due timers of a service that the broker has lost, for example with a purged queue, and sends them again.
///
/// The row of a lost timer is the same as that of a queued one, so a ``TimerWatch`` must look for its message.
package struct LostTimers: Sendable {
    enum Result: Sendable {
        case checked(lost: [QueuedTimer])
        case notChecked(String)
    }

    private let service: String
    private let client: ServiceClient
    private var location: SystemLocation { client.location }

    package init(of service: String, _ client: ServiceClient) {
        self.service = service
        self.client = client
    }

    /// Nil if no worker lists the timers.
    func check(_ deadLetters: DeadLetterCache) async -> Result? {
        guard let listed = try? await client.queuedTimers(of: service) else { return nil }
        do {
            let timers: [QueuedTimer] = try await withoutSuperseded(listed)
            return try await search(for: timers, with: TimerWatch(service: service, client: client)) { ids in
                let questions = Set(ids.map { DeadLetterCache.Question(event: $0, lastOutcome: nil) })
                return try await deadLetters.check(.timers, of: service, answering: questions, at: location)
            }
        } catch {
            return .notChecked(JobPlaceReader.Unreadable.reason(for: error))
        }
    }

    /// Returns the number of timers that are sent again, at most `QueuedTimers.limit`.
    package func resend() async throws -> Int {
        guard try await !queued().isEmpty else { return 0 }
        if let skipped = try await ServiceQueues.count(of: service, location).skipped.first {
            throw CommandError.settings("Cannot check \(service), because the broker login cannot read \(skipped).")
        }
        // After a purge, the statistics still count the messages.
        let watch = TimerWatch(service: service, client: client, firstReadings: BrokerStatistics.secondsUntilCurrent)
        // The lock excludes a second run of this command, and a replay of dead letters.
        return try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
            let result: Result = try await search(for: queued(), with: watch) { _ in
                try await queue.eventIDs()
            }
            switch result {
            case .checked(let lost): return try await client.resend(lost, of: service)
            case .notChecked(let reason):
                throw CommandError.negativeResult(
                    "The queues of \(service) may contain its timers, because \(reason). Nothing was sent. Try again "
                        + "when that has changed, or when its queues are empty."
                )
            }
        }
    }

    /// The due timers that the service has given to the broker, and not handled yet; nil if it does not report them.
    func queuedCount() async -> Int? { try? await queued().count }

    private func search(
        for timers: [QueuedTimer],
        with watch: TimerWatch,
        deadLetters: (_ wanted: Set<String>) async throws -> Set<String>
    ) async throws -> Result {
        let verdict: TimerVerdict = try await watch.verdict(on: Set(timers.map(\.id))) {
            Set(try await queued().map(\.id))
        } withoutDeadLetters: { ids in
            // A timer keeps its row if the broker dead-letters it, also after an operator has discarded or edited it.
            let facts = JobPlaceFacts(
                service: service,
                deadLetters: try await deadLetters(ids),
                repairs: try await location.repairHistory()
            )
            return ids.filter { facts.place(of: $0) == .queuedOrMissing }
        }
        return switch verdict {
        case .lost(let ids): .checked(lost: timers.filter { ids.contains($0.id) })
        case .notChecked(let reason): .notChecked(reason)
        }
    }

    private func queued() async throws(CommandError) -> [QueuedTimer] {
        try await withoutSuperseded(client.queuedTimers(of: service))
    }

    /// Leaves out each run of a periodic job that a later run has followed, because downtime can skip a run, too. The id of a run
    /// begins with its time. Its row stays, because the worker needs it if the run is only waiting for a retry.
    private func withoutSuperseded(_ timers: [QueuedTimer]) async throws(CommandError) -> [QueuedTimer] {
        var lastRuns: [String: String] = [:]
        for type in Set(timers.filter { $0.isRepeating == true }.map(\.type)) {
            lastRuns[type] = try await client.lastOutcome(of: service, by: .type, type)?.eventId
        }
        return timers.filter { $0.isRepeating != true || $0.id >= lastRuns[$0.type] ?? "" }
    }
}

extension Finding {
    /// Nil if there are none.
    static func lost(_ timers: [QueuedTimer], of service: String) -> Finding? {
        guard !timers.isEmpty else { return nil }
        let names: [String] = timers.prefix(3).map { "\($0.type) \($0.orderId.map { "of order \($0)" } ?? $0.id)" }
        let detail: String =
            "the broker has lost \(counted(timers.count, "due timer")): "
            + (names + (timers.count > names.count ? ["…"] : [])).joined(separator: ", ")
        return .problem(service, detail, "orderctl timers resend \(service.shellQuoted)")
    }
}
