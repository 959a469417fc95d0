import Hummingbird
import OrderEvents

/// `POST /erasures/receipts`: the step of `orderctl erase` that removes a person's data from the results in a worker's
/// receipts. The receipts themselves stay, so that no event is handled again.
struct ReceiptErasureRoute: Sendable {
    private static let timeout: Duration = .seconds(60)

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/erasures/receipts") { request, _ in
            try await request.withJSONBody { body in
                var reader = try FieldReader(requestBody: body)
                let events = reader.identifiers("events", limit: 1_000)
                let emails = reader.identifiers("emails", limit: 1_000)
                if !emails.allSatisfy(Contact.isEmail) { reader.reject("emails", "must have only email addresses") }
                try reader.finish()
                let count = try await eraseResults(of: events) + removeAddresses(emails)
                // PostgreSQL shows samples of each column in `pg_stats`.
                if count > 0, case .postgres = database.location {
                    try await database.write(lock: .none, timeout: Self.timeout) {
                        try $0.enqueue(sql: "ANALYZE event_receipts")
                    }
                }
                return Response(status: .noContent)
            }
        }
    }

    /// Returns the number of changed receipts. The text of a cancellation stays, because it marks the job as canceled.
    private func eraseResults(of events: [String]) async throws -> Int {
        guard !events.isEmpty else { return 0 }
        return try await database.write(timeout: Self.timeout) { tx in
            try tx.execute(
                sql: """
                    UPDATE event_receipts SET detail = \(Erasure.placeholder)
                    WHERE event_id \(in: events) AND detail NOT IN (\(Erasure.placeholder), \(JobCancellation.detail))
                    """
            )
        }
    }

    /// Returns the number of changed receipts. The search is a read, because handlers wait for each write.
    private func removeAddresses(_ emails: [String]) async throws -> Int {
        guard !emails.isEmpty else { return 0 }
        let erasure = Erasure(customerID: nil, email: nil, otherAddresses: emails)
        let candidates = try await database.read(timeout: Self.timeout) { tx in
            let hasAddress = erasure.conditionsForOtherAddresses(in: "detail", tx).joined(separator: " OR ")
            return try tx.query(
                sql: "SELECT event_id, detail FROM event_receipts WHERE \(sql: hasAddress)",
                as: (String, String).self
            )
        }
        let changes = candidates.filter { erasure.redacted($1) != $1 }
        for start in stride(from: 0, to: changes.count, by: 500) {
            try await database.write(timeout: Self.timeout) { tx in
                for (id, detail) in changes[start...].prefix(500) {
                    try tx.enqueue(
                        sql: "UPDATE event_receipts SET detail = \(erasure.redacted(detail)) WHERE event_id = \(id)"
                    )
                }
            }
        }
        return changes.count
    }
}
