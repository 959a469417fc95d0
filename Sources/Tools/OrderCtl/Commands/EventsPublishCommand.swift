import ArgumentParser
import Curl
import Operations
import OrderEvents
import ServiceKit

struct EventsPublishCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "publish",
        abstract: "Stores an event and publishes it to all services.",
        discussion: "The order service's setting event.types must list the type."
    )

    @Argument(help: "The type, such as payment.completed.", transform: textArgument) var type: String
    @Option(help: "What the event concerns, such as the id of an order.") var subject: String?
    @Option(help: "The reference of the order, instead of --subject.", transform: textArgument) var reference: String?
    @Option(help: "The body, a JSON object.") var data: String = "{}"
    @Option(help: "The idempotency key. A second run with the same key publishes nothing. The default is a new key.")
    var key: String?
    @OptionGroup var location: LocationOptions

    func validate() throws {
        guard (try? JSONValue(Array(data.utf8)))?.object != nil else {
            throw ValidationError("--data must be a JSON object")
        }
        if let key, IdempotencyKey(key) == nil {
            throw ValidationError("--key must be 1 to 255 visible ASCII characters")
        }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        try await client.checkLiveness()
        let body = try JSONWriter.object { writer in
            writer.member("type", type)
            writer.member("subject", subject)
            writer.member("reference", reference)
            writer.member("data", try JSONValue(Array(data.utf8)))
        }
        let response = try await client.post(body, "/events", key: key ?? UUIDv7.next().description)
        guard response.status == 201, let id = (try? JSONValue(response.body))?.object?["event"]?.object?["id"]?.string
        else { throw ServiceClient.error(response, from: OrderEvents.orderService) }
        Console.line(location.json ? LogText.escapedJSON(response.body) : "Event \(id) is stored.")
    }
}
