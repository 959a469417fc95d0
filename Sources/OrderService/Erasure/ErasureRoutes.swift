import Hummingbird
import OrderEvents
import ServiceKit

/// The steps of `orderctl erase`. All are POST requests, because URLs appear in logs.
struct ErasureRoutes: Sendable {
    private static let timeout: Duration = .seconds(60)

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/erasures/search") { request, _ in try await request.withJSONBody { try await search($0) } }
        router.post("/erasures") { request, _ in try await request.withJSONBody { try await erase($0) } }
        PendingReceiptsRoute(database: database).add(to: router)
        PurgeRoute(database) { _ in try await replaceStatistics() }.add(to: router)
    }

    private func search(_ body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        let position: ErasureSearch.Position? = reader.value("after", "must be the value of next") {
            $0.string.flatMap { ErasureSearch.Position($0) }
        }
        let erasure = try reader.finishWithErasure()
        let found = try await database.read(timeout: Self.timeout) {
            try ErasureSearch(erasure, after: position ?? ErasureSearch.Position(), in: $0)
        }
        let lists: [(String, [String])] = [
            ("orders", found.orders), ("mentions", found.mentions), ("emails", found.emails.sorted()),
            ("customer_ids", found.customerIDs.filter { erasure.redacted($0, isOwn: true) != $0 }.sorted()),
            ("all_customer_ids", found.customerIDs.sorted()), ("order_events", found.orderEvents), ("jobs", found.jobs),
        ]
        return Response.json { writer in
            for (name, texts) in lists { writer.member(name, JSONValue.array(texts.map { .string($0) })) }
            writer.member("paid_unshipped", found.unshipped)
            writer.member("unpaid_open", found.unpaid)
            writer.member(next: found.next?.description)
        }
    }

    private func erase(_ body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        let subjects = reader.identifiers("subjects", limit: 100)
        let kept: Erasure.Kept? = reader.value("keep", "must be key or email") {
            $0.string.flatMap { Erasure.Kept(rawValue: $0) }
        }
        let erasure = try reader.finishWithErasure()
        var (events, retrying): (Int, [RetryingJob]) = (0, [])
        // One transaction each, because new orders wait for it.
        for subject in subjects {
            let (count, jobs): (Int, [RetryingJob]) = try await database.write(timeout: Self.timeout) { tx in
                try PendingErasure.update(order: subject, keeping: kept, erasure, in: tx)
                var jobs: [RetryingJob] = []
                let count: Int = try erasure.apply(toSubject: subject, retrying: &jobs, in: tx)
                return (count, jobs)
            }
            (events, retrying) = (events + count, retrying + jobs)
        }
        return Response.json { json in
            json.member("events", events)
            for (name, isOverdue) in [("retrying", false), ("overdue", true)] {
                json.member(name, objects: retrying.filter { $0.isOverdue == isOverdue }) { json, entry in
                    json.member("service", entry.service)
                    json.member("event_id", entry.eventID)
                    json.member("is_linked", entry.isLinked)
                }
            }
        }
    }

    /// PostgreSQL shows samples of each column in `pg_stats`.
    private func replaceStatistics() async throws {
        guard case .postgres = database.location else { return }
        for table in [
            "orders", "events", "journey", "job_outcomes", "idempotency_keys", "pending_erasures", "event_timers",
        ] {
            try await database.write(lock: .none, timeout: Self.timeout) {
                try $0.enqueue(sql: "ANALYZE \(unescaped: table)")
            }
        }
    }
}
