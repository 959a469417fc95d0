import ArgumentParser
import BrokerNode
import Curl
import Operations
import OrderEvents
import ServiceKit

struct SubmitCommand: AsyncParsableCommand {
    /// A number, with the spelling in which it was given.
    struct ProductID: ExpressibleByArgument {
        let number: Int64
        let text: String

        init?(argument: String) {
            guard let number = Int64(argument) else { return nil }
            self.number = number
            text = argument
        }
    }

    static let configuration = CommandConfiguration(
        commandName: "submit",
        abstract: "Places orders.",
        discussion: """
            Give either --file, or --user, --product, --quantity and --price. Each order has its own idempotency key, \
            so that a repeated request does not place it twice.

            Each line of a file is a body for POST /orders. Bad lines are reported by number and skipped; the exit \
            code is then 1. A key depends on the content of its line and on how often that content has occurred in the \
            file, so a second run places no order twice. Give each order a reference, because an equal line in \
            another file counts as a repeat, too.
            """
    )

    @Option(help: "JSON Lines file with one order per line, or - for standard input.") var file: String?
    @Option(help: "The user's id.") var user: Int64?
    @Option(help: "The product's id.") var product: ProductID?
    @Option(help: "Number of items.") var quantity: Int?
    @Option(help: "Price of one item, for example 999.99.") var price: String?
    @Option(help: "The user's email address.") var email: String?
    @Option(help: "The user's phone number.") var phone: String?
    @Option(help: "Number of orders to place.") var count = 1
    @OptionGroup var location: LocationOptions

    private static let concurrency = 16

    func validate() throws {
        try check("--count", count, in: 1...1_000_000)
        let required = [
            "--user": user != nil, "--product": product != nil, "--quantity": quantity != nil, "--price": price != nil,
        ]
        guard file == nil else {
            guard required.values.contains(true) || email != nil || phone != nil || count != 1 else { return }
            throw ValidationError("--file cannot be combined with --count or the options for a single order")
        }
        let missing = required.filter { !$0.value }.keys.sorted()
        guard let price, missing.isEmpty else {
            throw ValidationError("Missing \(missing.joined(separator: ", ")). To place a file of orders, use --file.")
        }
        guard price.wholeMatch(of: /-?[0-9]{1,18}(\.[0-9]{1,18})?/) != nil else {
            throw ValidationError("--price must be a number such as 999.99")
        }
        if let product, product.text != String(product.number) {
            throw ValidationError(
                "--product \(product.text) is ambiguous. For the product \(product.number), write that number. For the SKU "
                    + #"\#(product.text), use --file with a basket: {"items": [{"sku": "\#(product.text)", …}]}"#
            )
        }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate(), connections: min(count, Self.concurrency))
        if let file {
            var submission = FileSubmission(of: file, to: client, printsJSON: location.json)
            return try await submission.run()
        }
        try await client.checkLiveness()
        let body = JSONWriter.object { writer in
            writer.member("user_id", user)
            writer.member("product_id", product?.number)
            writer.member("quantity", quantity)
            writer.member("price", price.map { JSONValue.number($0) })
            writer.member("email", email)
            writer.member("phone", phone)
        }
        let started = ContinuousClock.now
        var progress = Progress("orders placed", total: count)
        var orders: [JSONValue] = []
        var failure: CommandError?
        await withTaskGroup(of: Result<JSONValue, CommandError>.self) { group in
            func collect(_ result: Result<JSONValue, CommandError>) {
                switch result {
                case .success(let order): orders.append(order)
                case .failure(let error): failure = failure ?? error
                }
                progress.advance(to: orders.count)
            }
            for number in 0..<count where failure == nil {
                if number >= Self.concurrency, let result = await group.next() { collect(result) }
                group.addTask { await Self.place(body, client) }
            }
            for await result in group { collect(result) }
        }
        if !orders.isEmpty { report(orders, in: started.duration(to: .now)) }
        if let failure { throw failure }
    }

    private static func place(_ body: [UInt8], _ client: ServiceClient) async -> Result<JSONValue, CommandError> {
        do throws(CommandError) {
            return .success(try await client.placeOrder(body))
        } catch {
            return .failure(error)
        }
    }

    private func report(_ orders: [JSONValue], in time: Duration) {
        if location.json {
            let json = JSONWriter.object { writer in
                writer.member("accepted", orders.count)
                writer.member("orders", JSONValue.array(orders))
            }
            Console.line(LogText.escapedJSON(json))
        } else if count == 1, let order = orders.first {
            Console.line(ShowCommand.table(order))
        } else {
            let tenths = Int((time / .milliseconds(100)).rounded())
            Console.line("\(counted(orders.count, "order")) placed in \(tenths / 10).\(tenths % 10) s.")
        }
    }
}
