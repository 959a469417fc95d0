import HTTPTypes
import Operations
import OrderEvents
import ServiceKit

extension DashboardPages {
    /// `/orders/<id>`
    func orderPage(_ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        guard let order = try await order(address.path[1]) else {
            throw HTTPProblem(.notFound, "There is no order with this id.")
        }
        let summary = OrderSummary(order, state, root: address.root, mayChange: address.mayChange)
        let timeline = await OrderTimeline(of: summary.id, ServiceClient(try await location(), http: monitor.http))
        let regions = [
            region("order", summary), region("cancel", summary), region("events", timeline), region("journey", summary),
            region("lines", OrderLines(order)),
        ]
        return Page(title: "Order \(summary.reference ?? summary.id)", section: "orders", regions: regions)
    }

    func order(_ id: String) async throws -> ListedOrder? {
        let client = ServiceClient(try await location(), http: monitor.http)
        guard let id = UUIDv7(id) else { return nil }
        return try await client.json("/orders/\(id)").map(ListedOrder.init)
    }
}

/// The lines of an order and its sums, for the template `lines`.
struct OrderLines {
    struct Line {
        let number: Int
        let sku: String
        let name: String
        let quantity: Int
        let price: String
        let amount: String
    }

    struct Sum {
        let name: String
        let amount: String
    }

    let currency: String
    let lines: [Line]
    /// The total is the last one.
    let sums: [Sum]

    init(_ listed: ListedOrder) {
        let order = listed.order
        currency = order.currency
        lines = order.items.enumerated()
            .map { index, item in
                Line(
                    number: index + 1,
                    sku: item.sku,
                    name: item.name ?? "",
                    quantity: item.quantity,
                    price: listed.text(of: item.price),
                    amount: listed.text(of: item.total)
                )
            }
        var amounts: [(name: String, cents: Int64)] = [
            ("Shipping", order.shipping.minorUnits),
            (order.isTaxIncluded ? "Included tax" : "Tax", order.tax.minorUnits),
            ("Discount", -order.discount.minorUnits),
        ]
        amounts.removeAll { $0.cents == 0 }
        if !amounts.isEmpty { amounts.insert(("Subtotal", order.items.reduce(0) { $0 + $1.total.minorUnits }), at: 0) }
        amounts.append(("Total", order.total.minorUnits))
        sums = amounts.map { Sum(name: $0.name, amount: listed.text(of: Money(minorUnits: $0.cents))) }
    }
}
