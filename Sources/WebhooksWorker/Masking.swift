import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit

/// Removes secrets and email addresses from a handler's text, before it reaches logs and journeys.
enum Masking {
    /// Further ways to write an `@`.
    private static let escapedAtSigns: [String] = ["&#x40", "&commat", "%2540"]

    /// The beginning of a handler's text, without email addresses and the secrets of the request and the settings.
    static func masked(_ text: String, hiding requestSecrets: [String], _ settings: EndpointSettings) -> String {
        var text = String(text.unicodeScalars.prefix(2_000))
        let own: [String] = secrets(in: settings)
        // The longest first, because a short secret can be a part of another one.
        for secret in (own + requestSecrets).sorted(by: { $0.count > $1.count }) where !secret.isEmpty {
            text = masking(secret, in: text)
        }
        return text.quotation(hidingWordsWith: own.flatMap(fragments) + escapedAtSigns)
    }

    /// A very short value, such as the `2` of `X-Version=2`, also occurs inside other words and numbers, which stay.
    private static func masking(_ secret: String, in text: String) -> String {
        guard secret.count < 4 else { return text.replacing(secret, with: "…") }
        func isPartOfWord(_ character: Character?) -> Bool {
            character?.isLetter == true || character?.isNumber == true
        }
        var masked = ""
        var rest: Substring = text[...]
        for range in text.ranges(of: secret)
        where !isPartOfWord(text[..<range.lowerBound].last) && !isPartOfWord(text[range.upperBound...].first) {
            masked += rest[..<range.lowerBound] + "…"
            rest = text[range.upperBound...]
        }
        return masked + rest
    }

    /// The parts by which a secret is recognized if it is escaped or cut off. They are not ordinary words.
    private static func fragments(of secret: String) -> [String] {
        secret.split { !$0.isASCII || !($0.isLetter || $0.isNumber) }
            .filter {
                $0.count >= 12 || $0.count >= 4 && $0.contains(where: \.isNumber) && $0.contains(where: \.isLetter)
            }
            .map { String($0.prefix(12)) }
    }

    private static func secrets(in settings: EndpointSettings) -> [String] {
        // A handler may name only the token of `Bearer <token>`.
        var secrets: [String] = settings.headers.values.flatMap { [$0, String($0.split(separator: " ").last ?? "")] }
        if let login = settings.login {
            secrets += [login.user, login.password ?? "", "\(login.user):\(login.password ?? "")"]
        }
        let bytes: [[UInt8]] = settings.keys + secrets.map { Array($0.utf8) }
        return secrets + secrets.map(\.percentEncoded) + bytes.map { Data($0).base64EncodedString() }
    }
}
