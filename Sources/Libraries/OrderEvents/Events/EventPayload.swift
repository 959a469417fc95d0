import FoundationEssentials

/// Names that all programs of the order system use.
public enum OrderEvents {
    /// The durable fanout exchange that receives all events.
    public static let exchange = "orders.events"
    /// The durable fanout exchange that receives the outcome of each event at each service.
    public static let outcomesExchange = "orders.outcomes"
    /// The CloudEvents source of the order service.
    public static let source = "/order-service"
    /// The name of the order service, and of the queue that it consumes.
    package static let orderService = "order-service"
    /// The services whose workers are in this package. Each keeps receipts for all its types.
    package static let shippedServices: [String] = StandardService.names + ["fulfillment", "loyalty", "webhooks"]
    /// The events that workers publish and that the order service stores.
    package static let typesFromWorkers: [String] = [Order.Rejected.eventType]
    /// The types that the log has even if `event.types` is empty.
    package static let builtInTypes: [String] = [
        Order.Created.eventType, Order.Rejected.eventType, Order.Canceled.eventType, Order.Shipped.eventType,
    ]
}

/// The body of one type of event.
///
/// A type that conforms to `Codable` needs only ``eventType``. Additional fields do not require a new version; raise
/// ``eventVersion`` only if a program that knows the old version could misunderstand the new one.
public protocol EventPayload: Sendable {
    /// The CloudEvents type, such as `order.created`.
    static var eventType: String { get }
    /// The newest version that this type reads, from 1. The default is 1.
    static var eventVersion: Int { get }
    /// The version of the body that ``json()`` returns. The default is ``eventVersion``.
    var encodedEventVersion: Int { get }
    /// The CloudEvents subject, such as the id of the order. The default is empty.
    var subject: String { get }

    /// Reads a body.
    ///
    /// - Parameters:
    ///   - body: JSON in UTF-8.
    ///   - version: 1 to ``eventVersion``. The default implementation accepts only ``eventVersion``.
    /// - Throws: ``UndecodableEvent`` or `DecodingError`. The event is then dead-lettered.
    init(json body: [UInt8], version: Int) throws

    /// The body as JSON in UTF-8.
    func json() throws -> [UInt8]
}

/// The reason why an event cannot be decoded. It is stored with the dead letter, so it must not contain values of the
/// body.
public struct UndecodableEvent: Error, Hashable, Sendable, CustomStringConvertible {
    /// The reason.
    public let description: String

    /// Creates an error with a reason, such as `quantity is missing`.
    public init(_ reason: String) {
        description = reason
    }

    /// Describes any error of ``EventPayload/init(json:version:)`` by field and expected type, without values of the
    /// body.
    package init(describing error: any Error) {
        let (reason, context): (String, DecodingError.Context)
        switch error {
        case let error as UndecodableEvent:
            self = error
            return
        case let error as JSONError:
            self.init(error.reason)
            return
        case DecodingError.keyNotFound(let key, let details):
            (reason, context) = ("\(key.stringValue) is missing", details)
        case DecodingError.valueNotFound(let type, let details):
            (reason, context) = ("expected \(type), found null", details)
        case DecodingError.typeMismatch(let type, let details):
            (reason, context) = ("expected \(type)", details)
        case DecodingError.dataCorrupted(let details): (reason, context) = ("invalid value", details)
        default:
            self.init("the body cannot be decoded")
            return
        }
        let path = context.codingPath.map(\.stringValue).joined(separator: ".")
        self.init(path.isEmpty ? reason : "\(path): \(reason)")
    }
}

extension EventPayload {
    /// The first version.
    public static var eventVersion: Int { 1 }
    /// The newest version.
    public var encodedEventVersion: Int { Self.eventVersion }
    /// No subject.
    public var subject: String { "" }
}

extension EventPayload where Self: Decodable {
    /// Decodes a body of the newest version.
    public init(json body: [UInt8], version: Int) throws {
        guard version == Self.eventVersion else {
            throw UndecodableEvent("version \(version) of \(Self.eventType) is not supported")
        }
        self = try Self(eventBody: body)
    }
}

extension Decodable {
    /// Decodes the body of an event with `JSONDecoder`. Use this in a type that reads several versions.
    ///
    /// - Throws: ``UndecodableEvent``, also for what `JSONDecoder` accepts by mistake: UTF-16, and numbers that it
    ///   rounds.
    public init(eventBody body: [UInt8]) throws {
        do {
            guard try JSONValue(body).hasOnlyShortNumbers else {
                throw UndecodableEvent(
                    "the body contains a number with more than \(JSONValue.maxNumberLength) digits"
                )
            }
            self = try JSONDecoder().decode(Self.self, from: Data(body))
        } catch {
            throw UndecodableEvent(describing: error)
        }
    }
}

extension EventPayload where Self: Encodable {
    /// Encodes the body with `JSONEncoder`; equal values give equal bytes.
    public func json() throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try [UInt8](encoder.encode(self))
    }
}

extension JSONValue {
    /// The number of digits that a `Decimal` holds without rounding.
    fileprivate static let maxNumberLength = 38

    fileprivate var hasOnlyShortNumbers: Bool {
        switch self {
        case .null, .bool, .string: true
        case .number(let text):
            text.utf8.prefix { $0 != UInt8(ascii: "e") && $0 != UInt8(ascii: "E") }
                .count { $0 >= UInt8(ascii: "0") } <= Self.maxNumberLength
        case .array(let elements): elements.allSatisfy(\.hasOnlyShortNumbers)
        case .object(let object): object.members.allSatisfy(\.value.hasOnlyShortNumbers)
        }
    }
}
