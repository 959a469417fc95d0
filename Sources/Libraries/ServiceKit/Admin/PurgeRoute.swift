package import Hummingbird
import OrderEvents

/// `POST /erasures/purge`: the last step of `orderctl erase` in each service. It removes what is left of deleted rows,
/// such as the events that were in the outbox.
package struct PurgeRoute: Sendable {
    private let database: Database
    private let prepare: @Sendable (_ customerIDs: [String]) async throws -> Void

    /// - Parameter prepare: Runs first, with the ids of customers that are email addresses and must not remain.
    package init(_ database: Database, prepare: @escaping @Sendable (_ customerIDs: [String]) async throws -> Void) {
        self.database = database
        self.prepare = prepare
    }

    package func add(to router: Router<ServiceRequestContext>) {
        router.post("/erasures/purge") { request, _ in
            try await request.withJSONBody { body in
                var reader = try FieldReader(requestBody: body)
                let customerIDs = reader.identifiers("customer_ids", limit: 1_000)
                reader.rejectUnknownMembers()
                try reader.finish()
                try await prepare(customerIDs)
                let isComplete = try await database.purge()
                return Response.json { $0.member("complete", isComplete) }
            }
        }
    }
}
