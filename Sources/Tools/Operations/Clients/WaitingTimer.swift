package import OrderEvents
import ServiceKit

/// A timer that a service has not handled yet.
package struct WaitingTimer: Decodable, Sendable {
    package var id: String
    package var type: String
    package var dueAt: Timestamp
    package var isQueued: Bool
}

extension ServiceClient {
    /// Empty if no worker responds in time, or if the service is in another language.
    package func timers(of service: String, subject: String, timeout: Duration) async -> [WaitingTimer] {
        struct List: Decodable { var timers: [WaitingTimer] }
        let path = "/timers?subject=\(subject.percentEncoded)"
        return (try? await get(List.self, path, from: service, timeout: timeout))?.timers ?? []
    }
}
