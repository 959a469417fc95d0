import OrderEvents
import ServiceKit

/// Reads the queues and the workers of a service once per second, until it has a ``TimerVerdict``.
struct TimerWatch {
    let service: String
    let client: ServiceClient
    /// It gives up if each of this many first readings has an unidentified message, as during a backlog.
    var firstReadings: Int = 3

    /// - Parameters:
    ///   - timers: The ids of the unfinished timers.
    ///   - unfinished: Reads those ids again.
    ///   - withoutDeadLetters: Removes the timers that are dead letters, or that an operator has taken from there.
    func verdict(
        on timers: Set<String>,
        unfinished: () async throws -> Set<String>,
        withoutDeadLetters: (Set<String>) async throws -> Set<String>
    ) async throws -> TimerVerdict {
        var open: Set<String> = timers
        var readings: [TimerVerdict.Reading] = []
        while !open.isEmpty, readings.count < BrokerStatistics.secondsUntilCurrent * 2 {
            if !readings.isEmpty { try await Task.sleep(for: .seconds(1)) }
            do {
                readings.append(try await read())
            } catch let error as JobPlaceReader.Unreadable {
                return .notChecked(error.reason)
            }
            open.formIntersection(try await unfinished())
            if case .lost(let unseen) = TimerVerdict(open: open, readings: readings) {
                // Last, because a timer may have become a dead letter during the readings.
                return .lost(unseen.isEmpty ? [] : try await withoutDeadLetters(unseen))
            }
            guard readings.count == firstReadings else { continue }
            if readings.allSatisfy({ $0.doubt != nil }) { break }
            open = try await withoutDeadLetters(open)
        }
        return TimerVerdict(open: open, readings: readings)
    }

    private func read() async throws -> TimerVerdict.Reading {
        let queues = try await ServiceQueues.count(of: service, client.location)
        if let skipped = queues.skipped.first {
            throw JobPlaceReader.Unreadable(reason: "the broker login cannot read \(skipped)")
        }
        let retryQueues: [String: Int] = queues.counts.filter { $0.key != service }.mapValues(\.ready)
        let retryMessages: Int = retryQueues.values.reduce(0, +)
        let failures: [Journey.Entry] = retryMessages > 0 ? try await currentFailures() : []
        var facts = JobPlaceFacts(service: service)
        facts.locateRetries(failures, messages: retryQueues)
        let running: RunningJobs = await client.runningJobs(of: service, withPrefetched: true, within: .seconds(2))
        let consumers: Int = queues.counts.values.map(\.consumers).reduce(0, +)
        return TimerVerdict.Reading(
            ready: queues.ready,
            retryMessages: retryMessages,
            retrying: facts.retrying,
            held: running.held,
            coversAllWorkers: running.covers(consumers: consumers),
            unacknowledged: queues.hasStatistics ? queues.counts.values.map(\.held).reduce(0, +) : nil,
            betweenQueues: queues.counts.values.map(\.leaving).reduce(0, +)
        )
    }

    /// Empty while outcomes wait for the order service, because the message of a new retry would be taken for a purged one.
    private func currentFailures() async throws -> [Journey.Entry] {
        guard let retries = try? await client.retries(of: service, limit: 100_000) else {
            throw JobPlaceReader.Unreadable(reason: "the order service does not list its retries")
        }
        let outcomes = try await ServiceQueues.count(of: OrderEvents.orderService, client.location)
        return outcomes.ready == 0 ? retries.outcomes : []
    }
}
