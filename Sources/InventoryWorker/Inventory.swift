import Logging
import Metrics
import OrderEvents
import ProductCatalog
import ServiceKit

/// Takes all lines of an order out of the stock, or none, and returns them after a cancellation.
///
/// Each transaction handles a batch of orders. Locking each product instead would not be faster, because many orders contain
/// the same product.
struct Inventory: Sendable {
    /// A product of an order, and its stock.
    typealias Line = (quantity: Int, level: Stock.Level)

    private let logger: Logger
    private let sold: Counter
    private let rejected: Counter
    private let canceled: Counter

    init(_ worker: WorkerSetup) {
        logger = worker.logger
        func counter(outcome: String) -> Counter {
            worker.metrics.counter("inventory_orders_total", help: "Orders by outcome.", labels: ["outcome": outcome])
        }
        sold = counter(outcome: "sold")
        rejected = counter(outcome: "rejected")
        canceled = worker.metrics.counter("inventory_cancellations_total", help: "Cancellations applied.")
    }

    /// Looks up the stock, sells or rejects each order, and stores the changes.
    func reserve(_ events: [BatchedEvent<Order.Created>], in tx: Transaction) throws -> [HandlerResult] {
        let products = events.map(\.payload.order.products)
        let rows = try tx.query(together: [
            Reservation.select(events.map(\.payload.id)), Stock.select(products.joined().map(\.sku)),
        ])
        var batch = try StockBatch(reservations: rows[0])
        try batch.addLevels(rows[1])
        let results = try zip(events, products).map { try reserve($1, for: $0, &batch) }
        try batch.store(in: tx)
        return results
    }

    private func reserve(
        _ products: [Order.Product],
        for event: BatchedEvent<Order.Created>,
        _ batch: inout StockBatch
    ) throws -> HandlerResult {
        if let earlier = batch[reservationOf: event.payload.id] { return earlier.result }
        if let result = followStoredDecision(on: products, for: event, &batch) { return result }
        // A negative quantity would increase the stock. The order service never sends one, but others may.
        guard products.allSatisfy({ $0.quantity >= 1 }) else { return .deadLetter("quantity must be at least 1") }
        let (lines, unknown) = batch.lines(of: products)
        guard unknown.isEmpty else { return deadLetter(event.payload.id, unknown: unknown) }
        let shortages = lines.filter(isShort)
        let reservation =
            try shortages.isEmpty ? sell(products, from: lines, for: event, &batch) : reject(event, lacking: shortages)
        batch[reservationOf: event.payload.id] = reservation
        return reservation.result
    }

    private func isShort(_ line: Line) -> Bool { line.quantity > line.level.stock }

    private func sell(
        _ products: [Order.Product],
        from lines: [Line],
        for event: BatchedEvent<Order.Created>,
        _ batch: inout StockBatch
    ) -> Reservation {
        let order = event.payload.order
        let taken = batch.add(lines, times: -1)
        event.onCommit { [id = order.id] in
            sold.increment()
            logger.announce(.sold(taken, orderID: id))
        }
        let detail: String =
            taken.count == 1
            ? "Remaining stock: \(taken[0].level.text)" : "Reserved \(order.units) units of \(taken.count) products"
        return Reservation(status: .reserved, detail: detail, products: products, uncounted: unlimited(products, lines))
    }

    private func reject(_ event: BatchedEvent<Order.Created>, lacking lines: [Line]) throws -> Reservation {
        let order = event.payload.order
        let shortages = lines.map { Order.Shortage(sku: $1.sku, name: $1.name, quantity: $0, remaining: $1.stock) }
        try event.publish(Order.Rejected(order, shortages: shortages, rejectedAt: .now))
        event.onCommit {
            rejected.increment()
            logger.announce(.rejected(lines, orderID: order.id), level: .warning)
        }
        // The list of SKUs is shortened, because this text appears in the order's journey, whose entries have at most 256 bytes.
        let detail: String =
            order.isShort
            ? InventoryMessage.shortage(ordered: shortages[0].quantity, left: shortages[0].remaining)
            : InventoryMessage(.outOfStock, skus: shortages.map(\.sku), maxBytes: 225).text
        return Reservation(status: .rejected, detail: detail)
    }

    /// Names the unknown SKUs in the dead letter's error. If they do not fit into its 1 KiB, the whole list is logged.
    private func deadLetter(_ orderID: String, unknown skus: [String]) -> HandlerResult {
        let message: InventoryMessage = InventoryMessage(.unknownProduct, skus: skus, maxBytes: 990)
        if !message.isComplete {
            logger.warning(
                "Unknown products",
                metadata: ["order_id": "\(orderID)", "skus": "\(skus.joined(separator: ", "))"]
            )
        }
        return .deadLetter(message.text)
    }

    // MARK: - Cancellations and shipments

    func cancel(_ events: [BatchedEvent<Order.Canceled>], in tx: Transaction) throws -> [HandlerResult] {
        let rows = try tx.query(together: [
            Reservation.select(events.map(\.payload.id)), EventReceipts.select(events.map(\.payload.createdEventID)),
        ])
        var batch = try StockBatch(reservations: rows[0])
        let receipts = try EventReceipts(rows[1])
        func taken(by event: Order.Canceled) -> [Order.Product] {
            if let reservation = batch[reservationOf: event.id] { return reservation.products }
            // An order that an older version of inventory has handled has no row in `reservations`. If the stored result of its
            // `order.created` is `done`, the order took all its lines from the stock.
            if case .done = receipts[event.createdEventID] { return event.order.products }
            return []
        }
        let skus = events.flatMap { taken(by: $0.payload).map(\.sku) }
        if !skus.isEmpty { try batch.addLevels(tx.query(sql: Stock.select(skus))) }
        let results = events.map { event in
            let products = taken(by: event.payload)
            return restock(products, for: event, &batch)
        }
        try batch.store(in: tx)
        return results
    }

    private func restock(
        _ products: [Order.Product],
        for event: BatchedEvent<Order.Canceled>,
        _ batch: inout StockBatch
    ) -> HandlerResult {
        let orderID = event.payload.id
        let (all, unknown) = batch.lines(of: products)
        guard unknown.isEmpty else { return deadLetter(orderID, unknown: unknown) }
        let lines = writeOffUncounted(among: all, of: orderID, &batch)
        batch[reservationOf: orderID] = Reservation(status: .canceled, detail: "Canceled: no stock taken")
        event.onCommit { canceled.increment() }
        guard !lines.isEmpty else { return .done("No stock to return") }
        let returned = batch.add(lines, times: 1)
        event.onCommit { logger.announce(.returned(returned, orderID: orderID)) }
        return .done("Units returned to the stock: \(lines.reduce(0) { $0 + $1.quantity })")
    }

    /// Records that these orders have left the warehouse. The stock does not change, because it was taken when they were placed.
    /// `orderctl stock --on-hand` needs this record to subtract only the unshipped orders from a count of the shelves.
    func ship(_ events: [BatchedEvent<Order.Shipped>], in tx: Transaction) throws -> [HandlerResult] {
        let rows: SQLStatement = "\(rows: events.map { [$0.payload.id] })"
        try tx.enqueue(sql: "INSERT INTO shipments (order_id) \(sql: rows) ON CONFLICT DO NOTHING")
        return events.map { _ in .done("No longer on hand") }
    }

    // MARK: - After a restore

    /// Handles an order that is sent again because inventory has lost data. The event then contains the earlier decision, such as
    /// `reserved` or `rejected`. That decision must not change, because the other services have already acted on it.
    ///
    /// Returns nil if the caller should sell the order as usual: it is new, or it was reserved and the stock still suffices.
    private func followStoredDecision(
        on products: [Order.Product],
        for event: BatchedEvent<Order.Created>,
        _ batch: inout StockBatch
    ) -> HandlerResult? {
        guard let decision = event.context.storedDecision else { return nil }
        guard decision == .reserved else {
            let reservation = Reservation(status: decision, detail: "Already \(decision): no stock taken")
            batch[reservationOf: event.payload.id] = reservation
            return reservation.result
        }
        let (lines, unknown) = batch.lines(of: products)
        guard unknown.isEmpty, lines.contains(where: isShort) else { return nil }
        let error =
            "the order was already reserved, but the stock is too low; enter missing deliveries or recount, "
            + "then replay: \(InventoryMessage.list(lines.filter(isShort).map(\.level.sku), maxBytes: 850))"
        // The restored stock is too low for this order. It is retried once, because an earlier cancellation, which would raise the
        // stock, may not have been handled yet.
        return event.context.attempt == 1 ? .retry(error) : .deadLetter(error)
    }

    // MARK: - Unlimited products

    /// Returns the products whose stock is not counted, such as downloads. They are stored with the order, so that a cancellation
    /// does not add them to the stock.
    private func unlimited(_ products: [Order.Product], _ lines: [Line]) -> [Order.Product] {
        zip(products, lines).filter { $1.level.count == nil }.map(\.0)
    }

    /// Returns the lines that a cancellation must put back into the stock. It leaves out a product that was unlimited when it was
    /// sold, and has a count now, because the order took nothing from that count.
    private func writeOffUncounted(among lines: [Line], of orderID: String, _ batch: inout StockBatch) -> [Line] {
        let uncounted = Set((batch[reservationOf: orderID]?.uncounted ?? []).map { ExactText($0.sku) })
        func wasNotTaken(_ line: Line) -> Bool {
            line.level.count != nil && uncounted.contains(ExactText(line.level.sku))
        }
        batch.writeOff(lines.filter(wasNotTaken))
        return lines.filter { !wasNotTaken($0) }
    }
}
