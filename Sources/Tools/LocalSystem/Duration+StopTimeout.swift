import Operations
import ServiceKit

extension Duration {
    /// How long a program may take to end: a worker finishes its events within `worker.drain`, and then closes its
    /// connections.
    static func stopTimeout(of service: String, environment: [String: String]) -> Duration {
        var reader: SettingsReader = SettingsReader(of: "\(service)-worker", environment: environment)
        return max(WorkerSettings(readingForEndpoint: &reader).drain, .seconds(25)) + .seconds(10)
    }
}
