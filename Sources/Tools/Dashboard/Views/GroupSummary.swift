import Operations
import ServiceKit

struct GroupSummary {
    struct OrderLink {
        let id: String
        /// The reference, or the shortened id.
        let label: String
    }

    /// The number of messages whose orders the summary names.
    static let named: Int = 3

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
    let orders: [OrderLink]
    /// Those of the first messages without an order.
    let subjects: [String]
    let hasMoreOrders: Bool

    /// - Parameter references: By the id of the order.
    init(_ group: FailureGroup, references: [String: String]) {
        orders = group.letters.prefix(Self.named).compactMap(\.orderID)
            .map { OrderLink(id: $0, label: references[$0] ?? $0.shortID) }
        subjects = group.letters.prefix(Self.named).filter { $0.orderID == nil }.compactMap(\.maskedSubject)
        hasMoreOrders = !(orders.isEmpty && subjects.isEmpty) && group.letters.count > Self.named
        id = group.id
        count = group.letters.count
        cause = group.title
        type = group.type
        reason = Self.explanation(of: group.reason)
        from = (group.letters.first?.lastFailedAt ?? "").readableTime
        to = (group.letters.last?.lastFailedAt ?? "").readableTime
        // The title contains the values that all messages share.
        let hidden = group.values.filter { group.title == group.cause || $0.count < group.letters.count }
        let frequent = hidden.prefix(3).map { $0.count == 1 ? $0.text : "\($0.text) × \($0.count)" }
        values = (frequent + (hidden.count > 3 ? ["…"] : [])).joined(separator: ", ")
        hasValues = !values.isEmpty
    }

    private static func explanation(of reason: String) -> String {
        switch DeadLetterReason(rawValue: reason) {
        case .permanent: "cannot succeed"
        case .exhausted: "failed on every attempt"
        case .undecodable: "could not be decoded"
        case .deliveryLimit: "crashed its worker or was requeued too often"
        case nil: reason
        }
    }
}
