import Curl
import OrderEvents
import ServiceKit

/// The handlers of the timers. Each changes at most one other server, so an outage of one repeats no change of the other.
struct Steps {
    private typealias State = OrderServiceClient.State

    let settings: Settings
    let database: Database
    private let client: HTTPClient = HTTPClient(connections: 64)

    func add(to worker: WorkerSetup) {
        let timeout: Duration = .seconds(25)
        let carrier: CircuitBreaker = worker.circuitBreaker(
            "carrier",
            policy: BreakerPolicy(pause: .seconds(1), maxPause: .seconds(30))
        )
        let orders: CircuitBreaker = worker.circuitBreaker("orders")
        let limit: RateLimit? = settings.carrierURL.map { _ in
            worker.rateLimit("carrier", perSecond: settings.carrierRate)
        }

        worker.onExternal(Deadline.self, timeout: timeout, breaker: orders) { try await expire($0, $1) }
        worker.onExternal(Check.self, timeout: timeout, breaker: orders) { try await check($0, $1) }
        worker.onExternal(Booking.self, timeout: settings.carrierTimeout + timeout, breaker: carrier, limit: limit) {
            do {
                return try await book($0.orderID, $1)
            } catch let error as ServerUnavailable {
                // This must not open the carrier's breaker.
                return .postpone("the order service is unavailable: \(error.reason)", after: .seconds(1))
            }
        }
        worker.onExternal(Shipment.self, timeout: timeout, breaker: orders) { shipment, _ in
            try await settings.orders.ship(
                shipment.orderID,
                trackingNumber: shipment.number,
                trackingURL: shipment.validLink
            )
        }
    }

    private func expire(_ deadline: Deadline, _ context: ExternalContext) async throws -> HandlerResult {
        let id: String = deadline.orderID
        guard let state = try await settings.orders.state(of: id) else {
            return .deadLetter("cannot cancel: the order does not exist")
        }
        guard state.order.total.minorUnits > 0, state.payment?.status ?? .unpaid == .unpaid else {
            context.store { try Check(orderID: id).schedule(in: $0) }
            return .done("Not canceled: the order has a payment, or needs none")
        }
        // A provider that could not reach the order service needs time to repeat its call.
        let hasRestarted: Bool = state.serviceStartedAt.map { $0.text > state.order.createdAt } ?? false
        let isLate: Bool = (deadline.dueAt ?? context.time) + .seconds(60) < .now
        if hasRestarted || isLate, deadline.isExtended != true {
            let end: Timestamp = .now + settings.grace
            context.store { try $0.schedule(Deadline(orderID: id, isExtended: true), at: end, key: id) }
            return .done("After an outage, waiting for the payment until \(end.text)")
        }
        // A payment can arrive between the two requests.
        return try await settings.orders.cancel(id, reason: "Not paid in time", unless: Payment.eventType)
    }

    /// Keeps orders that cannot be shipped, such as those of a replay, from using up the carrier's rate limit.
    private func check(_ check: Check, _ context: ExternalContext) async throws -> HandlerResult {
        let id: String = check.orderID
        // The order service reports a payment without an order.
        guard let state = try await settings.orders.state(of: id, after: check.paymentID) else { return .done }
        let facts: Facts = try await facts(of: id)
        if let reason = obstacle(state, facts) {
            let isOpen: Bool = ["accepted", "reserved"].contains(state.status)
            let needsSums: Bool =
                settings.requirement == .full || state.payment?.status == .refunded || state.hasUnclearRefund
            return state.lacksEvent && isOpen && needsSums
                ? wait(for: check.paymentID == facts.lastRefund ? Refund.eventType : Payment.eventType, state, context)
                : .done("Not booked: \(reason)")
        }
        context.store { tx in
            try Facts.change(of: id, in: tx) { facts in
                guard !facts.hasBooking, facts.endedBy == nil else { return }
                facts.hasBooking = true
                try tx.schedule(Booking(orderID: id), at: .now, key: id)
            }
        }
        return .done("Reserved and paid")
    }

    /// Asks again, because a booking can wait for the carrier for hours.
    private func book(_ id: String, _ context: ExternalContext) async throws -> HandlerResult {
        let facts: Facts = try await facts(of: id)
        guard let state = try await settings.orders.state(of: id, after: facts.lastRefund) else {
            return .deadLetter("cannot book a parcel: the order does not exist")
        }
        if let reason = obstacle(state, facts) {
            context.store { tx in
                try Facts.change(of: id, in: tx) { $0.hasBooking = false }
                // The check of a newer payment may have relied on this booking.
                try Check(orderID: id).schedule(in: tx)
            }
            return .done("Not booked: \(reason)")
        }
        if state.lacksEvent { return wait(for: Refund.eventType, state, context) }
        var (shipment, note): (Shipment, String) = (Shipment(orderID: id), "No carrier is configured")
        if let url = settings.carrierURL {
            let request = booking(at: url, for: state.order)
            let reply = try await client.call(request, to: "the carrier", urlSetting: "carrier.url")
            guard let booked = Shipment(orderID: id, carrierReply: reply.body) else {
                return .deadLetter(
                    "the carrier returned \(reply.status) without a tracking number or URL; the parcel may be booked. "
                        + "If it is, run `orderctl ship \(id)`, and discard this dead letter; otherwise, replay it. "
                        + "The response: \(reply.quotation(hidingSecretsOf: request))"
                )
            }
            shipment = booked
            note = "The carrier is booked" + (shipment.number == nil ? ", but the tracking number is missing" : "")
        }
        context.store { [shipment] in try $0.schedule(shipment, at: .now, key: id) }
        return .done(note)
    }

    private func booking(at url: String, for order: Order) -> HTTPClient.Request {
        let body: [UInt8] = JSONWriter.object { json in
            json.member("order_id", order.id)
            json.member("reference", order.reference)
            json.member("items", objects: order.items) { json, item in
                json.member("sku", item.sku)
                json.member("name", item.name)
                json.member("quantity", item.quantity)
                json.member("price", item.price)
            }
        }
        // Not the id of the timer, which changes if the service handles the payment again after a restore.
        let headers: [(String, String)] = [("Content-Type", "application/json"), ("Idempotency-Key", order.id)]
        var request = HTTPClient.Request(
            "POST",
            url,
            headers: headers,
            body: body,
            timeout: settings.carrierTimeout
        )
        request.timeoutSource = "carrier.timeout"
        return request
    }

    /// Why no parcel may be booked; nil if one may.
    private func obstacle(_ state: State, _ facts: Facts) -> String? {
        guard !settings.isManual else { return "shipping.manual is set" }
        guard state.status == "reserved" else { return "the order is \(state.status)" }
        guard !state.hasUnclearRefund else { return "the amount of a refund is unknown" }
        return switch state.payment?.status ?? (state.order.total.minorUnits == 0 ? .paid : .unpaid) {
        case .paid, .refundDue: nil
        case .partial: settings.requirement == .any || isGoodwill(state) ? nil : "the payment is partial"
        // `any` includes a payment that only this worker has received.
        case .unpaid: settings.requirement == .any && facts.isPaid ? nil : "the order is unpaid"
        case .refunded: "the payment is refunded"
        }
    }

    /// Whether the order was paid in full, and over half of its total is still held after refunds.
    private func isGoodwill(_ state: State) -> Bool {
        guard let payment = state.payment, payment.paid >= state.order.total else { return false }
        return payment.paid.minorUnits - payment.refunded.minorUnits > state.order.total.minorUnits / 2
    }

    /// An event from the broker can still be in the order service's queue. If it never arrives, the timer becomes a dead letter.
    private func wait(for type: String, _ state: State, _ context: ExternalContext) -> HandlerResult {
        let reason: String = "the order service has not counted a \(type)"
        let start: Timestamp = max(context.time, state.serviceStartedAt ?? context.time)
        guard start + .seconds(300) < .now else { return .postpone("\(reason) yet", after: .seconds(1)) }
        return .retry("\(reason); check its event.types and its dead letters, and the event's header cloudEvents_type")
    }

    private func facts(of id: String) async throws -> Facts {
        try await database.read(timeout: .seconds(10)) { try Facts(of: id, in: $0) }
    }
}

extension ExternalContext {
    /// When the timer was due.
    fileprivate var time: Timestamp { self.envelope.time.flatMap { Timestamp($0) } ?? .now }
}
