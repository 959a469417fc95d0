import Metrics
import OrderEvents
import RabbitMQ
import Synchronization

final class WorkerMetrics: Sendable {
    enum Event: String, CaseIterable {
        case done, rejected, retried, postponed, filtered, requeued
        case deadLettered = "dead_lettered"
        case unknownType = "unknown_type"
    }

    enum PoisonEvent: String, CaseIterable {
        /// Handled while no other handler ran.
        case isolated = "alone"
        /// Crashed its worker and is scheduled for retry.
        case crashed = "rested"
        /// Republished with a fresh redelivery count.
        case republished = "refreshed"
        /// Dead-lettered after repeated crashes.
        case crashLimitReached = "convicted"
    }

    /// The series of a type that the worker handles. They exist from the start, so that Prometheus sees their first increase.
    private struct Series {
        let events: [Event: Counter]
        let poisonEvents: [PoisonEvent: Counter]
        let sentTimers: Counter
        let duration: Metrics.Timer

        /// A handler for all types gets no label `type`, because any publisher can invent types.
        init(service: String, type: String, metrics: PrometheusRegistry) {
            let labels: [(String, String)] =
                [("service", service)] + (type == EventEnvelope.anyType ? [] : [("type", type)])
            func counters<Key: RawRepresentable<String>>(_ name: String, _ keys: [Key]) -> [Key: Counter] {
                keys.reduce(into: [:]) { counters, key in
                    counters[key] = Counter(
                        label: name,
                        dimensions: labels + [("outcome", key.rawValue)],
                        factory: metrics
                    )
                }
            }
            events = counters("worker_events_total", Event.allCases.filter { $0 != .unknownType })
            poisonEvents = counters("worker_suspects_total", PoisonEvent.allCases)
            sentTimers = Counter(label: "worker_timers_sent_total", dimensions: labels, factory: metrics)
            duration = Metrics.Timer(label: "worker_handle_seconds", dimensions: labels, factory: metrics)
        }
    }

    private let byType: [String: Series]
    private let ignored: Counter
    private let periodicTypes: Set<String>
    private let service: String
    private let registry: PrometheusRegistry
    private let resubscriptions: Counter
    private let countedResubscriptions = Atomic<Int>(0)
    private let age: Metrics.Timer
    private let busyHandlers: Meter
    private let oldestEvent: Meter
    /// The time of each event that is being handled, in milliseconds since 1970; nil if its age does not count.
    private let inProgress = Mutex<[DeliveryTag: Int64?]>([:])
    private let handledTypes: Set<String>
    /// An event without a handler is in progress only for an instant, so it counts for a second afterward.
    private let lastIgnored: Mutex<(time: Int64, until: ContinuousClock.Instant)?> = Mutex(nil)

    init(
        service: String,
        handledTypes: Set<String>,
        periodicTypes: Set<String>,
        concurrency: Int,
        metrics: PrometheusRegistry
    ) {
        self.service = service
        self.handledTypes = handledTypes
        self.periodicTypes = periodicTypes
        registry = metrics
        metrics.describe("worker_events_total", as: "Events by outcome.")
        metrics.describe("worker_suspects_total", as: "Possible poison messages by outcome.")
        metrics.describe("worker_timers_sent_total", as: "Due timers that were put into the queue.")
        metrics.describe("worker_handle_seconds", as: "Time that the handler took.")
        byType = handledTypes.reduce(into: [:]) { $0[$1] = Series(service: service, type: $1, metrics: metrics) }
        let labels: [(String, String)] = [("service", service), ("outcome", Event.unknownType.rawValue)]
        ignored = Counter(label: "worker_events_total", dimensions: labels, factory: metrics)
        age = metrics.timer(
            "worker_event_age_seconds",
            help: "Time from an event to its effect.",
            labels: ["service": service]
        )
        busyHandlers = metrics.gauge(
            "worker_busy_handlers",
            help: "Events that are being handled.",
            labels: ["service": service]
        )
        oldestEvent = metrics.gauge(
            "worker_oldest_event_seconds",
            help: "Age of the oldest event that the service has not handled.",
            labels: ["service": service]
        )
        metrics.gauge(
            "worker_concurrency",
            help: "Maximum number of events that are handled at the same time.",
            labels: ["service": service]
        )
        .set(concurrency)
        resubscriptions = metrics.counter(
            "worker_resubscriptions_total",
            help: "Times that the consumer subscribed again because it received nothing.",
            labels: ["service": service]
        )
        metrics.addCollector { self.update() }
    }

    private func series(of type: String?) -> Series? { type.flatMap { byType[$0] } ?? byType[EventEnvelope.anyType] }

    /// For a type without a handler, or a message that cannot be decoded.
    private func counterWithoutType(_ name: String, outcome: String?) -> Counter {
        let labels: [(String, String)] = [("service", service)] + (outcome.map { [("outcome", $0)] } ?? [])
        return Counter(label: name, dimensions: labels, factory: registry)
    }

    func count(_ event: Event, of type: String?) {
        guard event != .unknownType else { return ignored.increment() }
        (series(of: type)?.events[event] ?? counterWithoutType("worker_events_total", outcome: event.rawValue))
            .increment()
        guard event == .done, let type, periodicTypes.contains(type) else { return }
        // The series begins with the first success, because an earlier one is unknown.
        registry.gauge(
            "worker_periodic_last_success_timestamp_seconds",
            help: "When this worker last finished a run of the periodic job, since 1970.",
            labels: ["service": service, "type": type]
        )
        .set(Double(Timestamp.now.milliseconds) / 1_000)
    }

    func count(_ event: PoisonEvent, of type: String) {
        (series(of: type)?.poisonEvents[event] ?? counterWithoutType("worker_suspects_total", outcome: event.rawValue))
            .increment()
    }

    func countSentTimers(_ count: Int, of type: String) {
        (series(of: type)?.sentTimers ?? counterWithoutType("worker_timers_sent_total", outcome: nil))
            .increment(by: count)
    }

    func recordDuration(_ duration: Duration, of type: String) { series(of: type)?.duration.record(duration: duration) }

    func begin(_ delivery: Delivery) {
        let properties: MessageProperties = delivery.shared.value
        let isCounted = hasHandler(for: properties) || Self.isFromOrderService(properties)
        let time: Int64? = isCounted ? Self.time(of: properties) : nil
        inProgress.withLock { $0[delivery.tag] = .some(time) }
    }

    /// True if the type is unknown, because it is in the body.
    private func hasHandler(for properties: MessageProperties) -> Bool {
        guard let type = properties.attribute(.type) ?? properties.type else { return true }
        return handledTypes.contains(type) || handledTypes.contains(EventEnvelope.anyType)
    }

    func end(_ delivery: Delivery) {
        inProgress.withLock { $0[delivery.tag] = nil }
    }

    /// A worker receives the events at the head of its queue, so the oldest event that it handles is the oldest one
    /// that its service has not handled yet. The broker does not report this for quorum queues.
    private func update() {
        busyHandlers.set(inProgress.withLock(\.count))
        oldestEvent.set(times.min().map { Double(max(0, Timestamp.now.milliseconds - $0)) / 1_000 } ?? 0)
    }

    /// The times of the events in progress, and of one that was just ignored.
    private var times: [Int64] {
        let ignored: [Int64] = lastIgnored.withLock { $0 }.map { .now < $0.until ? [$0.time] : [] } ?? []
        return inProgress.withLock { $0.values.compactMap(\.self) } + ignored
    }

    func recordIgnored(_ delivery: Delivery) {
        let properties: MessageProperties = delivery.shared.value
        guard Self.isFromOrderService(properties) else { return }
        lastIgnored.withLock { $0 = (Self.time(of: properties), .now + .seconds(1)) }
    }

    /// Another publisher may give its events an earlier time, so the age of one that is ignored shows no backlog.
    private static func isFromOrderService(_ properties: MessageProperties) -> Bool {
        properties.attribute(.source) == OrderEvents.source
    }

    /// The age of the newest event in progress, in milliseconds. Unlike that of the oldest, an old retry does not change it.
    var youngestAge: Int64? { times.max().map { max(0, Timestamp.now.milliseconds - $0) } }

    /// The time from the event to its effect.
    func recordAge(_ delivery: Delivery) {
        guard case let time?? = inProgress.withLock({ $0[delivery.tag] }) else { return }
        age.recordMilliseconds(max(0, Timestamp.now.milliseconds - time))
    }

    /// A replayed event counts as new.
    private static func time(of properties: MessageProperties) -> Int64 {
        guard properties.headers[EventHeaders.replayed] == nil,
            let time = properties.attribute(.time).flatMap({ Timestamp($0) })
        else { return Timestamp.now.milliseconds }
        return time.milliseconds
    }

    /// The consumer subscribed again because it received nothing although messages were waiting.
    func countResubscriptions(_ total: Int) {
        let counted = countedResubscriptions.exchange(total, ordering: .relaxed)
        if total > counted { resubscriptions.increment(by: total - counted) }
    }
}
