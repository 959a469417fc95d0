import Operations
import RabbitMQ
import TestSupport
import Testing

@Suite("Reading dead letters", .serialized, .broker)
struct DeadLetterReadingTests {
    private func withLetters(
        _ count: Int,
        of service: String,
        _ body: @Sendable (DeadLetterQueue, BrokerAdmin) async throws -> Void
    ) async throws {
        let name = "\(service).dead"
        let publisher = Publisher(settings: try .suite(), topology: .single(name), logger: quiet)
        let inspector = BrokerAdmin(settings: try .suite(), logger: quiet)
        let queue = DeadLetterQueue(service: service, reader: QueueReader(inspector))
        try await running(publisher, inspector) {
            // A new quorum queue rejects messages until it has elected a leader.
            try await eventually("the first message is confirmed") {
                await publisher.publish(message(name, id: "0"), within: .seconds(20)) == .confirmed
            }
            _ = await publisher.publish(
                contentsOf: (1..<count).map { message(name, id: "\($0)") },
                within: .seconds(60)
            )
            try await eventually("the messages are in the queue") { try await queue.count() == count }
            try await body(queue, inspector)
        }
    }

    @Test("letters are found and discarded beyond the first batch, and all others stay")
    func many() async throws {
        try await withLetters(4_100, of: "reading") { queue, _ in
            let wanted: Set<String?> = ["0", "2000", "4099"]
            let taken = try await queue.take(where: { wanted.contains($0.id) })
            #expect(await queue.discard(taken).done == 3)
            try await eventually("the others are back") { try await queue.count() == 4_097 }
            let rest = Set(try await queue.take().map(\.id))
            #expect(rest.count == 4_097 && rest.isDisjoint(with: wanted))
        }
    }

    @Test("if some messages do not arrive, the request fails, and the others return to the queue")
    func tooFew() async throws {
        try await withLetters(3, of: "too-few") { queue, broker in
            let error = await #expect(throws: RabbitMQError.self) {
                try await broker.get(4, from: "too-few.dead", within: .seconds(2))
            }
            #expect(error?.kind == .deadlineExceeded)
            try await eventually("all are back") { (try? await queue.count()) == 3 }
            #expect(try await queue.take().count == 3)
        }
    }
}
