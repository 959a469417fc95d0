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
    /// Whether a postponed event takes the shortest retry delay. The next longer one can be hours.
    var postponesBriefly: Bool = false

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
    package init(reading reader: inout SettingsReader) {
        self.init(reading: &reader, defaults: WorkerSettings(), maxConcurrency: 1_000)
        if prefetch < concurrency, reader.isSet("worker.prefetch") {
            reader.refuse("worker.prefetch", because: "must be at least worker.concurrency, \(concurrency)")
        }
        prefetch = max(prefetch, concurrency)
    }

    /// Does not compare the prefetch with the concurrency.
    init(reading reader: inout SettingsReader, defaults: WorkerSettings, maxConcurrency: Int) {
        let prefetch = reader.integer(
            "worker.prefetch",
            in: 1...2_000,
            default: defaults.prefetch,
            "maximum number of unacknowledged messages"
        )
        let concurrency = reader.integer(
            "worker.concurrency",
            in: 1...maxConcurrency,
            default: defaults.concurrency,
            "events handled at the same time"
        )
        self.init(
            prefetch: prefetch,
            concurrency: concurrency,
            drain: Self.drain(reading: &reader, default: defaults.drain),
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
    }

    private static func drain(reading reader: inout SettingsReader, default standard: Duration) -> Duration {
        reader.duration(
            "worker.drain",
            in: .zero ... .seconds(3_600),
            default: standard,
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
