import OrderEvents

/// The response to `GET /retention`. A time is nil if nothing was deleted.
struct RetentionReport: Decodable {
    fileprivate static let path = "/retention"

    var deletedBefore: Timestamp?
    /// Only from the order service.
    var ordersDeletedBefore: Timestamp?
}

extension ServiceClient {
    /// Nil if the service lacks the route, as one in another language does.
    func retention(of service: String) async throws(CommandError) -> RetentionReport? {
        let json: JSONValue? =
            if service == OrderEvents.orderService {
                try await self.json(RetentionReport.path)
            } else {
                try await jsonIfFound(RetentionReport.path, from: service)
            }
        guard let json else { return nil }
        return (try? RetentionReport(snakeCaseJSON: json.bytes)) ?? RetentionReport()
    }

    func retention(of service: String, at worker: WorkerAddress) async throws -> RetentionReport {
        try await get(RetentionReport.path, from: service, at: worker)
    }
}
