import OrderEvents
import ServiceKit

/// What the database has about the events and orders of a batch of claims. It is read in one round trip.
struct ClaimRecords {
    /// The rejection or cancellation that has closed an order.
    typealias Closing = (eventID: String, mayHaveSent: Bool)

    private enum Query {
        case receipts, claims, closings, claimsOfOrders, finished, skips
    }

    let receipts: EventReceipts
    /// Milliseconds since 1970, by the id of the claim.
    let expiries: [ExactText: Int64]
    /// The last expiry among the claims of an order, by its id.
    let latestExpiries: [ExactText: Int64]
    /// By the id of `order.created`; see `ConfirmationChoice`.
    let skippedTriggers: [ExactText: String]
    private let closings: [ExactText: Closing]
    private let finished: [ExactText: Bool]

    init(for requests: [NotificationClaims.Request], in tx: Transaction) throws {
        let queries: [(name: Query, sql: SQLStatement)] = Self.queries(for: requests)
        let results: [[Row]] = try tx.query(together: queries.map(\.sql))
        let byName: [Query: [Row]] = Dictionary(uniqueKeysWithValues: zip(queries.map(\.name), results))
        func rows(_ query: Query) -> [Row] { byName[query] ?? [] }
        receipts = try EventReceipts(rows(.receipts))
        expiries = try rows(.claims).keyed(by: "event_id") { try $0.integer("expires_at") }
        latestExpiries = try rows(.claimsOfOrders).keyed(by: "order_id") { try $0.integer("expires_at") }
        skippedTriggers = try rows(.skips).keyed(by: "event_id") { try $0.text("skipped") }
        closings = try rows(.closings)
            .keyed(by: "order_id") { (try $0.text("event_id"), try $0.integer("may_have_sent") == 1) }
        finished = try rows(.finished).keyed(by: "message") { _ in true }
    }

    func closing(for request: NotificationClaims.Request) -> Closing? {
        if let closing = closings[request.orderID] { return closing }
        // A rejection from before the table notification_closings existed has only a receipt or a claim.
        let rejection: String = request.rejectionID
        return receipts[rejection] != nil || expiries[rejection] != nil ? (rejection, true) : nil
    }

    /// Whether the order has had its message of this kind, or needed none.
    func hasFinished(_ kind: CustomerEvent.Kind, of orderID: String) -> Bool {
        finished[kind.rawValue + orderID] != nil
    }

    private static func queries(for requests: [NotificationClaims.Request]) -> [(Query, SQLStatement)] {
        let reserved: [String] = requests.filter { $0.claimID != $0.eventID }.map(\.claimID)
        let events: [String] = requests.flatMap { [$0.eventID, $0.rejectionID] } + reserved
        let orders: [String] = requests.map(\.orderID)
        let closings: SQLStatement = """
            SELECT order_id, event_id,
                EXISTS (SELECT 1 FROM event_receipts WHERE event_id = closings.event_id)
                    OR EXISTS (SELECT 1 FROM notification_claims WHERE event_id = closings.event_id) AS may_have_sent
            FROM notification_closings AS closings WHERE order_id \(in: orders)
            """
        // The table has only the messages in progress, so it needs no index.
        let claimsOfOrders: SQLStatement = """
            SELECT order_id, MAX(expires_at) AS expires_at FROM notification_claims
            WHERE order_id \(in: orders) GROUP BY order_id
            """
        var queries: [(Query, SQLStatement)] = [
            (.receipts, EventReceipts.select(events)),
            (.claims, "SELECT event_id, expires_at FROM notification_claims WHERE event_id \(in: events)"),
            (.closings, closings),
            (.claimsOfOrders, claimsOfOrders),
            (.finished, "SELECT kind || order_id AS message FROM notification_orders WHERE order_id \(in: orders)"),
        ]
        if !reserved.isEmpty { queries.append((.skips, ConfirmationChoice.select(reserved))) }
        return queries
    }
}
