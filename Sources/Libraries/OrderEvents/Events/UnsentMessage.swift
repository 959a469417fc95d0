/// The beginning of a result of notification for which it has sent nothing. Receipts and journeys have only the text, so
/// it must not change.
package enum UnsentMessage: String, CaseIterable, Sendable {
    /// The event has caused no message.
    case skipped = "No message"
    /// The event was replayed, and has caused no second message.
    case notRepeated = "Not sent again"

    /// Nil for any other result.
    package init?(result: String?) {
        guard let match = Self.allCases.first(where: { result?.hasPrefix($0.rawValue) == true }) else { return nil }
        self = match
    }

    package func result(because reason: String) -> String { "\(rawValue): \(reason)" }
}
