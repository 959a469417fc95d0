import OrderEvents
import RabbitMQ

/// An expression that selects the events that a worker handles:
///
///     total >= 100 && product_id in [1, 2] && type == "order.created"
///
/// A comparison with a missing value, or with a value of another type, is false, even if it is `!=`. `has(email)`
/// checks whether there is a value other than `null`. Numbers are compared exactly, and text by its Unicode scalars.
///
/// If the body is not a JSON object, conditions on its fields are neither true nor false. The event is accepted unless
/// other conditions exclude it, so that the handler can dead-letter it.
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
        var event = Event(envelope: event)
        return condition.isTrue(for: &event) ?? true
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
        settings.ignore("worker.broker-filter", because: "worker.filter gives the same result")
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
    }
}

// MARK: - Evaluation

extension EventFilter {
    private indirect enum Condition: Sendable {
        case not(Condition)
        case all([Condition])
        /// The value is true.
        case value(Operand)
        case has(Operand)
        case compare(Operand, Relation, Operand)
        case isOneOf(Operand, [Value])

        static func any(_ conditions: [Condition]) -> Condition {
            .not(.all(conditions.map { .not($0) }))
        }

        /// The result, or nil if it depends on a field of a body that is not a JSON object. `not` and `all` treat nil
        /// as SQL treats `NULL`.
        func isTrue(for event: inout Event) -> Bool? {
            switch self {
            case .not(let condition): return condition.isTrue(for: &event).map { !$0 }
            case .all(let conditions):
                var result: Bool? = true
                for condition in conditions {
                    let isTrue = condition.isTrue(for: &event)
                    if isTrue == false { return false }
                    if isTrue == nil { result = nil }
                }
                return result
            case .value(let operand): return event.value(of: operand).map { $0 == .flag(true) }
            case .has(let operand): return event.value(of: operand).map { $0 != .missing }
            case .compare(let left, let relation, let right):
                guard let left = event.value(of: left), let right = event.value(of: right) else { return nil }
                return relation.holds(left, right)
            case .isOneOf(let operand, let values):
                guard let value = event.value(of: operand) else { return nil }
                return values.contains { Relation.equal.holds(value, $0) }
            }
        }
    }

    private enum Operand: Sendable {
        case constant(Value)
        case attribute(ValueType, @Sendable (EventEnvelope) -> Value)
        case header(String)
        case body(String)

        var type: ValueType {
            switch self {
            case .constant(.number): .number
            case .constant(.text): .text
            case .constant(.flag): .flag
            case .attribute(let type, _): type
            case .body(let name): bodyFields[name] ?? .any
            case .constant, .header: .any
            }
        }
    }

    private enum Value: Equatable, Sendable {
        case missing
        case number(DecimalNumber)
        case text(String)
        case flag(Bool)
        /// A value that cannot be compared, such as a list.
        case other

        init(_ text: String?) {
            self = text.map { .text($0) } ?? .missing
        }

        init(_ value: JSONValue?) {
            switch value {
            case nil, .null: self = .missing
            case .number(let text): self = .number(DecimalNumber(text))
            case .string(let text): self = .text(text)
            case .bool(let flag): self = .flag(flag)
            case .array, .object: self = .other
            }
        }

        init(_ header: FieldValue?) {
            switch header {
            case nil, .void: self = .missing
            case .string(let text): self = .text(text)
            case .bool(let flag): self = .flag(flag)
            case .uint64(let number): self = .number(DecimalNumber("\(number)"))
            case .decimal(let scale, let number): self = .number(DecimalNumber("\(number)e-\(scale)"))
            case let header?: self = header.integer.map { .number(DecimalNumber("\($0)")) } ?? .other
            }
        }
    }

    private enum Relation: String {
        case equal = "=="
        case notEqual = "!="
        case less = "<"
        case lessOrEqual = "<="
        case greater = ">"
        case greaterOrEqual = ">="
        case startsWith, contains
        case isOneOf = "in"

        func holds(_ left: Value, _ right: Value) -> Bool {
            switch (left, right) {
            case (.number(let left), .number(let right)): holds(isLess: left < right, isEqual: left == right)
            case (.flag(let left), .flag(let right)): holds(isLess: nil, isEqual: left == right)
            case (.text(let left), .text(let right)): holds(left.utf8, right.utf8)
            default: false
            }
        }

        /// Compares bytes, because the operators of `String` treat composed and decomposed characters as equal.
        private func holds(_ left: String.UTF8View, _ right: String.UTF8View) -> Bool {
            switch self {
            case .startsWith: left.starts(with: right)
            case .contains: left.contains(right)
            default: holds(isLess: left.lexicographicallyPrecedes(right), isEqual: left.elementsEqual(right))
            }
        }

        /// - Parameter isLess: Nil if the values have no order.
        private func holds(isLess: Bool?, isEqual: Bool) -> Bool {
            switch self {
            case .equal: isEqual
            case .notEqual: !isEqual
            case .less: isLess == true
            case .lessOrEqual: isLess.map { $0 || isEqual } ?? false
            case .greater: isLess == false && !isEqual
            case .greaterOrEqual: isLess == false
            case .startsWith, .contains, .isOneOf: false
            }
        }
    }

    private struct Event {
        let envelope: EventEnvelope
        /// Nil if the body is not a JSON object. It is parsed once, and only if the expression uses one of its fields.
        lazy var body = (try? JSONValue(envelope.body))?.object

        /// The value, or nil if the body cannot be read.
        mutating func value(of operand: Operand) -> Value? {
            switch operand {
            case .constant(let value): value
            case .attribute(_, let value): value(envelope)
            case .header(let name): Value(envelope.properties.headers[name])
            case .body(let name): body.map { Value($0[name]) }
            }
        }
    }
}

// MARK: - Parser

extension EventFilter {
    /// The type of a value, as error messages name it.
    enum ValueType: String {
        case number = "a number"
        case text = "text"
        case flag = "true or false"
        /// Known only when an event arrives.
        case any = "a value"
    }

    private static let attributes: [String: Operand] = [
        "id": .attribute(.text) { .text($0.id) },
        "type": .attribute(.text) { .text($0.type) },
        "source": .attribute(.text) { Value($0.source) },
        "subject": .attribute(.text) { Value($0.subject) },
        "time": .attribute(.text) { Value($0.time) },
        "version": .attribute(.number) { .number(DecimalNumber("\($0.version)")) },
        "replayed": .attribute(.flag) { .flag($0.isReplayed) },
    ]

    /// The fields of all events of this package. An expression names them without `body.`.
    static let bodyFields: [String: ValueType] = [
        "id": .text, "order_id": .text, "user_id": .number, "product_id": .number, "product_name": .text,
        "quantity": .number, "remaining": .number, "price": .number, "total": .number, "currency": .text,
        "created_at": .text, "rejected_at": .text, "email": .text, "phone": .text,
    ]

    private struct Token {
        /// Constants include their quotation marks, so they never equal a name or an operator. Empty at the end.
        let text: String
        let range: Range<String.Index>
        var isName = false
        var constant: Value?
    }

    /// A part of the expression. It is a value or a condition.
    private struct Term {
        let condition: Condition
        let range: Range<String.Index>

        var type: ValueType {
            if case .value(let operand) = condition { operand.type } else { .flag }
        }
    }

    /// A recursive-descent parser. The operators bind in this order, from loose to tight: `||`, `&&`, comparisons, `!`.
    private struct Parser {
        /// Limits the recursion.
        static let maxNestingDepth = 64

        let expression: String
        var tokens: [Token] = []
        var index = 0
        var depth = 0

        var token: Token { tokens[index] }

        mutating func parse() throws(SyntaxError) -> Condition {
            try readTokens()
            let term = try disjunction()
            guard token.text.isEmpty else { throw unexpected("&&, || or the end") }
            return try condition(term)
        }

        /// Regular expressions match characters by default, but a quotation mark and a combining mark form one
        /// character.
        private mutating func readTokens() throws(SyntaxError) {
            let pattern = /(?s)("(?:[^"\\]|\\.)*"|-?[0-9][\w.+-]*)|(\w+)|[=!<>]=|&&|\|\||\S/
            for match in expression.matches(of: pattern.matchingSemantics(.unicodeScalar)) {
                var token = Token(text: String(match.0), range: match.range, isName: match.2 != nil)
                if match.1 != nil {
                    // Numbers and text are written as in JSON.
                    guard let value = try? JSONValue(Array(token.text.utf8)) else {
                        throw error("a number or text as in JSON", at: token.range)
                    }
                    token.constant = Value(value)
                } else if let flag = Bool(token.text) {
                    token.constant = .flag(flag)
                }
                tokens.append(token)
            }
            tokens.append(Token(text: "", range: expression.endIndex..<expression.endIndex))
        }

        private mutating func disjunction() throws(SyntaxError) -> Term {
            let first = try conjunction()
            guard token.text == "||" else { return first }
            var conditions = [try condition(first)]
            while take("||") { conditions.append(try condition(conjunction())) }
            return term(.any(conditions), from: first.range)
        }

        private mutating func conjunction() throws(SyntaxError) -> Term {
            let first = try comparison()
            guard token.text == "&&" else { return first }
            var conditions = [try condition(first)]
            while take("&&") { conditions.append(try condition(comparison())) }
            return term(.all(conditions), from: first.range)
        }

        private mutating func comparison() throws(SyntaxError) -> Term {
            let left = try unary()
            let symbol = token
            guard let relation = Relation(rawValue: symbol.text) else { return left }
            let leftOperand = try operand(left)
            index += 1
            let noField = error("a field", at: left.range, "fields are written without quotation marks")
            if relation == .isOneOf {
                if case .constant = leftOperand { throw noField }
                let values = try list(for: left)
                return term(.isOneOf(leftOperand, values), from: left.range)
            }
            let right = try unary()
            let rightOperand = try operand(right)
            switch relation {
            case .startsWith, .contains:
                try require(.text, left, " before \(symbol.text)")
                try require(.text, right, " after \(symbol.text)")
            case .equal, .notEqual: try require(left.type, right, " to match \(shown(left.range))")
            default:
                try require(left.type, right, " to match \(shown(left.range))")
                if left.type == .flag || right.type == .flag {
                    throw error("== or !=", at: symbol.range, "true and false have no order")
                }
            }
            if case .constant = leftOperand, case .constant = rightOperand { throw noField }
            return term(.compare(leftOperand, relation, rightOperand), from: left.range)
        }

        private mutating func list(for field: Term) throws(SyntaxError) -> [Value] {
            try expect("[")
            var values: [Value] = []
            repeat {
                let element = try unary()
                guard case .value(.constant(let value)) = element.condition else {
                    throw error("a number, text, true or false", at: element.range)
                }
                try require(field.type, element, " to match \(shown(field.range))")
                values.append(value)
            } while take(",")
            try expect("]")
            return values
        }

        private mutating func unary() throws(SyntaxError) -> Term {
            depth += 1
            defer { depth -= 1 }
            guard depth <= Self.maxNestingDepth else { throw unexpected("less nesting") }
            let start = token.range
            if take("!") {
                let negated = try condition(unary())
                return term(.not(negated), from: start)
            }
            if take("(") {
                let inner = try disjunction()
                try expect(")")
                return term(inner.condition, from: start)
            }
            if take("has") {
                try expect("(")
                let field = try field()
                try expect(")")
                return term(.has(field), from: start)
            }
            if let value = token.constant {
                index += 1
                return term(.value(.constant(value)), from: start)
            }
            let field = try field()
            return term(.value(field), from: start)
        }

        private mutating func field() throws(SyntaxError) -> Operand {
            guard token.isName else { throw unexpected("a field or a value") }
            let name = token
            index += 1
            if name.text == "headers" { return .header(try member(of: "headers")) }
            if name.text == "body" { return .body(try member(of: "body")) }
            if let attribute = attributes[name.text] { return attribute }
            if bodyFields[name.text] != nil { return .body(name.text) }
            let names = attributes.keys.sorted() + bodyFields.keys.sorted() + ["headers", "body", "has"]
            let hint = nearestName(to: name.text, among: names).map { "did you mean \($0)?" }
            throw error(
                "an attribute or a field of the body",
                at: name.range,
                hint ?? "other fields are written as body.name"
            )
        }

        /// Parses `.region` or `["x-region"]`.
        private mutating func member(of base: String) throws(SyntaxError) -> String {
            if take("."), token.isName {
                index += 1
                return tokens[index - 1].text
            }
            guard take("["), case .text(let name) = token.constant else {
                throw unexpected("a name", #"write \#(base).region or \#(base)["x-region"]"#)
            }
            index += 1
            try expect("]")
            return name
        }

        private mutating func take(_ text: String) -> Bool {
            guard token.text == text else { return false }
            index += 1
            return true
        }

        private mutating func expect(_ text: String) throws(SyntaxError) {
            guard take(text) else { throw unexpected(text) }
        }

        private func term(_ condition: Condition, from start: Range<String.Index>) -> Term {
            Term(condition: condition, range: start.lowerBound..<tokens[index - 1].range.upperBound)
        }

        // MARK: Types and errors

        private func condition(_ term: Term) throws(SyntaxError) -> Condition {
            if term.type == .flag || term.type == .any { return term.condition }
            throw error("a condition", at: term.range, "compare it: \(shown(term.range)) == …")
        }

        private func operand(_ term: Term) throws(SyntaxError) -> Operand {
            if case .value(let operand) = term.condition { return operand }
            throw error("a field or a value", at: term.range, "negate a comparison with !(a == b)")
        }

        private func require(_ type: ValueType, _ term: Term, _ reason: String) throws(SyntaxError) {
            guard term.type != type, term.type != .any, type != .any else { return }
            throw error(type.rawValue + reason, at: term.range)
        }

        private func unexpected(_ expected: String, _ hint: String? = nil) -> SyntaxError {
            error(expected, at: token.range, hint)
        }

        private func error(
            _ expected: String,
            at range: Range<String.Index>,
            _ hint: String? = nil
        ) -> SyntaxError {
            let hints = [
                "=": "did you mean ==?", "&": "did you mean &&?", "|": "did you mean ||?",
                "not": "did you mean !?", "and": "did you mean &&?", "or": "did you mean ||?",
                "null": "has(field) checks whether there is a value", "'": "text is written in double quotes",
                "\"": "the closing quotation mark is missing", ".": "only top-level fields can be used",
                "-": #"names with other characters are written as headers["x-region"]"#,
            ]
            let found = range.isEmpty ? "the end" : shown(range)
            let suggestion = (hints[found.lowercased()] ?? hint).map { "; \($0)" } ?? ""
            return SyntaxError(
                expression: expression,
                column: expression.distance(from: expression.startIndex, to: range.lowerBound) + 1,
                reason: "expected \(expected), found \(found)\(suggestion)"
            )
        }

        private func shown(_ range: Range<String.Index>) -> String {
            LogText.escaped(String(expression.unicodeScalars[range].prefix(40)))
        }
    }
}
