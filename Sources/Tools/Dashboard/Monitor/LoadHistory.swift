import OrderEvents

/// The load of each service in the last 15 minutes.
struct LoadHistory: Sendable {
    struct Sample: Equatable, Sendable {
        /// Events that are waiting, in progress, or waiting for a retry.
        var backlog: Int
        /// Acks per second.
        var rate: Double
        var workers: Int
    }

    struct Reading: Sendable {
        let at: Timestamp
        /// By service; empty if the reading failed.
        var samples: [String: Sample] = [:]
        /// Why the reading failed.
        var problem: String?
    }

    /// By default, RabbitMQ updates its statistics at this interval (`collect_statistics_interval`).
    static let intervalMilliseconds: Int64 = 5_000
    static let spanMilliseconds: Int64 = 15 * 60_000

    /// Oldest first.
    private(set) var readings: [Reading] = []

    /// The services that have a sample, sorted.
    var services: [String] { Set(readings.flatMap(\.samples.keys)).sorted() }

    /// Adds a reading, and removes those that are too old or, if the clock was set back, in the future.
    mutating func add(_ reading: Reading) {
        let end = reading.at.milliseconds
        readings.removeAll { !(end - Self.spanMilliseconds..<end).contains($0.at.milliseconds) }
        readings.append(reading)
    }

    /// The sample of the last reading, if it has one.
    func latest(of service: String) -> Sample? { readings.last?.samples[service] }

    /// By how many events per second the backlog has shrunk since it last grew, within the last minute. Nil if that is
    /// unknown: the statistics of a queue are irregular, so it takes three samples to show a trend.
    func shrinkRate(of service: String) -> Double? {
        guard latest(of: service) != nil, let samples = segments(of: service).last?.suffix(13), let last = samples.last
        else { return nil }
        var start: Int = samples.endIndex - 1
        while start > samples.startIndex, samples[start - 1].sample.backlog >= samples[start].sample.backlog {
            start -= 1
        }
        guard samples.endIndex - start >= 3 else { return start == samples.endIndex - 1 && samples.count > 1 ? 0 : nil }
        let seconds = Double(last.at.milliseconds - samples[start].at.milliseconds) / 1_000
        return Double(samples[start].sample.backlog - last.sample.backlog) / seconds
    }

    /// The samples of a service, split at each gap: a reading without a sample, or a time without readings.
    func segments(of service: String) -> [[(at: Timestamp, sample: Sample)]] {
        var segments: [[(at: Timestamp, sample: Sample)]] = []
        var previous: Timestamp?
        for reading in readings {
            guard let sample = reading.samples[service] else {
                previous = nil
                continue
            }
            if let previous, reading.at.milliseconds - previous.milliseconds < 3 * Self.intervalMilliseconds {
                segments[segments.count - 1].append((reading.at, sample))
            } else {
                segments.append([(reading.at, sample)])
            }
            previous = reading.at
        }
        return segments
    }
}
