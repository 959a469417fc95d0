/// The setting `endpoint.mode` of `webhooks-worker`. It changes the defaults of ``WorkerSettings``, which `orderctl` reads, too.
package enum EndpointMode: String, CaseIterable, Sendable {
    /// The endpoint is someone else's server.
    case webhooks
    /// The endpoint is the service's handler.
    case jobs

    package init(reading reader: inout SettingsReader) {
        self = reader.choice("endpoint.mode", default: Self.webhooks, "rules for calls and retries")
    }

    package func timeout(reading reader: inout SettingsReader) -> Duration {
        reader.duration(
            "endpoint.timeout",
            in: .milliseconds(100) ... .seconds(self == .jobs ? 900 : 60),
            default: .seconds(self == .jobs ? 300 : 15),
            "timeout for one request"
        )
    }

    /// `endpoint.timeout`; nil unless the mode is `jobs`. It uses a copy of the reader, so both keys can still be read.
    package static func jobTimeout(in reader: SettingsReader) -> Duration? {
        var copy = reader
        return EndpointMode(reading: &copy) == .jobs ? jobs.timeout(reading: &copy) : nil
    }

    /// The type of all timers of a service in the mode `jobs`.
    package static func timerType(of service: String) -> String { service + timerSuffix }

    package static let timerSuffix: String = ".timer"
}
