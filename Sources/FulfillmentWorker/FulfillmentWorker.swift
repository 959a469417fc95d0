import Curl
import OrderEvents
import ServiceKit

/// Ships an order when it is reserved and paid, and cancels it if the payment does not arrive in time.
///
///     order.reserved + payment.completed ▶ Booking ▶ the carrier ▶ Shipment ▶ POST /orders/{id}/ship
///     order.created ▶ Deadline ▶ POST /orders/{id}/cancel, unless it is paid
@main
enum FulfillmentWorker {
    static func main() async { await program.main() }

    static let program: WorkerProgram<Settings> = WorkerProgram(
        service: "fulfillment",
        summary: "ships the orders that are reserved and paid, and cancels unpaid ones",
        migrations: tables,
        settings: Settings.init
    ) { settings, worker in
        worker.expireOrders(in: "fulfillments", id: "order_id")
        followOrders(settings, worker)
        callServers(settings, worker)
    }

    /// Events arrive in any order, so each of them only records a fact. `ended_by` is the id of the first event that
    /// canceled, rejected or shipped the order.
    private static let tables: [Migration] = [
        Migration(
            "fulfillment-1",
            sql: """
                CREATE TABLE fulfillments (order_id TEXT PRIMARY KEY, is_reserved BIGINT NOT NULL DEFAULT 0,
                    is_paid BIGINT NOT NULL DEFAULT 0, is_shipped BIGINT NOT NULL DEFAULT 0, ended_by TEXT)
                """
        ),
        .comparingBytes("fulfillment-2", in: ["fulfillments"]),
    ]

    private static func followOrders(_ settings: Settings, _ worker: WorkerSetup) {
        worker.on(Order.Created.self) { order, tx in
            let facts = try Facts(of: order.id, in: tx)
            guard !facts.isPaid, facts.endedBy == nil else { return .done }
            let deadline = (Timestamp(order.createdAt) ?? .now) + settings.deadline
            try tx.schedule(Deadline(orderID: order.id), at: deadline, key: order.id)
            return .done("Waiting for the payment until \(deadline.text)")
        }
        worker.on(Order.Reserved.self) { order, tx in try record(\.isReserved, of: order.id, in: tx) }
        worker.on(Payment.self) { _, tx, context in
            guard let id = context.envelope.subject.flatMap({ UUIDv7($0) })?.description else {
                return .deadLetter("the subject of the payment is not the id of an order")
            }
            let facts = try Facts(of: id, in: tx)
            guard facts.endedBy == nil || facts.isShipped else { return .deadLetter(refund) }
            try tx.cancelScheduled(Deadline.self, key: id)
            return try record(\.isPaid, of: id, in: tx)
        }
        worker.on(Order.Canceled.self) { order, tx, context in try end(order.id, by: context, in: tx) }
        worker.on(Order.Rejected.self) { order, tx, context in try end(order.id, by: context, in: tx) }
        worker.on(Order.Shipped.self) { order, tx, context in try end(order.id, by: context, in: tx) }
    }

    private static let refund: String = "the order is paid, but canceled or rejected: refund the payment"

    private static func record(
        _ fact: WritableKeyPath<Facts, Bool>,
        of id: String,
        in tx: Transaction
    ) throws -> HandlerResult {
        var facts = try Facts(of: id, in: tx)
        guard !facts[keyPath: fact], facts.endedBy == nil else { return .done }
        facts[keyPath: fact] = true
        try facts.save(in: tx)
        guard facts.isReserved, facts.isPaid else { return .done(facts.isPaid ? "Paid" : "Reserved") }
        // A timer that is due at once: unlike a published event, it reaches only this service, and is in its backup.
        try tx.schedule(Booking(orderID: id), at: .now, key: id)
        return .done("Reserved and paid")
    }

    private static func end(_ id: String, by event: EventContext, in tx: Transaction) throws -> HandlerResult {
        var facts = try Facts(of: id, in: tx)
        guard facts.endedBy == nil || facts.endedBy == event.eventID else { return .done }
        (facts.endedBy, facts.isShipped) = (event.eventID, event.eventType == Order.Shipped.eventType)
        try facts.save(in: tx)
        try tx.cancelScheduled(Deadline.self, key: id)
        try tx.cancelScheduled(Booking.self, key: id)
        return facts.isPaid && !facts.isShipped ? tx.deadLetterKeepingWrites(refund) : .done
    }

    private static func callServers(_ settings: Settings, _ worker: WorkerSetup) {
        let (client, timeout) = (HTTPClient(connections: 64), Duration.seconds(15))
        let carrier = worker.circuitBreaker(
            "carrier",
            policy: BreakerPolicy(pause: .seconds(1), maxPause: .seconds(30))
        )
        let orders = worker.circuitBreaker("orders")
        let limit = settings.carrierURL.map { _ in worker.rateLimit("carrier", perSecond: settings.carrierRate) }

        worker.onExternal(Booking.self, timeout: settings.carrierTimeout + .seconds(5), breaker: carrier, limit: limit)
        { booking, context in
            var (shipment, note) = (Shipment(orderID: booking.orderID), "No carrier is configured")
            if let url = settings.carrierURL {
                // Not the id of the timer, which changes if the service handles the payment again after a restore.
                let headers = [("Content-Type", "application/json"), ("Idempotency-Key", booking.orderID)]
                let body = JSONWriter.object { $0.member("order_id", booking.orderID) }
                let request = HTTPClient.Request(
                    "POST",
                    url,
                    headers: headers,
                    body: body,
                    timeout: settings.carrierTimeout
                )
                let reply = try await client.call(request, to: "the carrier", urlSetting: "carrier.url")
                let parcel = try? Parcel(eventBody: reply.body)
                (shipment.number, shipment.link) = (parcel?.number, parcel?.link)
                note = "The carrier is booked" + (shipment.number == nil ? ", but the tracking number is missing" : "")
            }
            context.store { [shipment] in try $0.schedule(shipment, at: .now, key: shipment.orderID) }
            return .done(note)
        }
        worker.onExternal(Shipment.self, timeout: timeout, breaker: orders) { shipment, _ in
            let link = shipment.link.flatMap { $0.wholeMatch(of: /https?:\/\/\S+/) == nil ? nil : $0 }
            return try await settings.orders.ship(shipment.orderID, trackingNumber: shipment.number, trackingURL: link)
        }
        worker.onExternal(Deadline.self, timeout: timeout, breaker: orders) { deadline, _ in
            // The payment may be waiting in the queue, behind this timer.
            try await settings.orders.cancel(deadline.orderID, reason: "Not paid in time", unless: Payment.eventType)
        }
    }
}

struct Settings {
    let orders: OrderServiceClient
    let carrierURL: String?
    let carrierRate: Double
    let carrierTimeout: Duration
    let deadline: Duration

    init(_ reader: inout SettingsReader) {
        orders = OrderServiceClient(reading: &reader)
        carrierURL = reader.url("carrier.url", "URL that books a parcel; with none, orders are shipped at once")
        carrierRate = reader.rate("carrier.rate", upTo: 10_000, default: 2, "calls per second, of all workers together")
        carrierTimeout = reader.duration(
            "carrier.timeout",
            in: .milliseconds(100) ... .seconds(240),
            default: .seconds(10),
            "timeout for one request"
        )
        let range: ClosedRange<Duration> = .milliseconds(1) ... .seconds(366 * 86_400)
        deadline = reader.duration("payment.deadline", in: range, default: .seconds(1_800), "time to pay an order")
    }
}

private struct Facts {
    let id: String
    var isReserved: Bool
    var isPaid: Bool
    var isShipped: Bool
    var endedBy: String?

    init(of id: String, in tx: Transaction) throws {
        let row = try tx.queryOne(
            sql: "SELECT is_reserved, is_paid, is_shipped, ended_by FROM fulfillments WHERE order_id = \(id)",
            as: (Bool, Bool, Bool, String?).self
        )
        self.id = id
        (isReserved, isPaid, isShipped, endedBy) = row ?? (false, false, false, nil)
    }

    func save(in tx: Transaction) throws {
        try tx.execute(sql: "DELETE FROM fulfillments WHERE order_id = \(id)")
        try tx.execute(
            sql: "INSERT INTO fulfillments VALUES (\(id), \(isReserved), \(isPaid), \(isShipped), \(endedBy))"
        )
    }
}
