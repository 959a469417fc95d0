import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Batches of deliveries", .serialized, .broker, .tags(.core, .rabbitMQ4))
struct BatchTests {
    private struct Other: EventPayload, Codable {
        static let eventType = "probe.other"
    }

    /// A batch handler that records the ids of each call.
    private final class Calls: Sendable {
        private let list = Mutex<[[String]]>([])

        var all: [[String]] { list.withLock { $0 } }

        func handler<Event: EventPayload>(
            _ type: Event.Type,
            _ report: @escaping @Sendable (_ id: String, _ batchSize: Int) async -> HandlerReport = { _, _ in
                .init(.done)
            }
        ) -> EventHandler {
            EventHandler(batchesOf: type) { _, contexts in
                self.list.withLock { $0.append(contexts.map(\.eventID)) }
                var reports: [HandlerReport] = []
                for context in contexts { reports.append(await report(context.eventID, contexts.count)) }
                return reports
            }
        }
    }

    private let calls = Calls()

    /// Each word is a delivery: its type, and its subject. `a` and `b` have batch handlers, and `c` has another handler.
    @Test(
        "an event joins the batch of its type, unless it would pass an event with its subject, or its blocker",
        arguments: [
            ("a1 a2 a3", false, "a1 a2 a3"),
            ("a1 b2 a3 c4 c5 b6", false, "a1 a3 | b2 b6 | c4 | c5"),
            ("b1 a2 b2 a3 b3", false, "b1 | a2 a3 | b2 b3"),
            ("a1 c2 a2", false, "a1 | c2 | a2"),
            ("a b a a", false, "a | b | a a"),
            ("a1 b2 a3 a4 b5 a6", true, "a1 | b2 b5 | a3 a4 | a6"),
        ]
    )
    func grouping(queue: String, hasBarrier: Bool, expected: String) throws {
        let handlers = calls.handler(Probe.self).copies(for: ["a", "b"]) + EventHandler.untyped(["c"]) { _ in .done }
        let worker = try WorkerRig("grouping") { _, _ in .done }
            .worker(handlers: handlers, barrier: hasBarrier ? DeliveryBarrier("a", waitsFor: "b") : nil)
        let deliveries = queue.split(separator: " ")
            .map { word in
                var properties = MessageProperties(messageID: String(word), type: String(word.prefix(1)))
                properties.correlationID = String(word.dropFirst())
                let tag = DeliveryTag(epoch: 1, number: 1)
                return Delivery(
                    tag: tag,
                    wasRedelivered: false,
                    exchange: "",
                    routingKey: "",
                    properties: properties,
                    body: []
                )
            }
        let batches = worker.batches(of: deliveries)
            .map { $0.compactMap(\.properties.messageID).joined(separator: " ") }
        #expect(batches.joined(separator: " | ") == expected)
    }

    @Test("a backlog reaches the handler in its order, in batches of at most the concurrency", arguments: [1, 8])
    func backlog(concurrency: Int) async throws {
        let rig = try WorkerRig("backlog-\(concurrency)") { _, _ in .done }
        let ids = (0..<60).map(String.init)
        let start = Promise<Void>()
        let handler = calls.handler(Probe.self) { _, _ in
            await start.wait()
            return HandlerReport(.done)
        }
        let worker = try rig.worker(concurrency: concurrency, handlers: [handler])
        try await rig.run {
            for id in ids { #expect(await rig.publish(id: id) == .confirmed) }
            try await running(worker) {
                try await eventually("the others are prefetched") {
                    worker.consumer.prefetched.count == 60 - concurrency
                }
                #expect(worker.inProgress.jobs.count == concurrency)
                start.fulfill(())
                try await eventually("all have run") { calls.all.joined().count == 60 }
            }
        }
        #expect(Array(calls.all.joined()) == ids)
        #expect(calls.all.allSatisfy { $0.count <= concurrency })
        #expect(concurrency == 1 || calls.all.count < 60)
    }

    @Test("events that are invalid, fail or wait affect no other in their batch")
    func badEvents() async throws {
        let rig = try WorkerRig("bad-events", delays: []) { _, _ in .done }
        let turn = Promise<Void>()
        let handler = calls.handler(Probe.self) { id, size in
            if id == "slow", size == 1 { await turn.wait() }
            return id == "slow"
                ? HandlerReport(.done).unlessInBatch(of: size) : HandlerReport(id == "bad" ? .deadLetter("no") : .done)
        }
        let worker = try rig.worker(filter: #"id != "skipped""#, handlers: [handler])
        try await rig.run {
            for id in ["1", "slow", "", "2", "body", "skipped", "bad", "3"] {
                #expect(await rig.publish(id: id, body: id == "body" ? "{}" : #"{"number":1}"#) == .confirmed)
            }
            try await running(worker.consumer, worker.publisher) {
                try await eventually("all have arrived") { worker.consumer.prefetched.count == 8 }
                let deliveries = worker.consumer.takePrefetched().map(worker.begin)
                async let processed: Void = worker.process(deliveries)
                try await eventually("only the slow event is left") {
                    worker.inProgress.room == worker.settings.concurrency - 1
                }
                #expect(worker.inProgress.jobs.map(\.event.id) == ["slow"])
                turn.fulfill(())
                await processed
                worker.consumer.stop()
            }
            #expect(calls.all == [["1", "slow", "2", "bad", "3"], ["slow"]])
            #expect(try await rig.deadLetters().count == 3)
            #expect(try await rig.count(rig.service) == 0)
        }
    }

    @Test("a slow batch does not hold back the handler of another type")
    func slowBatch() async throws {
        let rig = try WorkerRig("slow-batch") { _, _ in .done }
        let end = Promise<Void>()
        let slow = calls.handler(Other.self) { _, _ in
            await end.wait()
            return HandlerReport(.done)
        }
        try await rig.run {
            try await running(rig.worker(handlers: [rig.handler.handler, slow])) {
                defer { end.fulfill(()) }
                for number in 1...3 {
                    #expect(await rig.publish(id: "slow-\(number)", type: Other.eventType) == .confirmed)
                }
                for number in 1...10 { #expect(await rig.publish(id: "\(number)") == .confirmed) }
                try await eventually("the others have run") { rig.handler.contexts.count == 10 }
            }
        }
    }
}
