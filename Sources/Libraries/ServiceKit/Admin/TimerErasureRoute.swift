import Hummingbird
import OrderEvents

/// `POST /erasures/timers`: the step of `orderctl erase` that removes a person's data from the timers of a worker.
struct TimerErasureRoute: Sendable {
    private static let timeout: Duration = .seconds(60)

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/erasures/timers") { request, _ in
            try await request.withJSONBody { body in
                var reader = try FieldReader(requestBody: body)
                let orders = reader.identifiers("orders", limit: 10_000)
                let count = try await erase(reader.finishWithErasure(), orders: Set(orders))
                return Response.json { $0.member("timers", count) }
            }
        }
    }

    /// Changes the timers of these orders, and those that mention the person. Returns their number.
    func erase(_ erasure: Erasure, orders: Set<String>) async throws -> Int {
        var conditions: [SQLStatement] = erasure.customerCondition.map { [$0] } ?? []
        for column in ["subject", "key"] { conditions.append("LOWER(\(unescaped: column)) \(in: Array(orders))") }
        if let pattern = erasure.emailPattern {
            conditions.append("LOWER(subject || ' ' || key || ' ' || body) LIKE \(pattern)")
        }
        let select = conditions.reduce("SELECT id FROM event_timers WHERE false" as SQLStatement) {
            "\(sql: $0) OR \(sql: $1)"
        }
        let ids = try await database.read(timeout: Self.timeout) { try $0.query(sql: select, as: String.self) }
        var count = 0
        // In parts, because handlers wait for each transaction.
        for start in stride(from: 0, to: ids.count, by: 32) {
            let part = Array(ids[start...].prefix(32))
            count += try await database.write(timeout: Self.timeout) { tx in
                try tx.query(sql: "SELECT id, key, subject, body FROM event_timers WHERE id \(in: part)")
                    .count { try erasure.apply(toTimer: $0, orders: orders, in: tx) }
            }
        }
        // PostgreSQL shows samples of each column in `pg_stats`.
        if count > 0, case .postgres = database.location {
            try await database.write(lock: .none, timeout: Self.timeout) { try $0.enqueue(sql: "ANALYZE event_timers") }
        }
        return count
    }
}

extension Erasure {
    /// Returns whether the timer has changed.
    fileprivate func apply(toTimer row: Row, orders: Set<String>, in tx: Transaction) throws -> Bool {
        let (id, key, subject) = (try row.text("id"), try row.text("key"), try row.text("subject"))
        let isOwn = [key, subject].contains { orders.contains($0.lowercased()) || redacted($0) != $0 }
        let body = (try? row.json("body")) ?? .null
        let erased = Self.refilled(applied(to: appliedAtEachLevel(to: body), isOwn: isOwn), like: body)
        // Keys are unique.
        let newKey = redacted(key, isOwn: isOwn) == key ? key : "\(Self.placeholder) \(id)"
        let newSubject = redacted(subject, isOwn: isOwn).singleLine(limit: 255)
        guard erased.normalized != body.normalized || newKey != key || newSubject != subject else { return false }
        try tx.enqueue(
            unsafeSQL: "UPDATE event_timers SET body = $2, key = $3, subject = $4 WHERE id = $1",
            [.text(id), .json(erased.bytes), .text(newKey), .text(newSubject)]
        )
        return true
    }

    /// A timer can have a whole order as one of its members.
    private func appliedAtEachLevel(to value: JSONValue) -> JSONValue {
        if let elements = value.array { return .array(elements.map(appliedAtEachLevel)) }
        guard let members = value.object?.members else { return value }
        let nested = JSONValue.object(JSONObject(members: members.map { ($0.name, appliedAtEachLevel(to: $0.value)) }))
        return owns(nested) ? applied(to: nested) : nested
    }

    /// Puts placeholders where members were removed, because the type of the timer may require them. An order does not.
    private static func refilled(_ erased: JSONValue?, like original: JSONValue) -> JSONValue {
        switch original {
        case .object(let old):
            if let erased, (try? Order(old)) != nil { return erased }
            var new = erased?.object ?? JSONObject()
            for (name, value) in old.members where !name.contains("@") {
                let member = (name, refilled(new[name], like: value))
                new.members = new.members.filter { $0.name != name } + [member]
            }
            return .object(new)
        case .array(let old): return .array(zip(erased?.array ?? [], old).map { refilled($0, like: $1) })
        default: return erased ?? placeholder(for: original)
        }
    }
}
