import Curl
import OrderEvents
import ServiceKit

/// Finds the handler's own explanation in a response, for the setting `endpoint.errors`.
enum ErrorResponse {
    /// One line without secrets and email addresses; empty if the response has no explanation.
    static func quotation(
        of response: HTTPClient.Response,
        to request: HTTPClient.Request,
        _ settings: EndpointSettings
    ) -> String {
        let contentType: String = response.header("Content-Type")?.lowercased() ?? ""
        var text = explanation(in: response.body, contentType: contentType)
        if settings.mode == .jobs, let json = try? JSONValue(response.body) {
            text = [text, frameworkErrors(in: json, status: response.status).joined(separator: "; ")]
                .filter { !$0.isEmpty }
                .joined(separator: ": ")
        }
        return Masking.masked(text, hiding: request.secrets, settings)
    }

    /// Frameworks label plain text as HTML by default, so the content decides.
    static func explanation(in body: [UInt8], contentType: String) -> String {
        let text: Substring = String(decoding: body, as: UTF8.self).drop { $0.isWhitespace || $0 == "\u{FEFF}" }
        if let json = try? JSONValue(Array(text.utf8)) { return explanation(in: json) }
        let start: Substring = text.prefix(2_000)
        let isCutJSON: Bool = start.contains(contentType.contains("json") ? /^[{\[]/ : /^(?:\{\s*"|\[\s*["{\[])/)
        let isBinary: Bool = start.contains("\0") || start.contains("\u{FFFD}") && !contentType.hasPrefix("text/")
        guard !isCutJSON, !isMarkup(String(start)), !isBinary else { return "" }
        // In Python, the exception follows the stack.
        guard text.hasPrefix("Traceback (most recent call last)") else { return String(text) }
        let lines: [Substring] = text.split(whereSeparator: \.isNewline)
        let lastFrame: Int = lines.lastIndex { $0.hasPrefix("  File ") } ?? 0
        return lines[lastFrame...].drop { $0.hasPrefix(" ") }.joined(separator: " ")
    }

    static func isMarkup(_ text: String) -> Bool { text.contains(/(?i)^<(!|\?xml|html|body|\w+>)|<\/\w+>/) }

    /// Only strings: the groups of dead letters ignore words in double quotes, and FastAPI's lists repeat the input.
    /// Some frameworks put the name of the status into `error`, and the cause into `message`.
    private static func explanation(in json: JSONValue) -> String {
        guard let object = json.object else { return "" }
        let members: [JSONValue?] = [
            object["detail"], object["error"], object["message"], object["error"]?.object?["message"],
        ]
        var texts: [String] = []
        for case let text? in members.map({ $0?.string }) where !text.isEmpty && !texts.contains(text) {
            texts.append(text)
        }
        return texts.joined(separator: ": ")
    }

    /// The errors that a framework reports itself, mostly about invalid input.
    private static func frameworkErrors(in json: JSONValue, status: Int) -> [String] {
        guard let object = json.object else { return (json.array ?? []).compactMap(listedError) }
        if let message = object["Message"]?.string { return [message] }
        let listNames: [String] = ["detail", "error", "errors", "message"]
        let listed: [String] = listNames.flatMap { object[$0]?.array ?? [] }.compactMap(listedError)
        guard status < 500, explanation(in: json).isEmpty else { return listed }
        let others = JSONObject(members: object.members.filter { !listNames.contains($0.name) })
        let fields: [String] = Set(invalidFields(in: object["errors"]?.object ?? others)).sorted()
        return listed + (fields.isEmpty ? [] : ["invalid fields: " + fields.joined(separator: ", ")])
    }

    /// Only the paths, because Django's texts about a field can repeat its value.
    private static func invalidFields(in object: JSONObject) -> [String] {
        object.members.flatMap { name, value -> [String] in
            if value.array?.first?.string != nil { return [name] }
            return (value.array ?? [value]).compactMap(\.object).flatMap(invalidFields).map { "\(name).\($0)" }
        }
    }

    /// A string, or FastAPI's `loc` and `msg`. Its other members repeat the input.
    private static func listedError(_ json: JSONValue) -> String? {
        guard let message = json.object?["msg"]?.string else { return json.string }
        let path: [String] = (json.object?["loc"]?.array ?? []).compactMap { $0.string ?? $0.integer?.description }
        return path.isEmpty ? message : "\(path.joined(separator: ".")): \(message)"
    }
}
