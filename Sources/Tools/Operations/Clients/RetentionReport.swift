import OrderEvents

/// The response to `GET /retention`. A time is nil if nothing was deleted.
struct RetentionReport: Decodable {
    fileprivate static let path = "/retention"

    var deletedBefore: Timestamp?
    /// Only from the order service.
    var ordersDeletedBefore: Timestamp?
}

extension ServiceClient {
    /// Nil if the program is from a release without the route.
    func retention(of service: String) async throws(CommandError) -> RetentionReport? {
        guard let json = try await jsonIfFound(RetentionReport.path, from: service) else { return nil }
        return (try? RetentionReport(snakeCaseJSON: json.bytes)) ?? RetentionReport()
    }

    func retention(of service: String, at worker: WorkerAddress) async throws -> RetentionReport {
        try await get(RetentionReport.path, from: service, at: worker)
    }
}
