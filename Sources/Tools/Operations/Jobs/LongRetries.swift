import OrderEvents
import ServiceKit

/// The rule by which `doctor` and the dashboard report what the alert LongRetries reports.
package enum LongRetries {
    package static let text: String = "a failed or postponed job waits an hour or more"
    private static let hour: Duration = .seconds(3_600)

    /// Whether a retry queue of an hour or more has a message, and the service still has a job with such a retry. The message alone
    /// is not enough, because that of a canceled job stays until it is due.
    ///
    /// - Parameter lengths: The number of messages in each queue, by its name.
    package static func exist(at service: String, lengths: [String: Int], _ client: ServiceClient) async -> Bool {
        let prefix = "\(service).retry."
        let delays: [Duration] = lengths.filter { $0.key.hasPrefix(prefix) && $0.value > 0 }
            .compactMap { Duration(text: String($0.key.dropFirst(prefix.count))) }
        guard delays.contains(where: { $0 >= hour }) else { return false }
        // If the retries cannot all be read, the message counts.
        guard let retries = try? await client.retries(of: service, limit: JobList.manyRetries, timeout: .seconds(2)),
            retries.outcomes.count == retries.count
        else { return true }
        return retries.outcomes.contains { ($0.nextAt ?? $0.at) >= $0.at + hour }
    }
}
