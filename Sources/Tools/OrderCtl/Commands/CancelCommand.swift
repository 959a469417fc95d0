import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct CancelCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancels an order and returns its stock.",
        discussion: """
            A cancellation is final, and repeating it has no effect. The exit code is 1 if the order does not exist, \
            was rejected or shipped, or has the event that --unless names, or if several orders have the reference.
            """
    )

    @Argument(help: "The order's id or reference.", transform: textArgument) var order: String
    @Option(help: "The reason, one line of at most 500 characters.") var reason: String?
    @Option(
        help: "Do not cancel if the order has an event of this type, such as payment.completed.",
        transform: nonEmptyArgument
    )
    var unless: String?
    @Flag(inversion: .prefixedNo, help: "Whether the customer gets a message.") var notify: Bool = true
    @OptionGroup var location: LocationOptions

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        try await client.checkLiveness()
        let id = try await OrderName.id(of: order, client)
        let canceled = try await client.cancelOrder(id, reason: reason, unless: unless, notify: notify)
        Console.line(location.json ? LogText.escapedJSON(canceled.bytes) : "Order \(id) is canceled.")
    }
}
