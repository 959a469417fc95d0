import ProductCatalog
import ServiceKit

/// Dead letters of one service that have the same cause.
package struct FailureGroup: Sendable {
    /// The cause of orders with one or more SKUs that inventory does not have.
    package static let unknownProduct: String = "unknown product …"

    /// Part of the URL. The same cause always has the same id.
    package let id: String
    package let reason: String
    package let type: String
    /// The error, with `…` in place of ids, numbers, quoted words, addresses and times.
    package let cause: String
    /// Sorted by the time of the last failure.
    package let letters: [DeadLetter]
    /// The values that `…` stands for, with their counts, most frequent first.
    package let values: [(text: String, count: Int)]

    /// The error, with `…` only in place of the words that differ between the messages.
    package let title: String

    /// Groups messages by reason, type and error, largest group first.
    package static func groups(_ letters: [DeadLetter]) -> [FailureGroup] {
        struct Key: Hashable {
            var reason: String
            var type: String
            var cause: String
        }
        var groups: [Key: (letters: [DeadLetter], values: [String: Int])] = [:]
        // Messages with the same error are frequent, and replacing its values is slow.
        var known: [String: (cause: String, values: [String])] = [:]
        for letter in letters {
            let error = letter.error ?? "no error was recorded"
            let (cause, values) = known[error] ?? generalized(error)
            known[error] = (cause, values)
            let key = Key(reason: letter.reason, type: letter.type ?? "unknown type", cause: cause)
            groups[key, default: ([], [:])].letters.append(letter)
            for value in values { groups[key]?.values[value, default: 0] += 1 }
        }
        return
            groups.map { key, group in
                FailureGroup(
                    id: String(Hex.text(Digest.sha256(Array("\(key)".utf8))).prefix(12)),
                    reason: key.reason,
                    type: key.type,
                    cause: key.cause,
                    letters: group.letters.sorted(by: DeadLetter.isOlder),
                    values: group.values.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
                        .map { (text: $0.key, count: $0.value) },
                    title: title(of: Set(group.letters.compactMap(\.error)), cause: key.cause)
                )
            }
            .sorted { ($1.letters.count, $0.id) < ($0.letters.count, $1.id) }
    }

    /// Replaces the parts of an error that differ between messages with the same cause: quoted text, and words that
    /// contain a digit or an @, such as an id, an address or a time.
    static func generalized(_ error: String) -> (cause: String, values: [String]) {
        // A SKU need not contain a digit.
        if let message = InventoryMessage(error), message.kind == .unknownProduct {
            return (unknownProduct, message.skus)
        }
        let words: [Word] = words(in: error)
        return (words.map { $0.value == nil ? $0.text : "…" }.joined(), words.compactMap(\.value))
    }

    /// What errors with the same cause have in common.
    static func title(of errors: Set<String>, cause: String) -> String {
        guard errors.count > 1 else { return errors.first ?? cause }
        guard cause != unknownProduct else { return cause }
        let all: [[String]] = errors.map { words(in: $0).map(\.text) }
        guard all.allSatisfy({ $0.count == all[0].count }) else { return cause }
        return all[0].enumerated().map { index, word in all.allSatisfy { $0[index] == word } ? word : "…" }.joined()
    }

    /// A word, a space or a quoted text.
    private struct Word {
        let text: String
        /// Nil unless it can differ between errors with the same cause.
        var value: String?
    }

    private static func words(in error: String) -> [Word] {
        let parts = error.split(separator: "\"", omittingEmptySubsequences: false)
        return parts.enumerated()
            .flatMap { index, part -> [Word] in
                if !index.isMultiple(of: 2), index < parts.count - 1 {
                    return [Word(text: "\"\(part)\"", value: String(part))]
                }
                let words: [[Word]] = part.split(separator: " ", omittingEmptySubsequences: false)
                    .map { word in
                        let isValue = word.utf8.contains { (0x30...0x39).contains($0) || $0 == UInt8(ascii: "@") }
                        return [Word(text: String(word), value: isValue ? String(word) : nil)]
                    }
                return Array(words.joined(separator: [Word(text: " ")]))
            }
    }
}
