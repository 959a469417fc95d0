import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct ShipCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "ship",
        abstract: "Marks reserved orders as shipped.",
        discussion: """
            Shipping is final, and repeating it has no effect. The options apply to all orders. If an order does not \
            exist, is not reserved or was refunded, or a reference is shared, the others are still shipped, and the \
            exit code is 1.
            """
    )

    @Argument(help: "The ids or references of the orders.", transform: textArgument) var orders: [String]
    @Option(help: "The name of the carrier.") var carrier: String?
    @Option(help: "The carrier's number of the parcel.") var trackingNumber: String?
    @Option(help: "The http or https address at which the customer can track the parcel.") var trackingURL: String?
    @Flag(inversion: .prefixedNo, help: "Whether the customer gets a message.") var notify: Bool = true
    @Flag(help: "Ship an order although its payment was refunded.") var force: Bool = false
    @OptionGroup var location: LocationOptions

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        try await client.checkLiveness()
        var failures: [String] = []
        for order in orders {
            do {
                let id = try await OrderName.id(of: order, client)
                if !force, let refund = try await client.refund(ofReservedOrder: id) {
                    throw CommandError.negativeResult("Not shipped, because \(refund). To ship it anyway, add --force.")
                }
                let shipped = try await client.shipOrder(
                    id,
                    carrier: carrier,
                    trackingNumber: trackingNumber,
                    trackingURL: trackingURL,
                    notify: notify
                )
                let ignored: String? = shipped.ignored?.joined(separator: ", ")
                let text: String = ignored.map { "was already shipped; ignored: \($0)" } ?? "is shipped"
                // Cash on delivery is shipped before its payment.
                if let listed = try? shipped.decoded(), let payment = listed.payment, payment.paid < listed.order.total
                {
                    Console.error("Warning: order \(id) is \(payment.status == .unpaid ? "unpaid" : "not fully paid").")
                }
                Console.line(location.json ? LogText.escapedJSON(shipped.json.bytes) : "Order \(id) \(text).")
            } catch let error as CommandError {
                failures.append("\(order): \(error.message)")
                switch error.cause {
                case .negativeResult, .refusedRequest: continue
                default: throw failures.dropLast().reduce(error) { $0.adding($1) }
                }
            }
        }
        if !failures.isEmpty { throw CommandError.negativeResult(failures.joined(separator: "\n")) }
    }
}
