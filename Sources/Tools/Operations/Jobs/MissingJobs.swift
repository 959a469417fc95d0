import OrderEvents
import ServiceKit

/// Selects the events that are queued or missing at a service, batch by batch, for `orderctl events replay --missing`.
final class MissingJobs {
    private let service: String
    private let client: ServiceClient
    private let deadLetters: DeadLetterCache = DeadLetterCache()
    /// Only the first batch with candidates shows a backlog, because the replay creates one itself.
    private var hasSelected: Bool = false
    private var hasNotedUnknownWorker: Bool = false

    init(of service: String, _ client: ServiceClient) {
        self.service = service
        self.client = client.waitingForRateLimit()
    }

    /// - Parameter leftAlone: Counts the other events by their ``JobPlace``, or as `not_expected` or `without_receipts`.
    /// - Throws: ``CommandError`` if a fact cannot be read.
    func select(from events: [LoggedEvent], leftAlone: inout [String: Int]) async throws -> [LoggedEvent] {
        let facts: JobPlaceFacts
        var expected: [LoggedEvent] = []
        do {
            let workers = try await JobPlaceReader.workers(of: service, client)
            let withoutReceipts: [String] = try workers.flatMap { try typesWithoutReceipts($0.report) }
            let types = HandledTypes(workers[0].report, of: service)
            for event in events {
                if withoutReceipts.contains(event.type) {
                    leftAlone["without_receipts", default: 0] += 1
                } else if types.includes(event.type, at: Timestamp(event.time) ?? .now) {
                    expected.append(event)
                } else {
                    leftAlone["not_expected", default: 0] += 1
                }
            }
            facts = try await readFacts(about: expected, at: workers[0].address)
        } catch let error as JobPlaceReader.Unreadable {
            throw CommandError.unavailable(
                "Cannot determine which events \(service) has missed, because \(error.reason)."
            )
        }
        var selected: [LoggedEvent] = []
        for event in expected {
            let place: JobPlace = facts.place(of: event.id)
            if place == .queuedOrMissing { selected.append(event) } else { leftAlone[place.rawValue, default: 0] += 1 }
            if place == .unknown { Progress.note(note(onUnknown: event)) }
        }
        return selected
    }

    private func note(onUnknown event: LoggedEvent) -> String {
        let subject: String = event.subject.isEmpty ? "" : " --order=\(event.subject.shellQuoted)"
        return "Event \(event.id) is left alone as unknown: it was dead-lettered, and may have been discarded. To find "
            + "out, set DASHBOARD_DATABASE to the dashboard's database. To send it anyway, run: "
            + "\(Installation.current.orderctl) events replay --to \(service)\(subject) "
            + "--type \(event.type.shellQuoted) --since \(event.time) --until \(event.time)"
    }

    private func typesWithoutReceipts(_ report: EventTypesReport) throws -> [String] {
        if let types = report.withoutReceipts { return types }
        throw JobPlaceReader.Unreadable(
            reason: "its worker lacks our route /event-types, which lists the types without receipts; omit --missing"
        )
    }

    private func readFacts(about events: [LoggedEvent], at worker: WorkerAddress) async throws -> JobPlaceFacts {
        var reader = JobPlaceReader(events.map(\.summary), of: service, at: worker, client)
        try await reader.readReceipts()
        guard !reader.open.isEmpty else { return reader.facts }
        await reader.readOutboxes()
        let hasBacklog: Bool = try await reader.readRunningJobs()
        let outcomes = try await reader.readRetries()
        try await reader.readDeadLetters(deadLetters, after: outcomes, isCheck: false)
        try await reader.readRepairs()
        guard !reader.open.isEmpty else { return reader.facts }
        // A queued job may have begun, or finished, in the meantime.
        _ = try await reader.readRunningJobs()
        try await reader.readReceipts()
        guard !reader.open.isEmpty else { return reader.facts }
        if reader.hasUnknownWorker, !exchange(&hasNotedUnknownWorker, with: true) {
            Progress.note(
                "A worker of \(service) has no known address, so a job that it holds is sent again, and its external call can "
                    + "repeat. To prevent that, set \(ServiceClient.setting(of: service)) to a host name that has the addresses of all."
            )
        }
        if !exchange(&hasSelected, with: true), hasBacklog {
            Progress.note(
                "\(service) has a backlog, so some of these events may still be queued. Each takes effect once in its database, "
                    + "but an external call can repeat."
            )
        }
        return reader.facts
    }
}
