import Operations
import ServiceKit

struct GroupSummary {
    let id: String
    let count: Int
    let cause: String
    let type: String
    let reason: String
    let from: String
    let to: String
    /// The most frequent values of the placeholders.
    let values: String
    let hasValues: Bool

    init(_ group: FailureGroup) {
        id = group.id
        count = group.letters.count
        cause = group.title
        type = group.type
        reason = Self.explanation(of: group.reason)
        from = (group.letters.first?.lastFailedAt ?? "").readableTime
        to = (group.letters.last?.lastFailedAt ?? "").readableTime
        let frequent = group.values.prefix(3).map { $0.count == 1 ? $0.text : "\($0.text) × \($0.count)" }
        let rest = group.values.count > 3 ? ["…"] : []
        // The exact error contains the values already.
        values = cause == group.cause ? (frequent + rest).joined(separator: ", ") : ""
        hasValues = !values.isEmpty
    }

    private static func explanation(of reason: String) -> String {
        switch DeadLetterReason(rawValue: reason) {
        case .permanent: "cannot succeed"
        case .exhausted: "failed on every attempt"
        case .undecodable: "could not be decoded"
        case .deliveryLimit: "crashed its worker"
        case nil: reason
        }
    }
}
