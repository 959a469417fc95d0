import BrokerNode
import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the due timers of a service that the broker has lost, for example with a purged queue, and sends them again.
///
/// The row of a lost timer is the same as that of a queued one, and a second copy could repeat an external call. So a
/// timer counts as lost only if it stays queued while all queues of the service stay empty.
package struct LostTimers: Sendable {
    private struct Timer: Decodable, Sendable {
        var id: String
        var type: String
        var orderId: String?
    }

    private static let observation: Duration = .seconds(BrokerStatistics.secondsUntilCurrent)

    private let service: String
    private let client: ServiceClient
    private var location: SystemLocation { client.location }

    package init(of service: String, at location: SystemLocation) {
        (self.service, client) = (service, ServiceClient(location))
    }

    /// Empty if a server does not respond, because other checks report that.
    func findings() async -> [Finding] {
        let lost: [Timer]? = try? await find {
            try await DeadLetterQueue.withLock(of: service, at: location, timeout: .seconds(5)) { queue, _ in
                try await withoutDeadLetters(in: queue)
            }
        }
        guard let lost, !lost.isEmpty else { return [] }
        let names: [String] = lost.prefix(3).map { "\($0.type) \($0.orderId.map { "of order \($0)" } ?? $0.id)" }
        let detail: String =
            "the broker has lost \(counted(lost.count, "due timer")): "
            + (names + (lost.count > names.count ? ["…"] : [])).joined(separator: ", ")
        return [.problem(service, detail, "orderctl timers resend \(service.shellQuoted)")]
    }

    /// Returns the number of timers that are sent again, at most `QueuedTimers.limit`.
    package func resend() async throws -> Int {
        struct Result: Decodable { var resent: Int }
        guard try await !queued().isEmpty else { return 0 }
        if let skipped = try await ServiceQueues.count(of: service, location).skipped.first {
            throw CommandError.settings("Cannot check \(service), because the broker login cannot read \(skipped).")
        }
        // The lock excludes a second run of this command, and a replay of dead letters.
        return try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
            // After a purge, the statistics still count the messages.
            let deadline: ContinuousClock.Instant = .now + Self.observation
            while .now < deadline, try await !queuesAreEmpty() { try await Task.sleep(for: .seconds(1)) }
            guard let lost = try await find(filter: { try await withoutDeadLetters(in: queue) }) else {
                throw CommandError.negativeResult(
                    "The queues of \(service) are not empty, so they may contain its timers. Nothing was sent. Try "
                        + "again when its workers have handled all events."
                )
            }
            let body: [UInt8] = JSONWriter.object { $0.member("ids", JSONValue.array(lost.map { .string($0.id) })) }
            let path: String = "/queued-timers/resend"
            let response: HTTPResponse = try await client.send("POST", path, to: service, body: body)
            return try ServiceClient.decode(Result.self, response, to: path, from: service).resent
        }
    }

    /// The due timers that the service has given to the broker, and not handled yet; nil if it does not report them.
    func queuedCount() async -> Int? { try? await queued().count }

    private typealias Filter = @Sendable (Timer) -> Bool

    /// Nil if a queue has a message.
    private func find(filter: () async throws -> Filter) async throws -> [Timer]? {
        var timers: [Timer] = try await queued()
        guard !timers.isEmpty else { return [] }
        guard try await queuesAreEmpty() else { return nil }
        timers = timers.filter(try await filter())
        let end: ContinuousClock.Instant = .now + Self.observation
        while !timers.isEmpty, .now < end {
            try await Task.sleep(for: .seconds(1))
            guard try await queuesAreEmpty() else { return nil }
            let remaining: Set<String> = Set(try await queued().map(\.id))
            timers.removeAll { !remaining.contains($0.id) }
        }
        return timers.isEmpty ? [] : timers.filter(try await filter())
    }

    private func queued() async throws(CommandError) -> [Timer] {
        struct List: Decodable { var timers: [Timer] }
        return try await client.get(List.self, "/queued-timers", from: service, timeout: .seconds(5)).timers
    }

    private func queuesAreEmpty() async throws -> Bool {
        let queues: ServiceQueues = try await ServiceQueues.count(of: service, location)
        return queues.waiting == 0 && queues.hasStatistics && queues.skipped.isEmpty
    }

    /// A timer keeps its row if the broker dead-letters it, also after an operator has discarded or edited it.
    private func withoutDeadLetters(in queue: DeadLetterQueue) async throws -> Filter {
        let facts = JobPlaceFacts(
            service: service,
            deadLetters: try await queue.eventIDs(with: location.broker),
            repairs: try await location.repairHistory()
        )
        return { facts.place(of: $0.id) == .queuedOrMissing }
    }
}
