import OrderEvents
import ServiceKit

/// One step of the search for a person's data in the orders, the delayed events, the event log and the outcomes.
///
/// It reads whole tables, because an index on addresses would slow down every order, and would miss mentions. `LIKE`
/// selects candidates, and ``Erasure`` decides.
struct ErasureSearch: Sendable {
    enum Table: String, CaseIterable, Sendable {
        case orders
        /// Before the log, to which an event can move during the search.
        case delayedEvents = "event_timers"
        case events, journey
        case jobs = "job_outcomes"
    }

    /// The search continues after this key.
    struct Position: Sendable, CustomStringConvertible {
        var table: Table = .orders
        var key: String = ""

        var description: String { "\(table.rawValue):\(key)" }
    }

    private static let rowsPerStep: Int = 10_000

    /// The person's orders.
    private(set) var orders: [String] = []
    /// The subjects of other orders, events and journeys that the erasure changes, and the event ids of other jobs.
    private(set) var mentions: [String] = []
    /// The ids of the events and timers of the person's orders, as far as they are still known.
    private(set) var orderEvents: [String] = []
    /// The ids of the person's other events and jobs. They can include some of ``orderEvents``.
    private(set) var jobs: [String] = []
    /// The email addresses in the person's orders.
    private(set) var emails: Set<String> = []
    /// The customer ids of these orders, except those that other people share, such as the id of all guests.
    private(set) var customerIDs: Set<String> = []
    /// The number of the person's orders that are paid, but not shipped or erased yet.
    private(set) var unshipped: Int = 0
    /// The same for the orders that are unpaid or refunded.
    private(set) var unpaid: Int = 0
    private(set) var next: Position?

    init(_ erasure: Erasure, after position: Position, in tx: Transaction) throws {
        var position = position
        if position.table == .delayedEvents, try !Self.mayHaveDelayedEvents(in: tx) {
            position = Position(table: .events)
        }
        let table = position.table
        let key = table == .journey ? "order_id" : table == .jobs ? "event_id" : "id"
        let end = try tx.queryOne(
            sql: """
                SELECT \(unescaped: key) FROM \(unescaped: table.rawValue) WHERE \(unescaped: key) > \(position.key)
                ORDER BY 1 LIMIT 1 OFFSET \(unescaped: String(Self.rowsPerStep))
                """,
            as: String.self
        )
        // Orders and events can be large. A limit on journeys could end between the entries of one order.
        let limit = [.journey, .jobs].contains(table) ? Int.max : 32
        let rows = try Self.candidates(erasure, in: position, key: key, through: end, limit: limit, tx)
        for row in rows { try add(row, of: table, erasure, in: tx) }
        if table == .orders, position.key.isEmpty {
            for pending in try PendingErasure.all(of: erasure, in: tx) {
                addOrder(pending.orderID, customerID: pending.customerID, email: pending.email)
            }
        }
        if table == .jobs, position.key.isEmpty {
            let pending = try PendingJob.all(of: erasure, in: tx)
            mentions += pending
            jobs += pending
        }
        orderEvents = try orders.flatMap { try Self.eventIDs(ofOrder: $0, in: tx) }
        customerIDs = try customerIDs.filter { try erasure.ownsAllOrders(of: $0, in: tx) }
        let last = try rows.count == limit ? rows[limit - 1].text(key) : end
        next =
            last.map { Position(table: table, key: $0) }
            ?? Table.allCases.drop { $0 != table }.dropFirst().first.map { Position(table: $0) }
    }

    /// Timers are only in the journey. After `event.retention`, only the id of `order.created` is left.
    private static func eventIDs(ofOrder id: String, in tx: Transaction) throws -> [String] {
        let select: SQLStatement = """
            SELECT event_id FROM orders WHERE id = \(id)
            UNION SELECT id FROM events WHERE subject = \(id)
            UNION SELECT event_id FROM journey WHERE order_id = \(id)
            """
        return try tx.query(sql: select, as: String.self)
    }

    /// A login without the privileges has stored none, but another one may have, and the search must then fail.
    private static func mayHaveDelayedEvents(in tx: Transaction) throws -> Bool {
        let unlogged: SQLStatement =
            "SELECT 1 FROM event_keys WHERE NOT EXISTS (SELECT 1 FROM events WHERE id = event_id) LIMIT 1"
        return try DelayedEvents.isPermitted(in: tx) || tx.queryOne(sql: unlogged) != nil
    }

    /// The events with a subject that may contain data of the person.
    static func events(
        withSubject subject: String,
        of table: Table,
        _ erasure: Erasure,
        in tx: Transaction
    ) throws -> [Row] {
        try candidates(
            erasure,
            in: Position(table: table),
            subject: subject,
            key: "id",
            through: nil,
            limit: .max,
            tx
        )
    }

    private static func candidates(
        _ erasure: Erasure,
        in position: Position,
        subject: String? = nil,
        key: String,
        through end: String?,
        limit: Int,
        _ tx: Transaction
    ) throws -> [Row] {
        let (select, columns): (SQLStatement, [SQLStatement]) =
            switch position.table {
            case .orders:
                (
                    StoredOrder.select,
                    (StoredOrder.textColumns.map(\.name) + Parcel.names + ["status_reason"]).map { "\(unescaped: $0)" }
                )
            case .events, .delayedEvents:
                ("SELECT id, subject, body FROM \(unescaped: position.table.rawValue)", ["subject", "body"])
            case .journey: ("SELECT order_id, detail FROM journey", ["detail"])
            case .jobs: ("SELECT event_id, subject, detail FROM job_outcomes", ["subject", "detail"])
            }
        var matches: [SQLStatement] = []
        if let pattern = erasure.emailPattern { matches += columns.map { "LOWER(\(sql: $0)) LIKE \(pattern)" } }
        if let id = erasure.customerID, position.table == .orders { matches.append("customer_id = \(id)") }
        if let id = erasure.customerID, position.table == .jobs { matches.append("subject = \(id)") }
        if position.table == .jobs { matches += columns.flatMap { erasure.conditionsForOtherAddresses(in: $0, tx) } }
        if [.events, .delayedEvents].contains(position.table) {
            if let condition = erasure.customerCondition { matches.append(condition) }
            let members: [SQLStatement] = Erasure.orderMembers.map { namesOrder(of: erasure, in: $0, tx) }
            matches.append("(body LIKE '%\"order%' AND (\(sql: members.joined(separator: " OR "))))")
        }
        guard !matches.isEmpty else { return [] }
        var range: [SQLStatement] = ["\(unescaped: key) > \(position.key)"]
        if let end { range.append("\(unescaped: key) <= \(end)") }
        if let subject { range.append("subject = \(subject)") }
        return try tx.query(
            sql: """
                \(sql: select) WHERE \(sql: range.joined(separator: " AND ")) AND (\(sql: matches.joined(separator: " OR ")))
                ORDER BY \(unescaped: key) LIMIT \(unescaped: String(limit))
                """
        )
    }

    /// Selects the events that name an order of the person in a member of their body, instead of in their subject.
    private static func namesOrder(of erasure: Erasure, in member: String, _ tx: Transaction) -> SQLStatement {
        let prefix: String = "\"\(member)\":\""
        let start: String = "\(tx.isPostgreSQL ? "strpos" : "instr")(body, '\(prefix)')"
        return """
            (\(unescaped: start) > 0 AND EXISTS (SELECT 1 FROM orders
                WHERE orders.id = substr(body, \(unescaped: "\(start) + \(prefix.count)"), 36) AND orders.id <> subject
                    AND (customer_id = \(erasure.customerID) OR LOWER(email) LIKE \(erasure.emailPattern)
                        OR LOWER(customer_id) LIKE \(erasure.emailPattern))))
            """
    }

    private mutating func addOrder(_ id: String, customerID: String?, email: String?) {
        orders.append(id)
        if let email { emails.insert(email) }
        if let customerID, customerID != Erasure.placeholder { customerIDs.insert(customerID) }
    }

    private mutating func add(_ row: Row, of table: Table, _ erasure: Erasure, in tx: Transaction) throws {
        switch table {
        case .orders: try add(StoredOrder(row: row), erasure)
        case .events, .delayedEvents:
            let (subject, body) = (try row.text("subject"), try row.json("body") ?? .null)
            let isOwn: Bool = try erasure.owns(body) || erasure.ownsOrder(namedIn: body, in: tx)
            if isOwn || erasure.redacted(subject) != subject { jobs.append(try row.text("id")) }
            if erasure.applied(to: body, isOwn: isOwn) != body || erasure.redacted(subject) != subject {
                mentions.append(subject)
            } else if isOwn, case let id = try row.text("id"), try erasure.changesResults(ofOwnJob: id, in: tx) {
                mentions.append(id)
            }
        case .journey:
            let detail = try row.text("detail")
            if erasure.redacted(detail) != detail { mentions.append(try row.text("order_id")) }
        case .jobs:
            let (subject, detail): (String, String) = (try row.text("subject"), try row.textIfPresent("detail") ?? "")
            if subject == erasure.customerID || [subject, detail].contains(where: { erasure.redacted($0) != $0 }) {
                mentions.append(try row.text("event_id"))
                jobs.append(try row.text("event_id"))
            }
        }
    }

    private mutating func add(_ stored: StoredOrder, _ erasure: Erasure) throws {
        let order = stored.order
        if erasure.owns(customerID: order.customerID, email: order.email) {
            addOrder(order.id, customerID: order.customerID, email: order.email)
            guard [.accepted, .reserved].contains(stored.status), !order.isErased else { return }
            if [.unpaid, .refunded].contains(stored.payment.status) { unpaid += 1 } else { unshipped += 1 }
        } else if try erasure.applied(to: order) != order
            || erasure.applied(to: stored.parcel, isOwn: false) != stored.parcel
            || stored.statusReason.map({ erasure.redacted($0) }) != stored.statusReason
        {
            mentions.append(order.id)
        }
    }
}

extension ErasureSearch.Position {
    init?(_ text: String) {
        let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, let table = ErasureSearch.Table(rawValue: String(parts[0])), !text.utf8.contains(0)
        else { return nil }
        self.init(table: table, key: String(parts[1]))
    }
}
