import Operations
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Messages that may crash their worker, on a real broker", .serialized, .broker, .tags(.core, .rabbitMQ4))
struct PoisonMessageTests {
    /// Receives messages and disconnects without an ack, as a crashing worker does.
    private func crash(_ queue: String, holding count: Int, times: Int) async throws {
        for _ in 0..<times {
            let consumer = Consumer(
                settings: try .suite(),
                queue: queue,
                prefetch: count,
                topology: Topology(),
                logger: quiet
            )
            try await running(consumer) {
                for _ in 0..<count { _ = try await #require(consumer.next()) }
                consumer.stop()
            }
        }
    }

    /// Records a crash: a worker started the event alone and did not finish it.
    private func recordCrash(of eventID: String, _ rig: WorkerRig) async throws {
        try await rig.database.write { transaction in
            _ = try transaction.execute(
                unsafeSQL: "INSERT INTO possible_poison_messages (event_id) VALUES ($1)",
                [.text(eventID)]
            )
        }
    }

    private func recordedCrashes(_ rig: WorkerRig) async throws -> Int {
        try await rig.database.read { try $0.query(sql: "SELECT event_id FROM possible_poison_messages").count }
    }

    @Test("after three returns, events are handled one at a time; new events then run concurrently again")
    func oneAtATime() async throws {
        let handlers = Mutex((now: 0, mostReturned: 0))
        let gate = Gate()
        let rig = try WorkerRig("suspects") { event, _ in
            handlers.withLock { handlers in
                handlers.now += 1
                if event.number == 1 { handlers.mostReturned = max(handlers.mostReturned, handlers.now) }
            }
            if event.number == 2 { await gate.wait() } else { await Task.yield() }
            handlers.withLock { $0.now -= 1 }
            return .done
        }
        try await rig.run {
            for number in 0..<5 { _ = await rig.publish(id: "returned \(number)") }
            try await crash("suspects", holding: 5, times: 3)
            for number in 0..<4 { _ = await rig.publish(id: "new \(number)", body: #"{"number":2}"#) }
            try await running(rig.worker()) {
                try await eventually("four new events run at the same time") { handlers.withLock { $0.now } == 4 }
                gate.open()
                try await eventually("nothing is left") { try await rig.count("suspects") == 0 }
            }
            #expect(rig.handler.contexts.count == 9)
            #expect(handlers.withLock { $0.mostReturned } == 1)
            #expect(try await recordedCrashes(rig) == 0)
        }
    }

    @Test("an event with a high delivery count but no recorded crash is republished with a fresh count, and done")
    func refreshed() async throws {
        let rig = try WorkerRig("refreshed") { _, _ in .done }
        try await rig.run {
            _ = await rig.publish(id: "innocent")
            try await crash("refreshed", holding: 1, times: 16)
            try await running(rig.worker()) {
                try await eventually("it is handled") { rig.handler.contexts.count == 1 }
                try await eventually("nothing is left") { try await rig.count("refreshed") == 0 }
            }
            let context = try #require(rig.handler.contexts.first)
            #expect(context.envelope.properties.headers["x-delivery-count"]?.integer ?? 0 == 0)
            #expect(context.attempt == 1)
            #expect(try await rig.count("refreshed.dead") == 0)
        }
    }

    @Test("an event that crashed its worker waits for its retry, and the crash counts as an attempt")
    func retried() async throws {
        let rig = try WorkerRig("crashed") { _, _ in .done }
        try await rig.run {
            _ = await rig.publish(id: "crashed once")
            try await crash("crashed", holding: 1, times: 3)
            try await recordCrash(of: "crashed once", rig)
            try await running(rig.worker()) {
                try await eventually("it is handled") { rig.handler.contexts.count == 1 }
                try await eventually("the record is deleted") { try await recordedCrashes(rig) == 0 }
            }
            let context = try #require(rig.handler.contexts.first)
            #expect(context.attempt == 2)
            #expect(context.envelope.properties.headers["retry-crashes"]?.integer == 1)
            let error = context.envelope.properties.headers["retry-error"]
            #expect(error == "the worker crashed once while handling only this event")
        }
    }

    @Test("an event that crashed its worker three times is a dead letter with the reason; its neighbors are done")
    func deadLettered() async throws {
        let rig = try WorkerRig("poison", delays: []) { _, _ in .done }
        try await rig.run {
            for id in ["poison", "good"] {
                let headers: FieldTable = id == "poison" ? ["retry-crashes": 2, "retry-attempt": 2] : [:]
                _ = await rig.publish(id: id, headers: headers)
            }
            try await crash("poison", holding: 2, times: 3)
            try await recordCrash(of: "poison", rig)
            try await running(rig.worker()) {
                try await eventually("it is dead") { try await rig.count("poison.dead") == 1 }
                try await eventually("the other event is done") { rig.handler.contexts.map(\.eventID) == ["good"] }
            }
            let letter = try #require(try await rig.deadLetters().first)
            #expect(letter.id == "poison" && letter.reason == "delivery-limit")
            #expect(letter.error == "the worker crashed 3 times while handling only this event")
            #expect(try await recordedCrashes(rig) == 0)
        }
    }
}
