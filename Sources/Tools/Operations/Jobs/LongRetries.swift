import OrderEvents
import ServiceKit

/// The rule by which `doctor` and the dashboard report what the alert LongRetries reports.
package enum LongRetries {
    package static let text: String = "a failed job waits an hour or more"

    /// Whether a retry queue of an hour or more has a message, and the service still has a retrying job. The message alone is not
    /// enough, because that of a canceled job stays until it is due.
    ///
    /// - Parameter lengths: The number of messages in each queue, by its name.
    package static func exist(at service: String, lengths: [String: Int], _ client: ServiceClient) async -> Bool {
        let prefix = "\(service).retry."
        let delays: [Duration] = lengths.filter { $0.key.hasPrefix(prefix) && $0.value > 0 }
            .compactMap { Duration(text: String($0.key.dropFirst(prefix.count))) }
        guard delays.contains(where: { $0 >= .seconds(3_600) }) else { return false }
        // If the order service cannot be read, the message counts.
        return (try? await client.retries(of: service, limit: 1, timeout: .seconds(2)))?.count != 0
    }
}
