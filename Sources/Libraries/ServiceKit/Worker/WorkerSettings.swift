import OrderEvents

/// How a worker consumes its queue.
package struct WorkerSettings: Hashable, Sendable {
    /// Maximum number of unacknowledged messages.
    package var prefetch: Int
    /// Handlers that run at the same time.
    package var concurrency: Int
    /// How long events in progress may take to finish when the worker stops.
    package var drain: Duration
    /// After this time, a handler counts as hung; nil if it never does.
    package var deadline: Duration? = .seconds(1_200)
    package var retry: RetrySchedule
    package var exchange: String
    /// Receives the outcome of each event; nil disables reporting.
    package var outcomesExchange: String?
    /// The events to handle; nil for all. The worker acks the others.
    package var filter: EventFilter?
    /// The longest time of a job; nil unless `endpoint.mode` is `jobs`.
    var jobTimeout: Duration?

    /// How long a job may wait for a handler; nil for no limit.
    var maxPrefetchWait: Duration?

    var isJobsMode: Bool { jobTimeout != nil }

    /// With the defaults, many events share one commit.
    /// Higher values gain little, and a crash returns everything that was prefetched.
    package init(
        prefetch: Int = 256,
        concurrency: Int = 64,
        drain: Duration = .seconds(25),
        retry: RetrySchedule = .standard,
        exchange: String = OrderEvents.exchange,
        outcomesExchange: String? = OrderEvents.outcomesExchange,
        filter: EventFilter? = nil
    ) {
        self.prefetch = prefetch
        self.concurrency = concurrency
        self.drain = drain
        self.retry = retry
        self.exchange = exchange
        self.outcomesExchange = outcomesExchange
        self.filter = filter
    }
}

extension WorkerSettings {
    /// Reads `worker.prefetch`, `worker.concurrency`, `worker.drain`, `worker.deadline`, `worker.filter`
    /// and `retry.delays`.
    package init(reading reader: inout SettingsReader, jobTimeout: Duration? = nil) {
        let defaults = jobTimeout == nil ? WorkerSettings() : WorkerSettings(prefetch: 1, concurrency: 1)
        let prefetch = reader.integer(
            "worker.prefetch",
            in: 1...2_000,
            default: defaults.prefetch,
            "maximum number of unacknowledged messages"
        )
        let concurrency = reader.integer(
            "worker.concurrency",
            // Each request blocks one of Dispatch's 255 threads, which the database needs, too.
            in: 1...(jobTimeout == nil ? 1_000 : 200),
            default: defaults.concurrency,
            "events handled at the same time"
        )
        self.init(
            prefetch: max(prefetch, concurrency),
            concurrency: concurrency,
            drain: Self.drain(reading: &reader, jobTimeout: jobTimeout),
            retry: RetrySchedule(reading: &reader),
            filter: EventFilter(reading: &reader)
        )
        let help: String = "time after which a handler counts as hung, or off"
        deadline = reader.value("worker.deadline", default: deadline, shownAs: "20m", help) {
            text throws(InvalidValue) in
            if text == "off" { return nil }
            guard let duration = Duration(text: text), (.seconds(1) ... .seconds(86_400)).contains(duration) else {
                throw InvalidValue("must be a duration from 1s to 24h, or off")
            }
            return duration
        }
        self.jobTimeout = jobTimeout
        if isJobsMode {
            self.prefetch = EndpointMode.prefetch(reading: &reader) ?? concurrency
            if self.prefetch < concurrency {
                reader.refuse("endpoint.prefetch", because: "must be at least worker.concurrency, \(concurrency)")
            }
            // With the wait for the handler's server and the longest timeout, the ack follows within 25 of the broker's 30 minutes.
            if self.prefetch > concurrency { maxPrefetchWait = .seconds(300) }
            if prefetch != self.prefetch, reader.isSet("worker.prefetch") {
                reader.warn("worker.prefetch", because: "is ignored: the mode jobs uses endpoint.prefetch")
            }
        } else if prefetch < concurrency, reader.isSet("worker.prefetch") {
            reader.refuse("worker.prefetch", because: "must be at least worker.concurrency, \(concurrency)")
        }
    }

    package static func drain(reading reader: inout SettingsReader, jobTimeout: Duration?) -> Duration {
        reader.duration(
            "worker.drain",
            in: .zero ... .seconds(3_600),
            default: max(WorkerSettings().drain, (jobTimeout ?? .zero) + .seconds(10)),
            "time to finish the events in progress when the worker stops"
        )
    }
}

extension RetrySchedule {
    /// Reads `retry.delays`.
    package init(reading reader: inout SettingsReader) {
        let standard = RetrySchedule.standard
        self = reader.value(
            "retry.delays",
            default: standard,
            shownAs: standard.delays.map(\.text).joined(separator: ","),
            "delays between the attempts to handle an event, separated by commas"
        ) { text throws(InvalidValue) in
            if text == "none" { return try RetrySchedule(delays: []) }
            guard let delays = [Duration](text: text) else {
                throw InvalidValue("must be durations separated by commas, such as 1s,5s,2m, or none")
            }
            return try RetrySchedule(delays: delays)
        }
    }
}
