import OrderEvents

/// The setting `endpoint.mode` of `webhooks-worker`. It changes the defaults of ``WorkerSettings``, which `orderctl` reads, too.
package enum EndpointMode: String, CaseIterable, Sendable {
    /// The endpoint is someone else's server.
    case webhooks
    /// The endpoint is the service's handler.
    case jobs

    /// The default of `endpoint.events` in the mode `webhooks`. Other types include the jobs of HTTP services, whose data can
    /// be secret.
    package static let webhookTypes: [String] =
        (OrderEvents.builtInTypes + [Order.Reserved.eventType] + PaymentEvent.types).sorted()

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

    /// Nil if it is not set.
    package static func prefetch(reading reader: inout SettingsReader) -> Int? {
        reader.optional(
            "endpoint.prefetch",
            shownAs: "auto",
            "jobs that a worker holds, including the running ones, in the mode jobs"
        ) { text throws(InvalidValue) in
            guard let count = Int(text), (1...2_000).contains(count) else {
                throw InvalidValue("must be an integer from 1 to 2000")
            }
            return count
        }
    }

    /// The type of all timers of a service in the mode `jobs`.
    package static func timerType(of service: String) -> String { service + timerSuffix }

    package static let timerSuffix: String = ".timer"
}
