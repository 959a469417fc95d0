import OrderEvents
import ServiceKit

/// The rows that a batch of events reads, and its changes to them. Each event sees the changes of the earlier ones.
struct StockBatch {
    private let reservations: [ExactText: Reservation]
    private var levels: [ExactText: Stock.Level] = [:]
    private var newReservations: [ExactText: Reservation] = [:]
    private var newLevels: [ExactText: Stock.Level] = [:]
    private var writeOffs: [(sku: String, quantity: Int64)] = []

    init(reservations rows: [Row]) throws {
        reservations = try rows.keyed(by: "order_id", Reservation.init)
    }

    mutating func addLevels(_ rows: [Row]) throws {
        levels = try rows.keyed(by: "sku", Stock.Level.init)
    }

    subscript(reservationOf orderID: String) -> Reservation? {
        get { newReservations[orderID] ?? reservations[orderID] }
        set { newReservations[orderID] = newValue }
    }

    func lines(of products: [Order.Product]) -> ([Inventory.Line], unknown: [String]) {
        var (lines, unknown): ([Inventory.Line], [String]) = ([], [])
        for product in products {
            if let level = newLevels[product.sku] ?? levels[product.sku] {
                lines.append((product.quantity, level))
            } else {
                unknown.append(product.sku)
            }
        }
        return (lines, unknown)
    }

    /// Returns the lines with their new stock.
    mutating func add(_ lines: [Inventory.Line], times sign: Int) -> [Inventory.Line] {
        lines.map { quantity, old in
            let level = Stock.Level(sku: old.sku, name: old.name, stock: old.stock + Int64(sign * quantity))
            newLevels[level.sku] = level
            return (quantity, level)
        }
    }

    /// Ends the reservation of units that do not return to the stock. The audit needs them as a negative delivery.
    mutating func writeOff(_ lines: [Inventory.Line]) {
        writeOffs += lines.map { ($0.level.sku, -Int64($0.quantity)) }
    }

    func store(in tx: Transaction) throws {
        try Stock.recordDeliveries(writeOffs, in: tx)
        try Stock.store(Array(newLevels.values), in: tx)
        try Reservation.store(newReservations, in: tx)
    }
}
