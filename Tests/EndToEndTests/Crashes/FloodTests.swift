import BrokerNode
import Curl
import FoundationEssentials
import Operations
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

/// The environment variable `MESSAGES` sets the number of messages. `FLOOD_SEED` repeats a run.
@Suite("A flood of valid, invalid and unusual messages", .serialized, .broker, .tags(.core))
struct FloodTests {
    private static let count = Int(ProcessInfo.processInfo.environment["MESSAGES"] ?? "") ?? 5_000
    private static let seed =
        UInt64(ProcessInfo.processInfo.environment["FLOOD_SEED"] ?? "") ?? .random(in: 0...999_999)

    static let services = ["inventory", "notification", "analytics"]

    @Test(
        "every valid event is done once, every invalid one is a dead letter with its reason, and no worker ends",
        arguments: services
    )
    func flood(service: String) async throws {
        var messages = FloodMessages(seed: Self.seed)
        let count = Self.count / Self.services.count
        let flood = (0..<count).map { messages.next($0) }
        let hint = Comment("FLOOD_SEED=\(Self.seed) MESSAGES=\(Self.count)")
        try await FloodRig.run(service) { rig in
            try await rig.publish(flood)
            let outcomes = try await rig.settled(count)
            let letters = try await rig.deadLetters()
            let done = try await rig.handledEvents()

            let deadNumbers = letters.compactMap {
                $0.message.properties.headers[FloodMessage.numberHeader]?.integer.map { Int($0) }
            }
            #expect(deadNumbers.count == letters.count && Set(deadNumbers).count == letters.count, hint)
            #expect(Set(letters.map(\.reason)).isSubset(of: ["undecodable", "permanent", "rejected"]), hint)
            #expect(letters.allSatisfy { $0.error?.isEmpty == false }, hint)

            // Each message has exactly one outcome, and the metrics match.
            #expect(outcomes["dead_lettered"] == letters.count, hint)
            // The worker also receives its own events about rejected orders, and ignores them.
            let rejected = try #require(outcomes["rejected"])
            #expect(outcomes.values.reduce(0, +) == count + rejected, "\(outcomes) \(hint)")
            #expect(outcomes["unknown_type"] == flood.count { $0.expected == .ignored } + rejected, hint)

            let dead = Set(deadNumbers)
            var expected: Set<String> = []
            for (number, message) in flood.enumerated() {
                switch message.expected {
                case .done: expected.insert(message.eventID)
                case .either where !dead.contains(number): expected.insert(message.eventID)
                case .dead: #expect(dead.contains(number), "number \(number) is not a dead letter; \(hint)")
                case .ignored, .either: break
                }
                if message.expected == .done || message.expected == .ignored {
                    #expect(!dead.contains(number), "number \(number) is a dead letter; \(hint)")
                }
            }
            #expect(done.count == Set(done).count, hint)
            #expect(Set(done) == expected, hint)
            try rig.checkWorker()
        }
    }
}
