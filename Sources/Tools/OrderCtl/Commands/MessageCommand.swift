import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct MessageCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "message",
        abstract: "Renders a message to a customer, or sends one again.",
        subcommands: [Render.self, Resend.self]
    )

    struct Render: AsyncParsableCommand {
        enum Format: String, CaseIterable, ExpressibleByArgument {
            case text, html, sms
        }

        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Prints a message about an example or a stored order, and sends nothing.",
            discussion: """
                It uses the templates and settings on this machine as they are now, and prints their warnings to \
                standard error. An example needs no running system.
                """
        )

        @Argument(help: "The id or reference of an order. The default is an example.", transform: textArgument)
        var order: String?
        @Option(help: "The message.") var kind: CustomerMessage.Kind = .confirmation
        @Option(help: "The email's subject and text, its HTML, or the text message.") var format: Format = .text
        @Option(help: "The language, such as de. The default is the customer's.") var language: String?
        @Option(help: "The metadata of the example, a JSON object.") var metadata: String?
        @OptionGroup var location: LocationOptions

        private var metadataObject: JSONObject? { metadata.flatMap { try? JSONValue(Array($0.utf8)) }?.object }

        func validate() throws {
            guard metadata != nil else { return }
            if order != nil { throw ValidationError("--metadata cannot be combined with an order") }
            if metadataObject == nil { throw ValidationError("--metadata must be a JSON object") }
        }

        func run() async throws {
            var message = CustomerMessage(example: kind, metadata: metadataObject)
            if let order {
                let client = ServiceClient(try await location.locate()).waitingForRateLimit()
                message = try await CustomerMessage(kind, about: OrderName.id(of: order, client), client)
            }
            let (json, warnings) = try await message.render(
                channel: format == .sms ? "sms" : "email",
                language: language,
                directory: location.directory
            )
            for warning in warnings { Console.error("Warning: \(warning)") }
            let parts: JSONObject = json.object ?? JSONObject()
            if let language, let used = parts["language"]?.string, !language.lowercased().hasPrefix(used.lowercased()) {
                Console.error("Warning: this message has no template in \(language), so it is in \(used).")
            }
            guard !location.json else { return Console.line(LogText.escapedJSON(json.bytes)) }
            guard var text = parts[format == .html ? "html" : "text"]?.string else {
                throw CommandError.negativeResult("This message has no HTML in this language.")
            }
            if format == .text { text = "Subject: \((parts["subject"]?.string ?? "").singleLine())\n\n\(text)" }
            // A customer's text must not control the terminal.
            let lines: [Substring] = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            Console.line(lines.map { String($0).singleLine() }.joined(separator: "\n"))
        }
    }

    struct Resend: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Sends a message about an order again, with the templates as they are now.",
            discussion: """
                Repeating the command is safe: it sends nothing unless the text or the recipient has changed, or you \
                give a new --key.
                """
        )

        @Argument(help: "The order's id or reference.", transform: textArgument) var order: String
        @Option(help: "The message.") var kind: CustomerMessage.Kind = .confirmation
        @Option(help: "An email address to use instead of the customer's. It is not stored.") var to: String?
        @Option(help: "Any text. The message is sent once for each key.") var key: String?
        @OptionGroup var location: LocationOptions

        func validate() throws {
            if let to, !Contact.isEmail(to) { throw ValidationError("--to \(Contact.emailRule)") }
        }

        func run() async throws {
            let client = ServiceClient(try await location.locate()).waitingForRateLimit()
            let message = try await CustomerMessage(kind, about: OrderName.id(of: order, client), client)
            let result = try await message.resend(to: to, key: key, client)
            let text = result.text + (result.isSent ? "" : " For another one, give a new --key.")
            Console.line(location.json ? LogText.escapedJSON(result.json.bytes) : text)
            if to != nil { Console.error("--to is not stored, so later messages still go to the order's address.") }
        }
    }
}

extension CustomerMessage.Kind: ExpressibleByArgument {}
