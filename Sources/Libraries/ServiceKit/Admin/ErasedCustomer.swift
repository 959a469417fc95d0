import Hummingbird

/// The person whose data `orderctl erase` removes.
public struct ErasedCustomer: Sendable {
    typealias Eraser = @Sendable (ErasedCustomer, Transaction) throws -> Void

    /// The customer id of the command, and those in the person's orders. Empty for a guest.
    public let ids: [String]
    /// The address of the command, and those in the orders, both as written there and in lower case.
    public let emails: [String]
    /// The ids of the person's orders that the order service still has.
    public let orderIDs: [String]

    static func addRoute(to router: Router<ServiceRequestContext>, database: Database, erasers: [Eraser]) {
        router.post("/erasures/customer") { request, _ in
            try await request.withJSONBody { body in
                var reader: FieldReader = try FieldReader(requestBody: body)
                let customer: ErasedCustomer = ErasedCustomer(
                    ids: reader.identifiers("customer_ids", limit: 10_000),
                    emails: reader.identifiers("emails", limit: 10_000),
                    orderIDs: reader.identifiers("orders", limit: 10_000)
                )
                try reader.finish()
                try await database.write(timeout: .seconds(60)) { tx in
                    for erase in erasers { try erase(customer, tx) }
                }
                return Response(status: .noContent)
            }
        }
    }
}
