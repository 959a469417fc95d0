import OrderEvents
import ServiceKit

/// Finds the types of recently posted or delayed events that no service handles. The usual cause is a misspelled or renamed type.
///
/// A type can also be listed only to keep its events. So a posted type gets a warning only if there is a sign of a mistake.
package struct UnhandledTypes: Sendable {
    private static let period: Duration = .seconds(86_400)
    /// For this long after its removal from an HTTP service, the jobs of a type become dead letters, which another check reports.
    private static let gracePeriod: Duration = .seconds(600)

    private let client: ServiceClient
    private let timeout: Duration

    /// - Parameter timeout: For each request to a service.
    package init(_ client: ServiceClient, timeout: Duration) {
        self.client = client
        self.timeout = timeout
    }

    /// Finds nothing if a fact is unknown. Other checks report what cannot be read.
    package func findings(_ known: KnownServices) async -> [Finding] {
        let held = try? await client.delayedEvents(of: nil, isHeld: true, limit: 100)
        let heldTypes = Set((held ?? []).map(\.type))
        return await heldTypes.sorted().map(Self.warning(aboutHeld:)) + findings(known, besides: heldTypes)
    }

    private func findings(_ known: KnownServices, besides heldTypes: Set<String>) async -> [Finding] {
        guard known.warning == nil,
            let listed = try? await client.eventTypes(of: OrderEvents.orderService, timeout: timeout).listed
        else { return [] }
        let usedByOrderService: [String] = PaymentEvent.types + [Order.Reserved.eventType]
        var handled = Set(usedByOrderService + known.records.values.flatMap(\.types))
        var posted: [String] = []
        // The order service also accepts a removed type for as long as the announcements of its service do not arrive.
        let recent: [String] = known.records.values.flatMap(\.announcedTypes.keys)
            .filter { Self.removal(of: $0, known) != nil }
        for type in Set(listed + recent).sorted()
        where !handled.contains(type) && !handled.contains(EventEnvelope.anyType) {
            let start: Timestamp = Self.removal(of: type, known)?.endOfGrace ?? .now + (.zero - Self.period)
            if await wasPosted(type, since: start) { posted.append(type) }
        }
        let waiting = try? await client.delayedEvents(of: OrderEvents.orderService, limit: 100)
        let delayed = Set((waiting ?? []).map(\.type)).subtracting(heldTypes)
        guard !posted.isEmpty || !delayed.isEmpty, await hasRecordOfEachSubscriber(known) else { return [] }
        handled.formUnion(await typesOfRunningWorkers(known))
        guard !handled.contains(EventEnvelope.anyType) else { return [] }
        return posted.filter { !handled.contains($0) }.map { Self.finding(aboutPosted: $0, handled: handled, known) }
            + delayed.subtracting(handled).sorted().map(Self.warning(aboutDelayed:))
    }

    private static func finding(aboutPosted type: String, handled: Set<String>, _ known: KnownServices) -> Finding {
        let fact = "no service handles \(type), which was posted in the last day"
        if let (service, start) = removal(of: type, known) {
            return .warning(
                "event.types",
                "\(fact). It was removed from \(service), but was still accepted ten minutes later, so those jobs may not "
                    + "have run. If event.types lists it only to keep its events, ignore this warning, which ends after a day",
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

    /// Nil unless an HTTP service has had the type in the last day.
    private static func removal(of type: String, _ known: KnownServices) -> (service: String, endOfGrace: Timestamp)? {
        let announcements: [String: Timestamp] = known.records.compactMapValues { $0.announcedTypes[type] }
        guard let (service, time) = announcements.max(by: { $0.value < $1.value }), .now < time + period else {
            return nil
        }
        return (service, time + gracePeriod)
    }

    private static func warning(aboutHeld type: String) -> Finding {
        .warning(
            "delayed events",
            "\(type) was removed, so the order service holds its delayed events, even if they are due. Put the type back "
                + "where it was, in endpoint.events or in event.types, or cancel them",
            "orderctl jobs list --state scheduled"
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

    private func wasPosted(_ type: String, since start: Timestamp) async -> Bool {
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
