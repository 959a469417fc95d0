import BrokerNode
import OrderEvents
import ServiceKit

/// Finds the types of recently posted or delayed events that no service handles. The usual cause is a misspelled or renamed type.
///
/// A type can also be listed only to keep its events. So a posted type gets a warning only if there is a sign of a mistake.
package struct UnhandledTypes: Sendable {
    private static let period: Duration = .seconds(86_400)

    private let client: ServiceClient
    private let timeout: Duration

    /// - Parameter timeout: For each request to a service.
    package init(_ client: ServiceClient, timeout: Duration) {
        self.client = client
        self.timeout = timeout
    }

    /// Finds nothing if a fact is unknown. Other checks report what cannot be read.
    package func findings(_ known: KnownServices) async -> [Finding] {
        guard known.warning == nil,
            let listed = try? await client.eventTypes(of: OrderEvents.orderService, timeout: timeout).listed
        else { return [] }
        let usedByOrderService: [String] = PaymentEvent.types + [Order.Reserved.eventType]
        var handled = Set(usedByOrderService + known.records.values.flatMap(\.types))
        var posted: [String] = []
        // An HTTP service's type is still accepted for some minutes after it was removed.
        for type in Set(listed + known.records.values.flatMap(\.announcedTypes.keys)).sorted()
        where !handled.contains(type) && !handled.contains(EventEnvelope.anyType) {
            if await wasPosted(type) { posted.append(type) }
        }
        let waiting = try? await client.delayedEvents(of: OrderEvents.orderService, limit: 100)
        let delayed = Set((waiting ?? []).map(\.type))
        guard !posted.isEmpty || !delayed.isEmpty, await hasRecordOfEachSubscriber(known) else { return [] }
        handled.formUnion(await typesOfRunningWorkers(known))
        guard !handled.contains(EventEnvelope.anyType) else { return [] }
        return posted.filter { !handled.contains($0) }.map { Self.finding(aboutPosted: $0, handled: handled, known) }
            + delayed.subtracting(handled).sorted().map(Self.warning(aboutDelayed:))
    }

    private static func finding(aboutPosted type: String, handled: Set<String>, _ known: KnownServices) -> Finding {
        let fact = "no service handles \(type), which was posted in the last day"
        let announcements: [String: Timestamp] = known.records.compactMapValues { $0.announcedTypes[type] }
        if let (service, time) = announcements.max(by: { $0.value < $1.value }), .now < time + period {
            // Jobs that were queued when the type was removed are older than the last announcement.
            let start: Timestamp = time + (.zero - period)
            return .warning(
                "event.types",
                "\(fact). It was removed from \(service), so jobs of this type may not have run. "
                    + "If all its jobs had run, ignore this warning, which ends after a day",
                "orderctl events replay --to \(service.shellQuoted) --type \(type.shellQuoted) --since \(start.text) "
                    + "--dry-run  # copy this now, and run it after the type is back in endpoint.events; without --dry-run, "
                    + "it runs those jobs"
            )
        }
        guard let intended = intendedEventType(for: type, among: handled.sorted()), handled.contains(intended) else {
            return .ok("event.types", "\(fact); its events are only kept")
        }
        return .warning(
            "event.types",
            "\(fact). Check its spelling in the service that should run it, because a service handles \(intended). "
                + "If the type is listed only to keep its events, that is fine",
            "orderctl events list --type \(type.shellQuoted)"
        )
    }

    private static func warning(aboutDelayed type: String) -> Finding {
        .warning(
            "delayed events",
            "no service handles \(type), so its waiting events will not run. Add the type to a service, or cancel "
                + "them. If the type is listed only to keep its events, that is fine",
            "orderctl jobs list \(OrderEvents.orderService) --state scheduled"
        )
    }

    private func wasPosted(_ type: String) async -> Bool {
        let start: Timestamp = .now + (.zero - Self.period)
        let events = try? await client.firstEvents(ofType: type, since: start, timeout: timeout)
        return events?.contains { $0.source == OrderEvents.source } == true
    }

    /// A consumer without a record, such as one in another language, may handle any type.
    private func hasRecordOfEachSubscriber(_ known: KnownServices) async -> Bool {
        guard let bindings = try? await ManagementAPI(client.location).bindings() else { return false }
        return BrokerObjects(bindings: bindings).subscribers
            .isSubset(of: Array(known.records.keys) + [OrderEvents.orderService])
    }

    /// During a deploy, a record has the types of only one worker.
    private func typesOfRunningWorkers(_ known: KnownServices) async -> [String] {
        var types: [String] = []
        for service in known.addressed {
            let workers = try? await client.eventTypes(
                of: service,
                behind: client.addresses(of: service),
                timeout: timeout
            )
            types += (workers ?? []).flatMap { ($0.report.since ?? [:]).keys }
        }
        return types
    }
}
