import OrderEvents
package import ServiceKit

extension ServicePause {
    /// For example `paused until 2027-01-02 03:04:05 UTC: maintenance`.
    package var text: String {
        let end: String = until.map { "\($0.localText) \($0.localZoneText)" } ?? "it is resumed"
        return "paused until \(end)" + (reason.map { ": \($0)" } ?? "")
    }

    /// Reads the pause of a service from the first source that is up to date.
    ///
    /// - Parameters:
    ///   - running: The responses of the workers with a known address.
    ///   - workers: The number of connected workers; nil if it is unknown. Only they keep the record up to date.
    /// - Throws: ``CommandError`` if the pause is unknown.
    static func find(
        of service: String,
        running: RunningJobs,
        workers: Int?,
        record: ServiceRecord?,
        at location: SystemLocation
    ) async throws -> ServicePause? {
        if !running.workers.isEmpty { return running.workers.compactMap(\.pause).first }
        if workers ?? 0 > 0, let record { return record.pause }
        return try await StoredPause(service: service, location: location).read()
    }

    /// The value of ``gauge`` for each service whose pause is known.
    ///
    /// - Parameter workers: The number of connected workers, by service.
    package static func gaugeValues(workers: [String: Int], _ client: ServiceClient) async -> [String: Double] {
        let records = await KnownServices(recordsOf: client, timeout: .seconds(2)).records
        return await withTaskGroup(of: [String: Double].self) { group in
            for (service, count) in workers where service != OrderEvents.orderService {
                group.addTask {
                    let value: Double? = try? await gaugeValue(
                        find(
                            of: service,
                            running: .init(),
                            workers: count,
                            record: records[service],
                            at: client.location
                        )
                    )
                    return value.map { [service: $0] } ?? [:]
                }
            }
            return await group.reduce(into: [:]) { $0.merge($1) { $1 } }
        }
    }
}
