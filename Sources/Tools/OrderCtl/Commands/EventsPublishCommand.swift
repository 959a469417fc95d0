import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct EventsPublishCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "publish",
        abstract: "Stores an event and publishes it to all services.",
        discussion:
            "The type must be in endpoint.events of an HTTP service, or in the order service's setting event.types."
    )

    @Argument(help: "The type, such as payment.completed.", transform: textArgument) var type: String
    @Option(help: "What the event concerns, such as the id of an order.") var subject: String?
    @Option(help: "The reference of the order, instead of --subject.", transform: textArgument) var reference: String?
    @Option(help: "The body, a JSON object.") var data: String = "{}"
    @Option(help: "Publish the event after this delay, such as 10m or 3d.", transform: textArgument) var after: String?
    @Option(help: "The idempotency key. A second run with the same key publishes nothing. The default is a new key.")
    var key: String?
    @OptionGroup var location: LocationOptions

    func validate() throws {
        guard (try? JSONValue(Array(data.utf8)))?.object != nil else {
            throw ValidationError("--data must be a JSON object")
        }
        if let after {
            do { _ = try DueTime.after(.string(after), from: .now) } catch {
                throw ValidationError("--after \(error.rule)")
            }
        }
        if let key, IdempotencyKey(key) == nil {
            throw ValidationError("--key must be 1 to 255 visible ASCII characters")
        }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        try await client.checkLiveness()
        let (id, event, json) = try await client.postEvent(
            type: type,
            subject: subject,
            reference: reference,
            data: JSONValue(Array(data.utf8)),
            after: after,
            key: key
        )
        let state: String? = event["state"]?.string
        if location.json { Console.line(LogText.escapedJSON(json)) }
        guard state != "canceled" else {
            throw CommandError.negativeResult(
                "Event \(id) with this key was canceled, so it is not published. Use another --key."
            )
        }
        guard !location.json else { return }
        let due: String? = state == "scheduled" ? event["time"]?.string : nil
        Console.line("Event \(id) is stored." + (due.map { " It is due at \($0)." } ?? ""))
    }
}
