import OrderEvents
import RabbitMQ
import ServiceKit

/// `1 order`, `2 orders`
package func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }

/// A sentence such as ` Did you mean inventory?` for a misspelled service, or for the name of its worker; otherwise empty.
package func serviceSuggestion(for name: String, among services: [String]) -> String {
    nearestName(to: name.replacing(/-worker(-[0-9]+)?$/, with: ""), among: services).map { " Did you mean \($0)?" }
        ?? ""
}

extension String {
    /// The first characters, followed by `…` if there are more.
    package func shortened(to length: Int) -> String { dropFirst(length).isEmpty ? self : "\(prefix(length))…" }

    /// At most 63 characters, because a service's schema in PostgreSQL has the same name.
    package var isServiceName: Bool { wholeMatch(of: /[a-z][a-z0-9-]{0,62}/) != nil }

    /// The text of a path segment; unchanged if it contains an invalid escape.
    package var percentDecoded: String {
        URLLogin.percentDecoded(self[...]).map { String(decoding: $0, as: UTF8.self) } ?? self
    }
}

extension String {
    /// The elements of a setting that are separated by commas or spaces.
    var listElements: [String] { split { $0 == "," || $0 == " " }.map(String.init) }
}

extension Duration {
    /// Rounded for display: `13 ms`, `2.4 s`, `3 min`, `5 h`, `4 days`.
    package var shortText: String {
        let seconds = self / .seconds(1)
        return switch seconds {
        case ..<1: "\(Int((seconds * 1_000).rounded())) ms"
        case ..<10: "\((seconds * 10).rounded() / 10) s"
        case ..<120: "\(Int(seconds.rounded())) s"
        case ..<7_200: "\(Int((seconds / 60).rounded())) min"
        case ..<259_200: "\(Int((seconds / 3_600).rounded())) h"
        default: "\(Int((seconds / 86_400).rounded())) days"
        }
    }
}
