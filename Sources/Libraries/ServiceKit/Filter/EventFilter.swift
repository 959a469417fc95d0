/// An expression that selects the events that a worker handles:
///
///     total >= 100 && product_id in [1, 2] && type == "order.created"
///
/// A comparison with a missing value, or with a value of another type, is false, even if it is `!=`. `has(email)`
/// checks whether there is a value other than `null`. Numbers are compared exactly, and text by its Unicode scalars.
///
/// An order is accepted if the expression is true for at least one of its lines: `sku`, `product_id`, `quantity` and
/// `price` are those of that line. `items contains "A-1"` refers to all lines.
///
/// If the body is not a JSON object, conditions on its fields are neither true nor false. The event is accepted unless
/// other conditions exclude it, so that the handler can dead-letter it. The same applies to the fields that an event
/// lacks if it only refers to an order by its subject, as a payment does.
public struct EventFilter: Hashable, Sendable {
    /// The expression as it was written.
    public let expression: String
    private let condition: Condition

    /// Parses an expression and checks its types.
    public init(_ expression: String) throws(SyntaxError) {
        self.expression = expression
        var parser = Parser(expression: expression)
        condition = try parser.parse()
    }

    /// Whether the worker handles the event.
    public func accepts(_ event: EventEnvelope) -> Bool {
        var event = Event(event)
        repeat {
            if condition.isTrue(for: &event) ?? true { return true }
        } while event.nextLine()
        return false
    }

    /// Compares the expressions.
    public static func == (left: EventFilter, right: EventFilter) -> Bool {
        left.expression == right.expression
    }

    /// Hashes the expression.
    public func hash(into hasher: inout Hasher) { hasher.combine(expression) }

    /// The first error in an expression.
    public struct SyntaxError: Error, Hashable, Sendable, CustomStringConvertible {
        let expression: String
        /// The position in characters, from 1.
        public let column: Int
        let reason: String

        /// One line, such as `column 1: expected an attribute or a field of the body, found totl; did you mean total?`.
        public var description: String { "column \(column): \(reason)" }

        /// The expression, or the part of it that fits into a terminal, and a caret under the column.
        var illustration: [String] {
            let first = max(0, column - 41)
            let part = expression.dropFirst(first).prefix(80)
                .map { $0.unicodeScalars.contains(where: LogText.isUnsafe) ? " " : $0 }
            return [String(part), String(repeating: " ", count: column - 1 - first) + "^"]
        }
    }
}

extension EventFilter {
    /// Reads `worker.filter`; nil if the worker handles all events.
    init?(reading settings: inout SettingsReader) {
        let filter: EventFilter? = settings.optional(
            "worker.filter",
            shownAs: "true",
            "expression that selects the events to handle, such as 'total >= 100'"
        ) { text throws(InvalidValue) in
            do throws(SyntaxError) {
                return try EventFilter(text)
            } catch {
                throw InvalidValue(error.description, showsText: false, illustration: error.illustration)
            }
        }
        guard let filter else { return nil }
        self = filter
        if expression.contains(/(^|[^.\w"])version\s*(==|!=|<|in)/) {
            settings.warn("worker.filter", because: "compares version; orders with items have version 2")
        }
        if expression.contains(/(==|\[|,)\s*"order\.created"/), !expression.contains("order.canceled") {
            settings.warn("worker.filter", because: "names order.created but not order.canceled, which it may skip")
        }
    }
}
