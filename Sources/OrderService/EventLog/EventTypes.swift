import FoundationEssentials
import OrderEvents
import ServiceKit

/// Decides which types clients can post: those in the setting `event.types`, and those that HTTP services have announced.
///
/// The log keeps the listed types besides the built-in ones.
struct EventTypes: Sendable {
    static let rule: String = "must be listed in the order service's setting event.types"
    /// Old and new workers announce in turn during a deploy, so a type stays accepted until the announcements have lacked it
    /// for this long.
    private static let acceptanceTime: Duration = .seconds(300)

    let listed: [String]
    /// The listed types that `orderctl up` has added for its workers. A type can be removed from a service while `up` runs, so
    /// clients can post these only while a service handles them.
    private let added: Set<String>

    /// Listing a built-in type has no effect, so that a list can name all types that the workers handle.
    init(_ names: [String] = [], added: [String] = []) {
        self.added = Set(added.filter(ServiceRecord.isAnnounceable))
        listed = Set(names).subtracting(OrderEvents.builtInTypes).subtracting([OutcomeBatch.eventType]).sorted()
    }

    init(reading reader: inout SettingsReader) {
        let names = reader.list(
            "event.types",
            "further types of events to accept and keep, comma-separated; order.reserved is published if listed",
            rule: "must be types such as payment.completed, separated by commas, without spaces or wildcards"
        ) { name in
            (1...255).contains(name.utf8.count)
                && name.utf8.allSatisfy { (0x21...0x7E).contains($0) && !"*#".utf8.contains($0) }
        }
        let added: String = ProcessInfo.processInfo.environment[RunningSystem.addedTypesVariable] ?? ""
        self.init(names, added: added.split(separator: ",").map(String.init))
    }

    var countsPayments: Bool { listed.contains(PaymentEvent.completed) }
    var publishesReservations: Bool { listed.contains(Order.Reserved.eventType) }

    /// The listed types that come from clients or workers.
    var external: [String] { listed.filter { $0 != Order.Reserved.eventType } }

    /// All types that clients can post.
    func accepted(_ records: [String: ServiceRecord]) -> Set<String> {
        Self.announcedTypes(in: records).union(external.filter { isPostable(listed: $0, records) })
            .filter { !Self.isTimerType($0, in: records) }
    }

    private func isPostable(listed type: String, _ records: [String: ServiceRecord]) -> Bool {
        !added.contains(type) || records.values.contains { $0.awaited.contains(type) }
    }

    /// The types whose delayed events are sent when they are due. The others are held, because no service would run them.
    ///
    /// That includes a listed type that was removed from its HTTP service.
    func sendable(_ records: [String: ServiceRecord]) -> Set<String> {
        let removed: [String] = records.values.flatMap { record in
            record.announcedTypes.keys.filter { !record.handles($0) }
        }
        let handled: Set<String> = Self.announcedTypes(in: records).union(records.values.flatMap(\.types))
        return accepted(records).subtracting(Set(removed).subtracting(handled))
    }

    /// Why clients cannot post a type; nil if they can.
    func refusal(of type: String, _ records: [String: ServiceRecord]) -> String? {
        if Self.isTimerType(type, in: records) { return "is reserved for the timers of a service" }
        if external.contains(type), isPostable(listed: type, records) { return nil }
        if Self.announcedTypes(in: records).contains(type) { return nil }
        if !ServiceRecord.isAnnounceable(type), !PaymentEvent.types.contains(type) {
            return
                "\(Self.rule); built-in types cannot be posted, so use the routes below /orders, or a type of your own"
        }
        if ServiceRecord.isAnnounceable(type), records.values.contains(where: \.isJobsMode) {
            let handling: [ServiceRecord] = records.values.filter { $0.isJobsMode && $0.types.contains(type) }
            if handling.contains(where: { !$0.awaited.contains(type) }) {
                return "is a periodic job, which cannot be posted; `orderctl jobs run` starts an extra run"
            }
            return
                "must be in endpoint.events of an HTTP service; add it there, and restart that service's worker. For "
                + "any other service, it \(Self.rule)"
        }
        if added.contains(type) {
            return "is not handled by any service; start the worker of a service that handles it"
        }
        return
            "\(Self.rule); add it there, or to EVENT_TYPES, and restart. `orderctl up` adds the types that its workers "
            + "handle, except those that begin with the name of their service, which it takes for timers "
            + "unless its endpoint.mode is jobs"
    }

    /// Whether ``refusal(of:_:)`` needs the records to accept the type.
    func needsRecords(for type: String) -> Bool {
        !external.contains(type) || added.contains(type) || type.hasSuffix(EndpointMode.timerSuffix)
    }

    func isLogged(_ type: String) -> Bool { listed.contains(type) || OrderEvents.builtInTypes.contains(type) }

    /// The types that clients may post because an HTTP service handles them. Any worker's login can announce, so this leaves
    /// out those that would let a client forge an order's event or a timer.
    static func announcedTypes(in records: [String: ServiceRecord]) -> Set<String> {
        let announced: [String] = records.values.flatMap { record in
            record.announcedTypes.filter { record.announcedAt < $0.value + acceptanceTime }.keys
        }
        let timers: [String] = records.flatMap { service, record -> [String] in
            guard !record.isJobsMode else { return [EndpointMode.timerType(of: service)] }
            return record.types.filter { $0.hasPrefix("\(service).") }
        }
        return Set(announced.filter(ServiceRecord.isAnnounceable)).subtracting(timers)
    }

    /// Whether this is the type of the timers of a service whose `endpoint.mode` is `jobs`.
    private static func isTimerType(_ type: String, in records: [String: ServiceRecord]) -> Bool {
        records.contains { $1.isJobsMode && EndpointMode.timerType(of: $0) == type }
    }
}
