import DataFiles
import Operations
import OrderEvents
import ServiceKit

/// Prints orders page by page, so that its memory does not depend on their number.
struct OrderListing {
    enum Format {
        case table
        case json
        case csv
    }

    private var csvHeader: String {
        "id,reference,created_at,local_time,status,customer_id,currency,units,subtotal,shipping,tax,tax_included,"
            + "discount,total,status_reason\(hasPayments ? ",payment_status,paid,refunded" : "")\n"
    }

    var hasPayments: Bool = false
    private let format: Format
    private(set) var count: Int = 0

    init(format: Format) {
        self.format = format
    }

    /// Prints a page. Returns false if the reader, such as `head`, has closed the pipe.
    mutating func add(_ orders: [ListedOrder]) throws(CommandError) -> Bool {
        guard !orders.isEmpty else { return true }
        let isFirst = count == 0
        count += orders.count
        switch format {
        case .table:
            var table = Table(
                ["ID", "LOCAL TIME", "STATUS", "TOTAL", "CURRENCY", "CUSTOMER", "REFERENCE"]
                    + (hasPayments ? ["PAYMENT"] : [])
            )
            for listed in orders {
                let order = listed.order
                let cells: [String] = [
                    order.id, Self.localTime(of: order), listed.status.rawValue, listed.text(of: order.total),
                    order.currency, order.customerID ?? "-", order.reference ?? "-",
                ]
                table.add(cells + (hasPayments ? [listed.payment?.status.rawValue ?? "-"] : []))
            }
            // Each page has its own column widths, and therefore its own heading.
            return try Console.export((isFirst ? "" : "\n") + table.text + "\n")
        case .json:
            let elements = orders.map { LogText.escapedJSON($0.json.bytes) }
            return try Console.export((isFirst ? "[" : ",") + elements.joined(separator: ","))
        case .csv:
            return try Console.export((isFirst ? csvHeader : "") + orders.map(Self.record).joined())
        }
    }

    func finish() throws(CommandError) {
        switch format {
        case .table: _ = try Console.export(count == 0 ? "No orders.\n" : "")
        case .json: _ = try Console.export(count == 0 ? "[]\n" : "]\n")
        case .csv: _ = try Console.export(count == 0 ? csvHeader : "")
        }
    }

    private static func record(_ listed: ListedOrder) -> String {
        let order = listed.order
        func amount(_ money: Money) -> CSVCell { .value(listed.text(of: money)) }
        let subtotal = Money(minorUnits: order.items.reduce(0) { $0 + $1.total.minorUnits })
        let cells: [CSVCell] = [
            .value(order.id), .text(order.reference), .value(order.createdAt), .value(localTime(of: order)),
            .value(listed.status.rawValue), .text(order.customerID), .value(order.currency),
            .value(String(order.units)), amount(subtotal), amount(order.shipping), amount(order.tax),
            .value(String(order.isTaxIncluded)), amount(order.discount), amount(order.total),
            .text(listed.statusReason),
        ]
        let payment: [CSVCell]? = listed.payment.map {
            [.value($0.status.rawValue), amount($0.paid), amount($0.refunded)]
        }
        return CSVCell.record(cells + (payment ?? [])) + "\n"
    }

    private static func localTime(of order: Order) -> String { Timestamp(order.createdAt)?.localText ?? "" }
}
