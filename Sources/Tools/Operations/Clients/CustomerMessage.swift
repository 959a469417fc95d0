import BrokerNode
import Curl
import FoundationEssentials
package import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage

/// A message to a customer that notification renders or sends again.
package struct CustomerMessage {
    /// The raw value is the first part of the names of the templates.
    package enum Kind: String, CaseIterable, Sendable {
        case confirmation = "order-created"
        case rejection = "inventory-rejected"
        case cancellation = "order-canceled"
        case shipment = "order-shipped"

        fileprivate var eventType: String { rawValue.replacing("-", with: ".") }
    }

    private static let service: String = StandardService.notification.name

    private let kind: Kind
    private let version: Int
    private let data: [UInt8]
    private var stored: LoggedEvent?

    /// Reads the order's event from the log, because only that has the customer's name, address and metadata.
    package init(_ kind: Kind, about order: UUIDv7, _ client: ServiceClient) async throws(CommandError) {
        let query = EventQuery(type: kind.eventType, subject: order.description)
        guard let event = try await client.events(query, after: nil, limit: 1).events.first else {
            guard try await client.json("/orders/\(order)") != nil else {
                throw .negativeResult("Order \(order) does not exist.")
            }
            throw .negativeResult("The log has no event \(kind.eventType) of order \(order), so there is no message.")
        }
        guard event.data.object?["erased"] != .bool(true) else {
            throw .negativeResult("The customer's data in order \(order) was erased, so there is no message.")
        }
        (self.kind, version, data, stored) = (kind, event.version, event.data.bytes, event)
    }

    /// A message about an invented order.
    package init(example kind: Kind, metadata: JSONObject?) {
        let id: String = UUIDv7.next().description
        let items: [Order.Item] = [
            Order.Item(sku: "DESK-140", name: "Oak Desk", quantity: 1, price: Money(minorUnits: 114_900)),
            Order.Item(sku: "LAMP-2", name: "Desk Lamp", quantity: 2, price: Money(minorUnits: 3_990)),
        ]
        let total = Money(minorUnits: 122_570)
        var order = Order(
            id: id,
            customerID: nil,
            items: items,
            total: total,
            currency: "EUR",
            createdAt: Timestamp.now.text
        )
        (order.shipping, order.discount) = (Money(minorUnits: 690), Money(minorUnits: 1_000))
        (order.tax, order.isTaxIncluded) = (Money(minorUnits: 19_570), true)
        (order.reference, order.name, order.metadata) = ("1001", "Alex Example", metadata)
        var shipment = Order.Shipped(order, createdEventID: id, shippedAt: .now)
        (shipment.carrier, shipment.trackingNumber) = ("Example Post", "EP123456789")
        shipment.trackingURL = "https://post.example/EP123456789"
        let shortage = Order.Shortage(sku: "LAMP-2", name: "Desk Lamp", quantity: 2, remaining: 1)
        (self.kind, version) = (kind, 2)
        switch kind {
        case .confirmation: data = Order.Created(order).json()
        case .rejection: data = Order.Rejected(order, shortages: [shortage], rejectedAt: .now).json()
        case .cancellation:
            data = Order.Canceled(order, createdEventID: id, reason: "Ordered twice", canceledAt: .now).json()
        case .shipment: data = shipment.json()
        }
    }

    /// Runs the `notification-worker` of this machine, so that the result shows the files as they are now.
    ///
    /// - Parameter directory: If `up` runs there, the worker gets the same settings as its workers.
    /// - Returns: The parts of the message, and what the worker has logged.
    package func render(
        channel: String,
        language: String?,
        directory: String?
    ) async throws -> (message: JSONValue, warnings: [String]) {
        let own: [String: String] = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        let up: UpFile? = try UpFile.running(in: UpDirectory.choose(directory, environment: own))
        var environment: [String: String] = own.merging(up?.environments?[Self.service] ?? [:]) { own, _ in own }
        // The paths of `up` are relative to the directory of its programs.
        let running: String? = up?.processes
            .first { $0.name == Topology.orderServiceName && own["CONFIG_DIRECTORY"] == nil }
            .flatMap { try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\($0.pid)/cwd") }
        let current: FilePath = running.map { FilePath($0) } ?? .current
        let configuration: FilePath = try ProgramFolder.own.configuration(environment: environment, current: current)
        let file: URL = FileManager.default.temporaryDirectory.appending(path: "message-\(UUID()).json")
        try PrivateFile.write(Data(request(["channel": channel, "language": language])), to: FilePath(file.path))
        defer { try? FileManager.default.removeItem(at: file) }
        // Nothing is sent, so the secrets of the transports are not needed.
        let fixed: [String: String] = [
            "CONFIG_DIRECTORY": configuration.string, "LOG_FORMAT": "json",
            "LOG_LEVEL": "warning", "NOTIFICATION_TRANSPORT": "log", "NOTIFICATION_SMS_TRANSPORT": "log",
            "SMTP_USER": "none", "SMTP_PASSWORD": "none",
        ]
        environment.merge(fixed) { $1 }
        let output: OutputLines = OutputLines()
        let command = ChildCommand(
            executable: try ProgramFolder.own.program("\(Self.service)-worker"),
            arguments: ["render", file.path],
            environment: environment,
            workingDirectory: configuration.lastComponent == "Config" ? configuration.removingLastComponent() : current,
            output: .lines { output.append($0) }
        )
        let process: ChildProcess = try await ChildProcess.start(command)
        let exit: ChildProcess.Exit? = await process.waitForExit(within: .seconds(30))
        await process.kill()
        let lines: [String] = output.all.map { (try? JSONValue(Array($0.utf8)))?.object?["setting"]?.string ?? $0 }
        guard exit == .code(0) else {
            throw CommandError.settings((["Cannot render the message."] + lines).joined(separator: "\n"))
        }
        return (try JSONValue(Array(Data(contentsOf: file))), lines)
    }

    /// Returns the worker's response.
    package func resend(
        to email: String?,
        key: String?,
        _ client: ServiceClient
    ) async throws(CommandError) -> JSONValue {
        try await client.checkLiveness(of: Self.service)
        let body: [UInt8] = request(["channel": email.map { _ in "email" }, "email": email, "key": key])
        let response: HTTPResponse
        do {
            response = try await client.send("POST", "/messages", to: Self.service, body: body, timeout: .seconds(60))
        } catch {
            throw error.adding("The message may have been sent. Repeat the command: it sends no second copy.")
        }
        guard response.status == 200, let result = try? JSONValue(response.body) else {
            throw ServiceClient.error(response, from: Self.service)
        }
        return result
    }

    private func request(_ choices: [String: String?]) -> [UInt8] {
        JSONWriter.object { writer in
            for (name, value) in choices { writer.member(name, value) }
            writer.member("event_id", stored?.id)
            writer.member("order_status", stored?.orderStatus?.rawValue)
            writer.member("type", kind.eventType)
            writer.member("version", version)
            writer.member("data", json: data)
        }
    }
}
