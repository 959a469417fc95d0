import OrderEvents
import RabbitMQ
import ServiceKit

/// Compares the newest events with the receipts of each service, for `orderctl doctor` and the dashboard.
///
/// A purge, a deleted binding, a policy and another program's consumer all have one symptom: an event has no receipt, and is in no
/// queue. ``MissingEventsSearch`` looks for it in one service. Timers are not in the event log, so ``TimerReport`` covers them.
/// The check changes nothing, because a purge can be intended.
package struct MissingEventsCheck: Sendable {
    /// The part of the log that is checked.
    struct Window: Sendable {
        /// In the order of their ids.
        let events: [EventSummary]
        let hasOlderEvents: Bool
    }

    private static let maxEvents: Int = 10_000
    private static let maxAge: Duration = .seconds(7 * 86_400)
    /// Newer events are usually still being handled.
    private static let minAge: Duration = .seconds(30)
    private static let timeoutPerService: Duration = .seconds(120)

    private let client: ServiceClient
    private let deadLetters: DeadLetterCache

    package init(_ location: SystemLocation, deadLetters: DeadLetterCache = DeadLetterCache()) {
        client = ServiceClient(location, connections: 16).waitingForRateLimit()
        self.deadLetters = deadLetters
    }

    @concurrent package func run(_ known: KnownServices) async -> MissingEventsReport {
        await run(known, on: newestEvents(known))
    }

    @concurrent func run(
        _ known: KnownServices,
        on newest: Result<Window, CommandError>
    ) async -> MissingEventsReport {
        async let timers = TimerReport.read(known, client, deadLetters)
        var report: MissingEventsReport = await search(known, for: newest)
        report.timers = await timers
        return report
    }

    private func search(
        _ known: KnownServices,
        for newest: Result<Window, CommandError>
    ) async -> MissingEventsReport {
        let window: Window
        do {
            window = try newest.get()
        } catch {
            return MissingEventsReport(failure: error.message)
        }
        var report = MissingEventsReport(window.events, limit: Self.maxEvents)
        await withTaskGroup(of: (String, MissingEventsSearch.Result?).self) { group in
            for service in known.names {
                let search = MissingEventsSearch(service: service, client: client, deadLetters: deadLetters)
                group.addTask { (service, await withTimeout(Self.timeoutPerService) { await search.run(window) }) }
            }
            for await (service, result) in group {
                report.results[service] =
                    result ?? .notChecked("the check took more than \(Self.timeoutPerService.text)")
            }
        }
        return report
    }

    /// This is the slowest step, and does not use the broker, so it can run beside other checks.
    @concurrent func newestEvents(_ known: KnownServices) async -> Result<Window, CommandError> {
        if let error = known.errors.records { return .failure(error) }
        do { return .success(try await readNewestEvents()) } catch { return .failure(error) }
    }

    /// It selects them by id, because the time has no index.
    private func readNewestEvents() async throws(CommandError) -> Window {
        let start: Timestamp = .now + (.zero - Self.maxAge)
        let end: Timestamp = .now + (.zero - Self.minAge)
        let firstID: String = UUIDv7(firstAt: start).description
        // The id of a delayed event contains its due time, which is still ahead if the event was run early.
        let endID: String = UUIDv7(firstAt: .now + Timers.maxDelay).description
        var events: [EventSummary] = []
        var hasOlderEvents: Bool = false
        let pages = Pages<EventSummary.Page> { id throws(CommandError) in
            let limit: Int = min(LoggedEvent.pageSize, Self.maxEvents - events.count)
            return try await client.eventSummaries(before: id ?? endID, until: end, limit: limit)
        }
        for try await page in pages {
            // An event that a handler has published has the time of its cause in its id.
            events += page.events.filter { [first = start.text] in $0.id > firstID && $0.time >= first }
            hasOlderEvents = page.next != nil || page.events.contains { $0.id <= firstID }
            guard let next = page.next, next > firstID, events.count < Self.maxEvents else { break }
        }
        return Window(events: events.reversed(), hasOlderEvents: hasOlderEvents)
    }
}
