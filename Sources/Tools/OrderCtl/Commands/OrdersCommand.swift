import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct OrdersCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "orders",
        abstract: "Lists or exports all orders that match the filters, newest first.",
        discussion: """
            A time is 2026-01-02T03:04:05Z, a duration before now such as 7d, or a date in the local time zone. \
            --since 2026-01-01 --until 2026-01-31 is the whole of January.
            """
    )

    @Option(help: "Only orders from this time or date on.") var since: String?
    @Option(help: "Only orders before this time, or up to the end of this date.") var until: String?
    @Option(help: "Only orders with this status; `failing` selects those with a failed event.") var status: String?
    @Option(help: "Only orders with this payment status: unpaid, partial, paid, refund_due or refunded.")
    var payment: String?
    @Option(
        name: [.long, .customLong("customer-id")],
        help: "Only orders of the customer with this id.",
        transform: textArgument
    )
    var customer: String?
    @Option(help: "Only orders with this reference.", transform: textArgument) var reference: String?
    @Option(
        help:
            "Only orders with this email address, in any letter case; for one from customers.csv, use --customer. Reads all orders, and needs a key with the scope admin.",
        transform: textArgument
    )
    var email: String?
    @Option(help: "Maximum number of orders.") var limit: Int?
    @Flag(help: "Print CSV with one row per order.") var csv: Bool = false
    @OptionGroup var byteOrderMark: ByteOrderMark
    @OptionGroup var location: LocationOptions

    private static let pageSize: Int = 500

    func validate() throws {
        try check("--limit", limit, in: 1...1_000_000_000)
        if csv, location.json { throw ValidationError("--csv cannot be combined with --json") }
        let statuses = OrderStatus.allCases.map(\.rawValue) + ["failing"]
        if let status, !statuses.contains(status) {
            throw ValidationError("--status must be one of \(statuses.joined(separator: ", "))")
        }
        if let payment, OrderPayment.Status(rawValue: payment) == nil {
            throw ValidationError("--payment \(OrderPayment.Status.rule)")
        }
        if let email, !Contact.isEmail(email.withoutOuterSpaces) {
            throw ValidationError("--email \(Contact.emailRule)")
        }
        _ = try Period(since: since, until: until, now: .now)
    }

    private func filters(in period: Period) -> OrderFilter.Values {
        [
            .since: period.start?.text, .until: period.end?.text, .status: status, .customerID: customer,
            .reference: reference, .payment: payment,
        ]
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        try byteOrderMark.print(forCSV: csv)
        let period = try Period(since: since, until: until, now: .now)
        if payment != nil, try await !client.countsPayments() {
            throw CommandError.settings("--payment needs payment.completed in the order service's setting event.types.")
        }
        var listing = OrderListing(format: csv ? .csv : location.json ? .json : .table)
        let limit: Int = limit ?? .max
        let pages = Pages<ListedOrder.Page> { id throws(CommandError) in
            if let email {
                return try await EmailSearch(for: email.withoutOuterSpaces, client)
                    .orders(filters(in: period), since: period.start, until: period.end, limit: limit)
            }
            return try await Self.page(
                filters(in: period),
                after: id,
                limit: min(Self.pageSize, limit - listing.count),
                client
            )
        }
        for try await page in pages {
            if listing.count == 0 {
                listing.hasPayments = page.orders.first?.payment != nil
                if page.orders.isEmpty, csv { listing.hasPayments = try await client.countsPayments() }
            }
            guard try listing.add(page.orders) else { return }
            guard listing.count < limit else { break }
        }
        try listing.finish()
        if email != nil, listing.count == 0 {
            Console.error(
                "No order matches all filters. An address from customers.csv is not stored in the orders. Find those with --customer and the user_id of its row."
            )
        }
    }

    /// Repeats the request for a later page, so that a long export survives the rate limit and a restart.
    private static func page(
        _ filters: OrderFilter.Values,
        after id: String?,
        limit: Int,
        _ client: ServiceClient
    ) async throws(CommandError) -> ListedOrder.Page {
        let deadline = ContinuousClock.now.advanced(by: .seconds(30))
        while true {
            do {
                return try await client.orders(filters, after: id, limit: limit)
            } catch {
                guard id != nil else { throw error }
                guard error.cause == .unavailable, ContinuousClock.now < deadline else {
                    throw error.adding("The output is incomplete.")
                }
            }
            try? await Task.sleep(for: .milliseconds(250))
        }
    }
}
