public import Hummingbird
public import OrderEvents

/// Reads the members of a JSON object in a request and collects the errors, so that one response reports them together.
///
/// A number counts by its value, as in JSON Schema: `2.0` and `2e0` are the integer 2; `"2"` is not.
public struct FieldReader {
    /// Limits the size of the response, and the time spent on suggestions.
    private static let maxErrors: Int = 100

    private let object: JSONObject
    private var knownNames: [String] = []
    package private(set) var errors: [HTTPProblem.InvalidField] = []

    package init(_ object: JSONObject) {
        self.object = object
        knownNames.reserveCapacity(16)
    }

    /// Parses a body. Throws 400 if the body is not JSON, and 422 if it is not an object.
    public init(requestBody: [UInt8]) throws(HTTPProblem) {
        guard let object = try JSONValue(requestBody: requestBody).object else {
            throw .invalid([.init("body", "must be a JSON object")])
        }
        self.init(object)
    }

    /// Reads a member. An optional member that is null or an empty string counts as missing.
    ///
    /// `convert` returns nil if the value breaks the rule.
    public mutating func value<Value>(
        _ name: String,
        isRequired: Bool = false,
        _ rule: @autoclosure () -> String,
        _ convert: (JSONValue) -> Value?
    ) -> Value? {
        knownNames.append(name)
        var found: JSONValue?
        for member in object.members where member.name == name {
            // Other programs could use the other value.
            guard case .none = found else {
                reject(name, "appears more than once")
                return nil
            }
            found = member.value
        }
        guard let found, isRequired || (found != .null && found != .string("")) else {
            if isRequired { reject(name, "is missing") }
            return nil
        }
        if let value = convert(found) { return value }
        reject(name, rule())
        return nil
    }

    /// Reads an integer.
    public mutating func integer(_ name: String, isRequired: Bool = false, in range: ClosedRange<Int64>) -> Int64? {
        value(name, isRequired: isRequired, "must be an integer from \(range.lowerBound) to \(range.upperBound)") {
            $0.integer.flatMap { range.contains($0) ? $0 : nil }
        }
    }

    package mutating func boolean(_ name: String) -> Bool? {
        value(name, "must be true or false") { if case .bool(let value) = $0 { value } else { nil } }
    }

    /// Reads an optional string that follows a rule.
    public mutating func text(
        _ name: String,
        _ rule: @autoclosure () -> String,
        _ isValid: (String) -> Bool
    ) -> String? {
        value(name, rule()) { $0.string.flatMap { isValid($0) ? $0 : nil } }
    }

    /// Reads free text, which may contain line breaks.
    package mutating func text(_ name: String, limit: Int) -> String? {
        text(name, "must be text of at most \(limit) characters, without NUL") { text in
            text.unicodeScalars.count <= limit && !text.utf8.contains(0)
        }
    }

    /// Reads one line of text, without its outer spaces, or an integer.
    public mutating func identifier(_ name: String, isRequired: Bool = false, limit: Int) -> String? {
        value(name, isRequired: isRequired, "must be one line of 1 to \(limit) characters, or an integer") { value in
            let text = value.string?.withoutOuterSpaces ?? value.integer.map { String($0) }
            return text.flatMap { $0.isOneLine(limit: limit) ? $0 : nil }
        }
    }

    /// Reads a required array of objects. Errors name the element, such as `items[3].price`.
    public mutating func objects<Element>(
        _ name: String,
        count: ClosedRange<Int>,
        _ read: (inout FieldReader) -> Element?
    ) -> [Element] {
        let values = value(
            name,
            isRequired: true,
            "must be an array of \(count.lowerBound) to \(count.upperBound) objects"
        ) {
            $0.array.flatMap { count.contains($0.count) ? $0 : nil }
        }
        var elements: [Element] = []
        for (index, value) in (values ?? []).enumerated() where errors.count < Self.maxErrors {
            guard let object = value.object else {
                reject("\(name)[\(index)]", "must be a JSON object")
                continue
            }
            var reader = FieldReader(object)
            if let element = read(&reader) { elements.append(element) }
            for error in reader.errors { reject("\(name)[\(index)].\(error.name)", error.message) }
        }
        return elements
    }

    package func isEmptyString(_ name: String) -> Bool { object[name] == .string("") }

    /// The names of the members that were not read, each once.
    private var unknownNames: [String] {
        var seen: Set<String> = []
        return object.members.map(\.name).filter { !knownNames.contains($0) && seen.insert($0).inserted }
    }

    /// Adds an error for each member that was not read.
    ///
    /// - Parameter synonyms: Suggestions for names that are common elsewhere but not spelled similarly.
    public mutating func rejectUnknownMembers(synonyms: [String: String] = [:]) {
        for name in unknownNames.prefix(Self.maxErrors) {
            let name = name.singleLine(limit: 100)
            let suggestion = synonyms[name] ?? nearestName(to: name, among: knownNames)
            reject(name, "is not a known member\(suggestion.map { "; did you mean \($0)?" } ?? "")")
        }
    }

    /// Adds an error. The message follows the name, as in `must be positive`.
    public mutating func reject(_ name: String, _ message: String) {
        if errors.count < Self.maxErrors { errors.append(HTTPProblem.InvalidField(name, message)) }
    }

    /// Whether a member was invalid so far.
    public var hasErrors: Bool { !errors.isEmpty }

    /// Throws 422 if there are errors.
    public func finish() throws(HTTPProblem) {
        if !errors.isEmpty { throw .invalid(errors) }
    }

    /// Returns the request's header `Idempotency-Key`. Throws 422 if it is missing or invalid, or if there are errors.
    public func finish(requiringIdempotencyKeyOf request: Request) throws(HTTPProblem) -> String {
        var errors = errors
        guard let key = request.idempotencyKey(isRequired: true, errors: &errors), errors.isEmpty else {
            throw .invalid(errors)
        }
        return key.text
    }
}

extension String {
    package var withoutOuterSpaces: String {
        var scalars = unicodeScalars.drop { $0 == " " }
        while scalars.last == " " { scalars = scalars.dropLast() }
        return String(scalars)
    }
}

extension FieldReader {
    /// Reads an optional array of ids.
    package mutating func identifiers(_ name: String, limit: Int) -> [String] {
        let ids: [String]? = value(name, "must be an array of at most \(limit) strings without NUL") { value in
            guard let elements = value.array, elements.count <= limit else { return nil }
            let ids = elements.compactMap(\.string).filter { !$0.utf8.contains(0) }
            return ids.count == elements.count ? ids : nil
        }
        return ids ?? []
    }
}
