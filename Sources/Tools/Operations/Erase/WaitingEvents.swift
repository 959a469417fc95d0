import OrderEvents
import ServiceKit

/// Finds the events of some orders that are still in the broker, where an erasure cannot change them.
///
/// Queues cannot be searched. So an event counts if the journey has no result of a service for it, and the queues of
/// that service are not empty.
struct WaitingEvents {
    struct Entry {
        let order: String
        let event: String
        let service: String
    }

    let client: ServiceClient

    /// Waits a few seconds for events that are being handled.
    func find(of orders: Set<String>) async throws -> [Entry] {
        var open = try await unfinished(orders)
        let deadline = ContinuousClock.now + .seconds(BrokerStatistics.secondsForReport)
        while !open.isEmpty, .now < deadline {
            try await Task.sleep(for: .seconds(1))
            open = try await unfinished(Set(open.map(\.order)))
        }
        for service in Set(open.map(\.service)) where await hasEmptyQueues(service) {
            open.removeAll { $0.service == service }
        }
        return open
    }

    /// False if the queues cannot be counted, because they may then have events.
    func hasEmptyQueues(_ service: String) async -> Bool {
        guard let queues = try? await ServiceQueues.count(of: service, client.location) else { return false }
        guard queues.waiting == 0, queues.skipped.isEmpty else { return false }
        // The broker's count of unacked messages is a few seconds old.
        return await client.runningJobs(of: service).workers
            .allSatisfy { $0.jobs.isEmpty && $0.prefetchedJobs == 0 }
    }

    /// Those of the services that have never registered or reported, so that waiting for them is useless.
    ///
    /// A worker that does not register has reported at least about the oldest order, which was first in its queue.
    func neverStarted(_ services: [String], _ known: KnownServices, orders: [String]) async throws -> [String] {
        // `up` declares the retry queues itself, so they do not show that a worker has run.
        var silent: Set<String> =
            client.location.isUp ? Set(StandardService.names).subtracting(known.records.keys) : known.neverStarted
        silent = silent.intersection(services).filter { client.addresses(of: $0).isEmpty }
        guard !silent.isEmpty else { return [] }
        let oldest: LoggedEvent? = try await client.firstEvent(EventQuery())
        for order in [oldest?.subject].compactMap(\.self) + orders.prefix(100) where UUIDv7(order) != nil {
            guard let stored = try await client.order(order) else { continue }
            silent.subtract(stored.journey.entries.map(\.service))
        }
        return silent.sorted()
    }

    private func unfinished(_ orders: Set<String>) async throws -> [Entry] {
        var open: [Entry] = []
        for order in orders {
            // The erasure changes pending events in the outbox.
            let events = try await client.events(EventQuery(subject: order), after: nil, limit: LoggedEvent.pageSize)
                .events.filter { !$0.isPending }
            guard !events.isEmpty, let stored = try await client.order(order) else { continue }
            let journey: Journey = stored.journey
            for event in events {
                let reports = journey.results(of: event.id, type: event.type)
                let last = Dictionary(reports.map { ($0.service, $0.state) }) { $1 }
                let retrying = last.filter { $0.value == .retrying }.map(\.key)
                // Other services may ignore an event or report no outcomes, so only their retries count.
                let silent = StandardService.allCases
                    .filter { !last.keys.contains($0.name) && $0.eventTypes.contains(event.type) }.map(\.name)
                open += (retrying + silent).map { Entry(order: order, event: event.id, service: $0) }
            }
        }
        return open
    }
}
