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
        let client = ServiceClient(try await location(), http: monitor.http)
        let log = try? await client.events(EventQuery(subject: order.order.id), after: nil, limit: 100).events
        let summary = await summary(of: order, state, log: log, root: address.root, mayChange: address.mayChange)
        let timeline = await OrderTimeline(
            of: summary.id,
            isShipped: order.status == .shipped,
            log: log ?? [],
            root: address.root,
            client
        )
        let resend = ResendForms(
            order,
            root: address.root,
            mayChange: address.mayChange,
            notice: try await notice(at: address)
        )
        let regions = [
            region("order", summary), region("cancel", summary), region("resend", resend),
            region("lines", OrderLines(order)),
            region("events", timeline), region("journey", summary),
        ]
        var page = Page(title: "Order \(summary.reference ?? summary.id)", section: "orders", regions: regions)
        if let problem = summary.problem {
            var banner = Problems.Problem(
                summary.isStuck ? "This order is stuck: \(problem)" : problem,
                summary.isStuck ? .problem : .warning
            )
            banner.target = summary.linkToProblem
            page.problems = [banner]
        }
        return page
    }

    func order(_ id: String) async throws -> ListedOrder? {
        let client = ServiceClient(try await location(), http: monitor.http)
        guard let id = UUIDv7(id) else { return nil }
        return try await client.order(id)?.decoded()
    }
}

/// A form for each message that the customer has received, for the template `resend`.
///
/// They are not in the journey, whose rows move, so that a click cannot send another message.
struct ResendForms {
    struct Message {
        let kind: String
        let name: String
    }

    let root: String
    let order: String
    let messages: [Message]
    let mayResend: Bool
    /// The result of the last form.
    let notice: String?

    init(_ listed: ListedOrder, root: String, mayChange: Bool, notice: String?) {
        self.root = root
        self.notice = notice
        order = listed.order.id
        messages = CustomerMessage.Kind.resendable(for: listed).map { Message(kind: $0.rawValue, name: $0.name) }
        mayResend = mayChange && !messages.isEmpty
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
        var isTotal: Bool = false
    }

    let currency: String
    let lines: [Line]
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
            ("Shipping", order.shipping.minorUnits), ("Tax", order.isTaxIncluded ? 0 : order.tax.minorUnits),
            ("Discount", -order.discount.minorUnits),
        ]
        let subtotal: Int64 = order.items.reduce(0) { $0 + $1.total.minorUnits }
        amounts.append(("Rounding", amounts.reduce(order.total.minorUnits - subtotal) { $0 - $1.cents }))
        amounts.removeAll { $0.cents == 0 }
        if !amounts.isEmpty { amounts.insert(("Subtotal", subtotal), at: 0) }
        var sums = amounts.map { Sum(name: $0.name, amount: listed.text(of: Money(minorUnits: $0.cents))) }
        sums.append(Sum(name: "Total", amount: listed.text(of: order.total), isTotal: true))
        if order.isTaxIncluded, order.tax.minorUnits != 0 {
            sums.append(Sum(name: "Included tax", amount: listed.text(of: order.tax)))
        }
        self.sums = sums
    }
}
