import OrderEvents
import RabbitMQ

extension EventFilter {
    /// The members of version 1 of this package's events. An expression names them with or without `body.`.
    static let bodyFields: [String: ValueType] = [
        "id": .text, "order_id": .text, "user_id": .number, "product_id": .number, "product_name": .text,
        "quantity": .number, "remaining": .number, "price": .number, "total": .number, "currency": .text,
        "created_at": .text, "rejected_at": .text, "email": .text, "phone": .text,
    ]

    /// The other fields of orders. After `body.`, these names are plain members of any type, because filters for
    /// users' own events use them that way.
    static let orderFields: [String: ValueType] = [
        "sku": .text, "items": .skus, "units": .number, "customer_id": .text, "reference": .text, "name": .text,
        "language": .text, "shipping": .number, "tax": .number, "discount": .number, "created_event_id": .text,
        "reason": .text, "canceled_at": .text, "reserved_at": .text, "shipped_at": .text, "carrier": .text,
    ]

    /// The values of one event. A field that the body does not have is taken from the order in it, so that short
    /// orders and baskets have the same fields, in each of their events.
    struct Event {
        private let envelope: EventEnvelope
        private var line: Int = 0
        private var usesLine: Bool = false
        /// Nil if the body is not a JSON object. It is parsed only if the expression uses one of its fields.
        private lazy var body: JSONObject? = (try? JSONValue(envelope.body))?.object
        private lazy var content: OrderContent? = try? OrderContent(envelope)

        init(_ envelope: EventEnvelope) {
            self.envelope = envelope
        }

        /// Moves to the order's next line; false if there is none, or if the result cannot depend on it.
        mutating func nextLine() -> Bool {
            line += 1
            return usesLine && line < content?.order.items.count ?? 0
        }

        /// The value, or nil if the body cannot be read.
        mutating func value(of operand: Operand) -> Value? {
            switch operand {
            case .constant(let value): value
            case .attribute(_, let value): value(envelope)
            case .header(let name): Value(envelope.properties.headers[name])
            case .body(let name): body.map { Value($0[name]) }
            case .metadata(let name): known(body.map { Value($0["metadata"]?.object?[name]) })
            case .field(let name, _): known(field(named: name))
            }
        }

        /// An event such as a payment concerns an order without containing it, so the order's fields are unknown.
        private func known(_ value: Value?) -> Value? {
            guard value == .missing, !OrderContent.eventTypes.contains(envelope.type) else { return value }
            return envelope.subject.flatMap { UUIDv7($0) } == nil ? value : nil
        }

        private mutating func field(named name: String) -> Value? {
            guard let body else { return nil }
            let member = Value(body[name])
            guard member == .missing || name == "items", OrderContent.eventTypes.contains(envelope.type) else {
                return member
            }
            guard let content else { return envelope.version > 1 || body["items"] != nil ? nil : member }
            guard let value = content.field(named: name, ofLine: line) else { return content.field(named: name) }
            usesLine = true
            return value
        }
    }

    /// The order in an event. SKUs are compared as bytes.
    private struct OrderContent {
        static let eventTypes: [String] = OrderEvents.builtInTypes + [Order.Reserved.eventType]

        let order: Order
        private let units: Int
        private let skus: Set<[UInt8]>
        private var shortages: [[UInt8]: Order.Shortage] = [:]

        init(_ event: EventEnvelope) throws {
            switch event.type {
            case Order.Rejected.eventType:
                let rejection = try Order.Rejected(json: event.body, version: event.version)
                order = rejection.order
                for shortage in rejection.shortages { shortages[Array(shortage.sku.utf8)] = shortage }
            case Order.Canceled.eventType: order = try Order.Canceled(json: event.body, version: event.version).order
            case Order.Created.eventType: order = try Order.Created(json: event.body, version: event.version).order
            default: order = try Order(JSONObject(body: event.body))
            }
            units = order.units
            skus = Set(order.items.map { Array($0.sku.utf8) })
        }

        func field(named name: String) -> Value {
            switch name {
            case "id": .text(order.id)
            case "customer_id": order.customerID.map(Value.text) ?? .guest
            case "user_id": order.customerID.map(Self.numericID) ?? .guest
            case "items": .skus(skus)
            case "units": .number(DecimalNumber("\(units)"))
            case "created_at": .text(order.createdAt)
            case "shipping", "tax", "discount": .number(DecimalNumber("0"))
            default: .missing
            }
        }

        /// Nil if it is not a field of a line.
        func field(named name: String, ofLine line: Int) -> Value? {
            let item = order.items[line]
            var shortage: Order.Shortage? { shortages[Array(item.sku.utf8)] }
            switch name {
            case "sku": return .text(item.sku)
            case "product_id": return Self.numericID(item.sku)
            case "quantity": return .number(DecimalNumber("\(item.quantity)"))
            case "price": return .number(DecimalNumber(item.price.decimalText))
            case "product_name": return Value(shortage?.name)
            case "remaining": return shortage.map { .number(DecimalNumber("\($0.remaining)")) } ?? .missing
            default: return nil
            }
        }

        private static func numericID(_ id: String) -> Value {
            id.numericID == nil ? .textID : .number(DecimalNumber(id))
        }
    }
}
