import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct CancelCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancels an order and returns its stock.",
        discussion: """
            A cancellation is final, and repeating it has no effect. The exit code is 1 if the order does not exist or \
            was rejected.
            """
    )

    @Argument(help: "The order's id.", transform: textArgument) var order: String
    @Option(help: "The reason, one line of at most 500 characters.") var reason: String?
    @OptionGroup var location: LocationOptions

    func run() async throws {
        guard let id = UUIDv7(order) else {
            throw CommandError.negativeResult(
                "There is no order with the id \"\(order)\". To find the id for a reference, use `orderctl show`."
            )
        }
        let client = ServiceClient(try await location.locate())
        try await client.checkLiveness()
        let canceled = try await client.cancelOrder(id, reason: reason)
        Console.line(location.json ? LogText.escapedJSON(canceled.bytes) : "Order \(id) is canceled.")
    }
}
