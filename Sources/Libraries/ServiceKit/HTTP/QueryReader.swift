public import Hummingbird
import HummingbirdCore
public import OrderEvents

/// Reads the query parameters of a request and collects all errors, so that one response reports them together.
public struct QueryReader {
    private let parameters: FlatDictionary<Substring, Substring>
    private var knownNames: [String] = []
    private var errors: [HTTPProblem.InvalidField] = []

    /// Begins to read the query of a request.
    ///
    /// With `plusIsSpace`, `+` is a space, as most HTTP libraries write it. Times need the plus sign.
    public init(_ request: Request, plusIsSpace: Bool = false) {
        parameters = (plusIsSpace ? URI(request.uri.string.replacing("+", with: "%20")) : request.uri).queryParameters
    }

    /// Reads text; nil if it is missing or empty.
    public mutating func text(_ name: String) -> String? {
        value(name, "must not contain NUL") { $0.utf8.contains(0) ? nil : $0 }
    }

    /// Reads the first value that is not empty: HTML forms and URL templates send `after=` for no value.
    ///
    /// - Parameters:
    ///   - name: The query parameter.
    ///   - rule: What the value must be, for the client.
    ///   - parse: Returns nil if the value is invalid.
    public mutating func value<Value>(
        _ name: String,
        _ rule: String,
        parse: (String) -> Value?
    ) -> Value? {
        knownNames.append(name)
        guard let text = parameters[values: name[...]].first(where: { !$0.isEmpty }) else { return nil }
        if let value = parse(String(text)) { return value }
        errors.append(HTTPProblem.InvalidField(name, rule))
        return nil
    }

    /// Reads an integer.
    public mutating func integer(
        _ name: String,
        in range: ClosedRange<Int>,
        default defaultValue: Int
    ) -> Int {
        value(name, "must be an integer from \(range.lowerBound) to \(range.upperBound)") { text in
            // `Int` accepts a plus sign, which represents a space in a query.
            text.first == "+" ? nil : Int(text).flatMap { range.contains($0) ? $0 : nil }
        } ?? defaultValue
    }

    /// Reads a time in RFC 3339 format, the start of a local date, or a duration before now such as `1h`.
    public mutating func time(_ name: String) -> Timestamp? {
        time(name, isEnd: false)
    }

    /// Reads a time, a local date, or a duration before now.
    ///
    /// With `isEnd`, a date means the end of that day.
    public mutating func time(_ name: String, isEnd: Bool) -> Timestamp? {
        // A space can only be the plus sign of an offset.
        value(name, Timestamp.argumentRule) { Timestamp($0.replacing(" ", with: "+"), before: .now, isEnd: isEnd) }
    }

    /// Adds an error for each parameter that was not read and resembles one that was, and returns the first other ones.
    ///
    /// - Parameter synonyms: Suggestions for names that are common elsewhere but not spelled similarly.
    public mutating func rejectMisspelledParameters(synonyms: [String: String] = [:]) -> [String] {
        var (seen, ignored): (Set<String>, [String]) = (Set(knownNames), [])
        for (key, _) in parameters where seen.count < 100 {
            let name = String(key).singleLine(limit: 100)
            guard !name.isEmpty, seen.insert(name).inserted else { continue }
            if let known = synonyms[name] ?? nearestName(to: name, among: knownNames) {
                errors.append(HTTPProblem.InvalidField(name, "is not a known parameter; did you mean \(known)?"))
            } else {
                ignored.append(name)
            }
        }
        return ignored
    }

    /// Like ``finish()``, but also refuses a filter that is unknown or empty, because the list would then have all elements.
    package mutating func finishList(synonyms: [String: String] = [:]) throws(HTTPProblem) {
        let known: String = knownNames.joined(separator: ", ")
        for name in rejectMisspelledParameters(synonyms: synonyms) {
            errors.append(HTTPProblem.InvalidField(name, "is not a known parameter; the parameters are \(known)"))
        }
        for name in knownNames where !["after", "limit"].contains(name) {
            guard parameters[values: name[...]].contains(where: { $0.allSatisfy(\.isWhitespace) }),
                !errors.contains(where: { $0.name == name })
            else { continue }
            errors.append(HTTPProblem.InvalidField(name, "must not be empty; give a value, or leave the parameter out"))
        }
        try finish()
    }

    /// Throws 422 if there are errors.
    public func finish() throws(HTTPProblem) {
        if !errors.isEmpty { throw .invalid(errors) }
    }
}

extension JSONWriter {
    /// The `after` of the next page, or null on the last one.
    package mutating func member(next: String?) {
        if let next { member("next", next) } else { member("next", json: Array("null".utf8)) }
    }
}
