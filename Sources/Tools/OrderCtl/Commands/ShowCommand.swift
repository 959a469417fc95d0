import ArgumentParser
import Curl
import Operations
import OrderEvents
import ServiceKit
import UnixSignals

struct ShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Shows an order with its status, its lines, and its journey: what each service did with its events."
    )

    @Argument(help: "The order's id or reference.", transform: textArgument) var order: String
    @Flag(help: "Show the journey as it happens, until Ctrl-C.") var follow = false
    @Flag(
        help:
            "Add the customer's name and contact, the metadata and the tracking number. Needs a key with the scope admin."
    )
    var personal: Bool = false
    @OptionGroup var location: LocationOptions

    func run() async throws {
        guard order.withoutOuterSpaces.isOneLine(limit: String.maxIdentifierLength) else {
            throw CommandError.usage("\"\(order)\" is not an order id or a reference.")
        }
        let client = ServiceClient(try await location.locate())
        let listed = try await find(order.withoutOuterSpaces, client)
        let json =
            try await (personal ? client.order(listed.order.id, withPersonalData: true)?.json : nil) ?? listed.json
        guard follow || !location.json else { return Console.line(LogText.escapedJSON(json.bytes)) }
        if !location.json { Console.line("\(Self.table(json))\n\n\(Self.lines(of: listed))\n") }
        guard follow else {
            Console.line(Journey(json).text)
            return await showMissingReports(of: listed, client)
        }
        let follower = JourneyFollower(
            url: client.journeyStream(ofOrder: listed.order.id),
            authorization: client.authorization,
            style: location.json ? .json : Console.isTerminal ? .table : .lines
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { for await _ in await UnixSignalsSequence(trapping: .sigint, .sigterm) { return } }
            group.addTask { try await follower.run() }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func showMissingReports(of order: ListedOrder, _ client: ServiceClient) async {
        let unknown: [String] = ["Whether other services have yet to report is unknown; see `orderctl services`."]
        // A frozen broker must not delay the command for long.
        let lines: [String]? = await withTimeout(.seconds(3)) {
            (try? await MissingReports(of: order, client).lines) ?? unknown
        }
        for line in lines ?? unknown { Console.line("\n\(Installation.current.adapted(line))") }
    }

    /// If several orders have the reference, lists them and throws.
    private func find(_ text: String, _ client: ServiceClient) async throws -> ListedOrder {
        let name = try await OrderName(text, client, verifiesID: true)
        let matches = name.orders
        guard let newest = matches.first else {
            let hint: String =
                text.contains("@")
                ? " To search for an address, use `\(Installation.current.orderctl) orders --email`." : ""
            throw CommandError.negativeResult("Order \(text) does not exist.\(hint)")
        }
        guard matches.count > 1 || name.hasMore else { return newest }
        if location.json {
            let json = JSONWriter.object { $0.member("orders", JSONValue.array(matches.map(\.json))) }
            Console.line(LogText.escapedJSON(json))
        } else {
            var table = Table("ID", "CREATED", "CUSTOMER", "TOTAL", "STATUS")
            for match in matches {
                let order = match.order
                table.add(order.id, order.createdAt, order.customerID ?? "-", match.totalText, match.status.rawValue)
            }
            Console.line(table.text)
        }
        let count = (name.hasMore ? "More than " : "") + counted(matches.count, "order")
        throw CommandError.negativeResult("\(count) have the reference \(text). To show one of them, give its id.")
    }

    /// The fields of the order without its lines and its journey.
    static func table(_ order: JSONValue) -> String {
        let currency = order.object?["currency"]?.string ?? ""
        let members = (order.object?.members ?? []).filter { !["items", "journey"].contains($0.name) }
            .map { name, value -> (String, JSONValue) in
                if name == "payment", let payment = try? OrderPayment(value) {
                    let sums: [String] = [payment.paid, payment.refunded].map { $0.decimalText(in: currency) }
                    return (name, .string("\(payment.status.rawValue) (\(sums[0]) received, \(sums[1]) refunded)"))
                }
                let isAmount = ["price", "shipping", "tax", "discount", "total"].contains(name)
                guard isAmount, let amount = value.money else { return (name, value) }
                return (name, .number(amount.decimalText(in: currency)))
            }
        return Table(fieldsOf: .object(JSONObject(members: members))).text
    }

    static func lines(of listed: ListedOrder) -> String {
        var table = Table("SKU", "QUANTITY", "PRICE", "AMOUNT", "NAME")
        for item in listed.order.items {
            let (price, amount) = (listed.text(of: item.price), listed.text(of: item.total))
            table.add(item.sku, "\(item.quantity)", price, amount, item.name ?? "")
        }
        return table.text
    }
}
