import Operations
import OrderEvents
import ProductCatalog
import RabbitMQ
import ServiceKit

/// An order with the result of each service.
struct OrderSummary {
    struct Result {
        let service: String
        /// The class in the style sheet.
        let state: String
        let symbol: String
        let word: String
        /// Why the service did not handle the event.
        let reason: String?
        /// After the order was accepted.
        let delay: String?
    }

    struct Step {
        let at: String
        let service: String
        let state: String
        let symbol: String
        let word: String
        let event: String
        let attempt: Int?
        let next: String?
        let detail: String?
        /// Leads to its dead letter or job, unless the event has a later result.
        var link: PageLink?
    }

    /// A retry within this time is normal.
    private static let normalDelay: Duration = .seconds(60)

    let root: String
    let id: String
    let shortID: String
    let at: String
    let time: String
    let reference: String?
    /// Nil for a guest.
    let customer: String?
    let encodedCustomer: String?
    /// `2 × LAMP-2`, `1 × product 8`, or `3 lines, 7 units`.
    let contents: String
    let status: String
    let statusReason: String?
    let shortStatusReason: String?
    /// Why the order makes no progress, or which service has failed.
    let problem: String?
    /// Whether the order has a problem and is still open.
    let isStuck: Bool
    let linkToProblem: PageLink?
    let mayCancel: Bool
    let total: String
    /// Nil if the order service does not count payments.
    let payment: String?
    let paymentSums: String?
    let needsAttention: Bool
    let isPublished: Bool
    let eventID: String
    let results: [Result]
    let steps: [Step]

    init(
        _ listed: ListedOrder,
        _ state: SystemMonitor.State,
        repairs: RepairHistory? = nil,
        log: [LoggedEvent]? = nil,
        root: String,
        mayChange: Bool = false,
        now: Timestamp = .now
    ) {
        let order = listed.order
        self.root = root
        id = order.id
        shortID = id.shortID
        at = order.createdAt
        time = at.readableTime
        reference = order.reference
        customer = order.customerID
        encodedCustomer = order.customerID?.percentEncoded
        contents =
            order.items.count == 1
            ? "\(order.units) × \(Self.label(ofSKU: order.items[0].sku))"
            : "\(order.items.count) lines, \(order.units) units"
        status = listed.status.rawValue
        statusReason = listed.status == .rejected ? listed.statusReason.map(Self.namingSKUs) : listed.statusReason
        shortStatusReason = statusReason?.shortened(to: 60)
        let isOpen = ![.rejected, .canceled, .shipped].contains(listed.status)
        mayCancel = mayChange && isOpen
        total = listed.totalText
        payment = listed.payment?.status.rawValue.replacing("_", with: " ")
        paymentSums = listed.payment.map {
            "\(listed.text(of: $0.paid)) received, \(listed.text(of: $0.refunded)) refunded"
        }
        needsAttention = [.partial, .refundDue].contains(listed.payment?.status)
        let isPublished = listed.isPublished
        self.isPublished = isPublished
        eventID = listed.eventID ?? ""
        let entries = listed.journey.entries
        let accepted = Timestamp(at)?.milliseconds ?? 0
        let age = Duration.milliseconds(now.milliseconds - accepted)
        let running: [Job] = state.services.flatMap(\.running.jobs).filter { $0.waitsFor == nil }
            .filter { $0.subject == order.id }
        let discarded: [Journey.Entry] = entries.filter { entry in
            entry.isDiscarded(repairs) && entry.isLast(in: entries)
        }
        // Nothing more is expected for an event that was discarded, and a running one makes progress.
        let open: [Journey.Entry] = entries.filter { entry in
            !discarded.contains { ($0.service, $0.eventId) == (entry.service, entry.eventId) }
                && !running.contains { ($0.service, $0.id) == (entry.service, entry.eventId) }
        }
        let isAbandoned: Bool = listed.status == .accepted && discarded.contains { $0.service == "inventory" }
        let failure: Journey.Entry? = Self.failure(in: Journey(entries: open), age: age)
        linkToProblem = failure.flatMap { Self.link(from: $0, order: order.id) }
        let waitsForInventory: Bool = listed.status == .accepted && !isAbandoned
        let obstacle: String? =
            failure.map(Self.text) ?? (waitsForInventory ? Self.delayOfInventory(age: age, state) : nil)
        let remedy: String =
            "Its dead letter at inventory was discarded, so this order is neither reserved nor rejected. Cancel it."
        problem = obstacle ?? (isAbandoned ? remedy : nil)
        isStuck = obstacle != nil && isOpen
        results = state.services.filter { $0.name != OrderEvents.orderService }
            .map { service in
                if running.contains(where: { $0.service == service.name }) {
                    return Result(
                        service: service.name,
                        state: "waiting",
                        symbol: "▶",
                        word: "running",
                        reason: nil,
                        delay: nil
                    )
                }
                let queued = listed.unreportedEvents(at: service.name, handling: service.types, log: log)
                    .filter { event in
                        let age = Duration.milliseconds(now.milliseconds - event.time.milliseconds)
                        return !event.isExpired && (!isPublished || Self.mayBeQueued(at: service, age: age, state))
                    }
                var last = Self.result(of: service.name, in: listed.journey)
                // The result of another event, such as order.reserved, does not show that the order itself is handled.
                let isWaiting: Bool = queued.contains { $0.isPosted || $0.type == Order.Created.eventType }
                if last?.isFailure == false, isWaiting { last = nil }
                let isUnreported: Bool = last == nil && queued.isEmpty
                let (symbol, word) = isUnreported ? ("·", "no report") : Self.description(of: last, repairs)
                let delay = last.map { Duration.milliseconds($0.at.milliseconds - accepted) }
                return Result(
                    service: service.name,
                    state: last.map { Self.style(of: $0, repairs) } ?? (isUnreported ? "unreported" : "waiting"),
                    symbol: symbol,
                    word: word,
                    reason: last?.state == .done ? nil : last.flatMap(Self.detail)?.shortened(to: 100),
                    delay: delay.map { "+\(max($0, .zero).shortText)" }
                )
            }
        steps = entries.map { entry in
            var step = Step(entry, repairs)
            if entry.isLast(in: entries) { step.link = Self.link(from: entry, order: order.id) }
            return step
        }
    }

    /// It is unknown whether the dead letter still exists, because finding that out would read its queue.
    private static func link(from entry: Journey.Entry, order: String) -> PageLink? {
        guard let id = entry.eventId else { return nil }
        return switch entry.state {
        case .deadLettered:
            PageLink(
                path: "failures/\(entry.service.percentEncoded)/message/\(id.percentEncoded)",
                text: "View the dead letter"
            )
        case .retrying: PageLink(path: PageAddress.job(id, at: entry.service, subject: order), text: "View the job")
        default: nil
        }
    }

    /// A bare number would read like a factor.
    private static func label(ofSKU sku: String) -> String { sku.allSatisfy(\.isNumber) ? "product \(sku)" : sku }

    private static func failure(in journey: Journey, age: Duration) -> Journey.Entry? {
        Set(journey.entries.map(\.service)).sorted()
            .compactMap { result(of: $0, in: journey) }
            .first { $0.state == .deadLettered || age > normalDelay && $0.state == .retrying }
    }

    private static func text(of failure: Journey.Entry) -> String {
        let verb = failure.state == .retrying ? "is retrying" : "failed to handle"
        let detail = failure.detail.map { ": \($0.shortened(to: 100))" } ?? ""
        return "\(failure.service) \(verb) \(failure.eventType ?? "an event")\(detail)"
    }

    private static func delayOfInventory(age: Duration, _ state: SystemMonitor.State) -> String? {
        let hasNoWorker = state.services.contains { $0.name == "inventory" && $0.workers == 0 && !$0.hasOutage }
        return age > normalDelay || hasNoWorker ? "inventory has neither reserved nor rejected it" : nil
    }

    /// Whether a service may still have an event of this age. If not, it reports no outcomes, ignores the
    /// event, or was added later.
    private static func mayBeQueued(
        at service: SystemMonitor.Service,
        age: Duration,
        _ state: SystemMonitor.State
    ) -> Bool {
        // Outcomes, metrics and the broker's statistics lag.
        let lag = Duration.seconds(10)
        if age < lag || state.isBrokerDown || service.hasOutage { return true }
        if let oldest = service.oldest { return age < oldest + lag }
        let unacknowledged = service.measuredWorkers > 0 ? 0 : state.load.latest(of: service.name)?.backlog ?? 0
        guard service.waiting + unacknowledged > 0 else { return false }
        // The queue of a busy consumer without metrics may never be empty.
        return service.workers == 0 || service.measuredWorkers > 0 || age < .seconds(3_600)
    }

    fileprivate static func detail(of entry: Journey.Entry) -> String? {
        entry.service == "inventory" ? entry.detail.map(namingSKUs) : entry.detail
    }

    private static func namingSKUs(in reason: String) -> String { InventoryMessage(reason)?.labeledText ?? reason }

    /// A service's last entry for `order.created` or, if it has none, for any event, unless it fails to handle one.
    private static func result(of service: String, in journey: Journey) -> Journey.Entry? {
        let entries: [Journey.Entry] = journey.entries.filter { $0.service == service }
        let failure: Journey.Entry? = entries.first { entry in
            entry.isFailure && entry.isLast(in: entries)
                && journey.results(of: entry.eventId, type: entry.eventType).last { $0.service == service } == entry
        }
        return failure ?? entries.last { $0.eventType == Order.Created.eventType } ?? entries.last
    }

    /// A symbol and a word for each state of a journey.
    fileprivate static func description(
        of entry: Journey.Entry?,
        _ repairs: RepairHistory?
    ) -> (symbol: String, word: String) {
        guard let entry else { return ("…", "waiting") }
        return switch entry.state {
        case .deadLettered where entry.isDiscarded(repairs): ("–", "discarded")
        case .done: ("✓", "done")
        case .rejected: ("–", entry.stateText)
        case .retrying: ("↻", "will be retried")
        case .deadLettered: ("✗", "failed")
        case .skipped: ("·", "skipped")
        default: ("…", "waiting")
        }
    }

    fileprivate static func style(of entry: Journey.Entry, _ repairs: RepairHistory?) -> String {
        entry.isDiscarded(repairs) ? "skipped" : entry.state.rawValue
    }
}

extension OrderSummary.Step {
    init(_ entry: Journey.Entry, _ repairs: RepairHistory?, withDate: Bool = false) {
        let time: String = withDate ? entry.at.localText : String(entry.at.localText.suffix(8))
        at = time + entry.at.text.dropFirst(19).dropLast()
        service = entry.service
        state = OrderSummary.style(of: entry, repairs)
        (symbol, word) = OrderSummary.description(of: entry, repairs)
        event = entry.eventType ?? ""
        attempt = entry.knownAttempt
        next = entry.knownNextAt.map { String($0.localText.suffix(8)) }
        detail = OrderSummary.detail(of: entry)
    }
}

extension Journey.Entry {
    /// Whether this is the latest result of its event at its service.
    fileprivate func isLast(in entries: [Journey.Entry]) -> Bool {
        entries.last { ($0.service, $0.eventId) == (service, eventId) } == self
    }
}
