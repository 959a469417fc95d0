import Curl
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the handler's own explanation in a response, for the setting `endpoint.errors`.
enum ErrorResponse {
    /// A secret of this length is also recognized by its beginning, because the handler or a limit may have cut it off.
    private static let recognizedLength: Int = 12

    /// One line without secrets and email addresses; empty if the response has no explanation.
    static func quotation(
        of response: HTTPClient.Response,
        to request: HTTPClient.Request,
        _ settings: EndpointSettings
    ) -> String {
        let contentType: String = response.header("Content-Type")?.lowercased() ?? ""
        var text = String(explanation(in: response.body, contentType: contentType).unicodeScalars.prefix(2_000))
        let own: [String] = secrets(in: settings)
        // The longest first, because a short secret can be a part of another one.
        for secret in (own + request.secrets).sorted(by: { $0.count > $1.count }) where !secret.isEmpty {
            text = text.replacing(secret, with: "…")
            // The quotation leaves out each word with an `@`.
            if secret.count > recognizedLength, own.contains(secret) {
                text = text.replacing(secret.prefix(recognizedLength), with: "@")
            }
        }
        return text.quotation
    }

    /// Frameworks label plain text as HTML by default, so the content decides.
    static func explanation(in body: [UInt8], contentType: String) -> String {
        let text: Substring = String(decoding: body, as: UTF8.self).drop { $0.isWhitespace || $0 == "\u{FEFF}" }
        if let json = try? JSONValue(Array(text.utf8)) { return explanation(in: json) }
        let start: Substring = text.prefix(2_000)
        let isCutJSON: Bool = start.contains(/^(\{\s*"|\[\s*["{\[])/)
        let isMarkup: Bool = start.contains(/(?i)^<(!|\?xml|html|head|body)|<\/\w+>/)
        let isBinary: Bool = start.contains("\0") || start.contains("\u{FFFD}") && !contentType.hasPrefix("text/")
        return isCutJSON || isMarkup || isBinary ? "" : String(text)
    }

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

    private static func secrets(in settings: EndpointSettings) -> [String] {
        // A handler may name only the token of `Bearer <token>`.
        var secrets: [String] = settings.headers.values.flatMap { [$0, String($0.split(separator: " ").last ?? "")] }
        var encoded: [[UInt8]] = settings.keys
        if let login = settings.login {
            secrets += [login.user, login.password ?? ""]
            encoded.append(Array("\(login.user):\(login.password ?? "")".utf8))
        }
        return secrets + encoded.map { Data($0).base64EncodedString() }
    }
}
