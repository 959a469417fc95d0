import Operations
import RabbitMQ
import ServiceKit
import ServiceLifecycle
import Synchronization
import TestSupport
import Testing

@Suite("A worker on a real broker", .serialized, .broker, .tags(.everyday, .postgreSQL, .rabbitMQ4))
struct WorkerTests {
    @Test("an event that fails twice passes both retry queues, and is redelivered only to its own service")
    func retryLadder() async throws {
        let rig = try WorkerRig("inventory", exchange: "orders.events", delays: [.seconds(1), .seconds(5)]) {
            _,
            context in
            context.attempt < 3 ? .retry("not yet") : .done
        }
        try await rig.run {
            let otherService = ServiceTopology("notification").topology(retry: rig.retry)
            try await rig.inspector.apply(otherService, within: .seconds(20))
            try await running(rig.worker()) {
                #expect(await rig.publish(id: "twice") == .confirmed)
                try await eventually("three attempts") { rig.handler.contexts.count == 3 }
                try await eventually("it is acknowledged") { try await rig.count("inventory") == 0 }
            }
            let contexts = rig.handler.contexts
            #expect(contexts.map(\.attempt) == [1, 2, 3])
            #expect(contexts.map(\.eventID) == ["twice", "twice", "twice"])
            #expect(contexts.map { lastQueue($0) } == [nil, "inventory.retry.1s", "inventory.retry.5s"])
            #expect(contexts[2].envelope.properties.headers["retry-error"] == "not yet")
            #expect(try await rig.count("notification") == 1)
            #expect(try await rig.count("inventory.dead") == 0)
        }
    }

    // This also happens while a broker starts, because it recovers the queues before the exchanges.
    @Test("a retry that is due while its exchange is missing returns soon after the exchange is declared again")
    func retryWithoutExchange() async throws {
        let rig = try WorkerRig("late", delays: [.milliseconds(100)]) { _, _ in .done }
        let broker = try TestBroker.current()
        try await rig.run {
            try await rig.inspector.deleteExchange("late.failures", within: .seconds(20))
            let retry = message("", id: "due", key: "late.retry.100ms")
            #expect(await rig.publisher.publish(retry, within: .seconds(20)) == .confirmed)
            try await eventually("the broker has tried to return it") {
                broker.logLines(containing: "Cannot forward").contains { $0.contains("late.retry.100ms") }
            }
            let topology = ServiceTopology("late").topology(exchange: rig.exchange, retry: rig.retry)
            try await rig.inspector.apply(topology, within: .seconds(20))
            try await eventually(within: .seconds(60), "it is in the queue") { try await rig.count("late") == 1 }
        }
    }

    @Test(
        "a postponed event does not circulate if no retry queue is long enough",
        arguments: [[], [Duration.milliseconds(10)]]
    )
    func postponedWithoutQueue(delays: [Duration]) async throws {
        let calls = Mutex<[ContinuousClock.Instant]>([])
        let rig = try WorkerRig("postponed-\(delays.count)", delays: delays) { _, _ in
            calls.withLock { $0.append(.now) }
            return .postpone("not yet", after: .milliseconds(500))
        }
        try await rig.run {
            try await running(rig.worker()) {
                #expect(await rig.publish(id: "early") == .confirmed)
                try await eventually("it returns twice") { calls.withLock { $0.count } >= 3 }
            }
        }
        #expect(calls.withLock { $0[2] - $0[0] } >= .milliseconds(980))
        #expect(rig.handler.contexts.allSatisfy { $0.attempt == 1 })
    }

    /// The queue that dead-lettered the message last, according to the broker.
    private func lastQueue(_ context: EventContext) -> String? {
        guard case .array(let deaths) = context.envelope.properties.headers["x-death"],
            case .table(let last) = deaths.first
        else { return nil }
        return last["queue"]?.text
    }

    @Test("events that cannot succeed are dead-lettered with the reason, and the others are done")
    func deadLetters() async throws {
        let rig = try WorkerRig("dead") { event, _ in
            switch event.number {
            case 1: .done
            case 2: .retry("always broken")
            default: .deadLetter("never")
            }
        }
        try await rig.run {
            try await running(rig.worker()) {
                for number in 0..<20 { #expect(await rig.publish(id: "good \(number)") == .confirmed) }
                #expect(await rig.publish(id: "exhausted", body: #"{"number":2}"#) == .confirmed)
                #expect(await rig.publish(id: "permanent", body: #"{"number":3}"#) == .confirmed)
                #expect(await rig.publish(id: "broken", body: "not JSON") == .confirmed)
                #expect(await rig.publish(id: "", type: nil, body: "garbage") == .confirmed)
                #expect(await rig.publish(id: "unhandled", type: "something.else", body: "?") == .confirmed)
                try await eventually("four dead letters") { try await rig.count("dead.dead") == 4 }
                try await eventually("nothing is left") { try await rig.count("dead") == 0 }
            }
            let letters = try await rig.deadLetters()
            let reasons = Dictionary(uniqueKeysWithValues: letters.map { ($0.id ?? "none", $0.reason) })
            #expect(
                reasons == [
                    "exhausted": "exhausted", "permanent": "permanent", "broken": "undecodable",
                    "none": "undecodable",
                ]
            )
            let exhausted = try #require(letters.first { $0.id == "exhausted" })
            #expect(exhausted.attempts == 2)
            #expect(exhausted.error == "always broken")
            #expect(exhausted.message.properties.headers["dead-letter-service"] == "dead")
            #expect(exhausted.firstFailedAt ?? "" < exhausted.lastFailedAt ?? "")
            try await eventually("reading dead letters leaves them in the queue") {
                try await rig.count("dead.dead") == 4
            }
        }
    }

    @Test(
        "a message whose copy does not fit into a frame is dead-lettered by the broker, and the next one is handled"
    )
    func unsendableCopy() async throws {
        let rig = try WorkerRig("unsendable") { _, _ in .deadLetter("never") }
        try await rig.run {
            try await running(rig.worker()) {
                // With this header, the frame has no room for the headers that describe the failure.
                var properties = MessageProperties(
                    deliveryMode: .persistent,
                    messageID: "full",
                    type: Probe.eventType
                )
                properties.headers["filler"] = .string(String(repeating: "x", count: 130_900))
                let message = OutgoingMessage(
                    exchange: rig.exchange,
                    routingKey: "",
                    properties: properties,
                    body: Array(#"{"number":1}"#.utf8)
                )
                #expect(await rig.publisher.publish(message, within: .seconds(20)) == .confirmed)
                #expect(await rig.publish(id: "next") == .confirmed)
                try await eventually("both are dead letters") { try await rig.count("unsendable.dead") == 2 }
            }
            let letters = try await rig.deadLetters()
            #expect(Set(letters.map(\.reason)) == ["rejected", "permanent"])
        }
    }

    @Test("a deleted dead-letter queue is declared again by the first failure that needs it")
    func deletedDeadLetters() async throws {
        let rig = try WorkerRig("undead") { _, _ in .deadLetter("never") }
        try await rig.run {
            try await running(rig.worker()) {
                #expect(await rig.publish(id: "1") == .confirmed)
                try await eventually("one dead letter") { try await rig.count("undead.dead") == 1 }
                try await rig.inspector.deleteQueue("undead.dead", within: .seconds(20))
                #expect(await rig.publish(id: "2") == .confirmed)
                try await eventually("it is back with the second") { try await rig.count("undead.dead") == 1 }
            }
        }
    }

    @Test("a deleted service queue and a deleted failure exchange are declared again, and each is logged once")
    func deletedObjects() async throws {
        let rig = try WorkerRig("deleted") { event, _ in event.number == 1 ? .done : .deadLetter("never") }
        let log = RecordingLog()
        try await rig.run {
            try await running(rig.worker(logger: log.logger)) {
                #expect(await rig.publish(id: "1") == .confirmed)
                try await eventually("it is done") { rig.handler.contexts.count == 1 }
                // RabbitMQ 3.10 may not cancel the consumer if the worker's publisher declares the queue just after its
                // deletion; see "Repairs" in Broker.md.
                try await eventually("both connections have declared the queue") {
                    log.lines(containing: "Broker connection established").count == 2
                }
                try await rig.inspector.deleteQueue("deleted", within: .seconds(20))
                try await eventually("events reach the queue again") {
                    await rig.publish(id: "2") == .confirmed
                }
                try await eventually("and are done") { rig.handler.contexts.count == 2 }
                #expect(log.lines(containing: "the queue deleted was deleted or is not available").count == 1)
                try await rig.inspector.deleteExchange("deleted.failures", within: .seconds(20))
                #expect(await rig.publish(id: "3", body: #"{"number":2}"#) == .confirmed)
                try await eventually("the failure arrives") { try await rig.count("deleted.dead") == 1 }
                #expect(log.lines(containing: "'deleted.failures'").count == 1, "\(log.lines)")
            }
        }
    }

    @Test("a replayed dead letter returns to its queue with a fresh attempt count; a discarded one is deleted")
    func replay() async throws {
        let rig = try WorkerRig("replay", delays: []) { event, context in
            context.envelope.properties.headers["fixed"] == nil && event.number == 2
                ? .retry("broken") : .done
        }
        let log = RecordingLog()
        try await rig.run {
            try await running(rig.worker(logger: log.logger)) {
                for id in ["a", "b", "c"] { _ = await rig.publish(id: id, body: #"{"number":2}"#) }
                // If the worker is cancelled between the copy and the ack, the original returns to the queue.
                try await eventually("all are acknowledged") { log.lines(containing: "dead-lettered").count == 3 }
                try await eventually("three dead letters") { try await rig.count("replay.dead") == 3 }
            }
            try await BrokerSession.withAdmin(.suite()) { admin in
                let queue = DeadLetterQueue(service: "replay", reader: QueueReader(admin))
                let chosen = try await queue.take(where: { $0.id == "b" })
                #expect(await queue.replay(chosen, through: rig.publisher).done == 1)
            }
            try await eventually("one is back") { try await rig.count("replay") == 1 }
            try await eventually("two stay") { try await rig.count("replay.dead") == 2 }
            let replayed = try #require(try await rig.inspector.get(from: "replay", within: .seconds(20)))
            #expect(replayed.properties.messageID == "b")
            #expect(replayed.properties.headers["retry-attempt"] == nil)
            #expect(replayed.properties.headers["dead-letter-reason"] == nil)
            rig.inspector.settle(replayed.tag, .acknowledge)
        }
    }

    /// The kinds of dead letters that an operator may copy to the service's queue.
    enum CopiedLetter: CaseIterable {
        case ownDeadLetter, otherServices, brokersOwn
    }

    @Test(
        "a dead letter that is copied back by hand gets the full retry schedule, and then becomes a dead letter again",
        arguments: CopiedLetter.allCases
    )
    func copiedByHand(_ kind: CopiedLetter) async throws {
        let service = "copied-\(kind)".lowercased()
        let rig = try WorkerRig(service, delays: [.milliseconds(100), .milliseconds(200)]) { _, _ in
            .retry("still broken")
        }
        try await rig.run {
            try await running(rig.worker()) {
                #expect(await rig.publish(id: "letter") == .confirmed)
                try await eventually("it is dead") { try await rig.count("\(service).dead") == 1 }
                let letter = try #require(
                    try await rig.inspector.get(from: "\(service).dead", within: .seconds(20))
                )
                rig.inspector.settle(letter.tag, .acknowledge)
                var properties = letter.properties
                switch kind {
                case .ownDeadLetter: break
                case .otherServices: properties.headers["dead-letter-service"] = "notification"
                case .brokersOwn:
                    // The broker dead-lettered it at the delivery limit after a retry: it has no dead-letter-reason,
                    // but an attempt count.
                    properties.headers["dead-letter-reason"] = nil
                    properties.headers["dead-letter-service"] = nil
                    let death: FieldTable = [
                        "reason": "delivery_limit", "queue": .string(service), "count": 1,
                    ]
                    properties.headers["x-death"] = .array([.table(death)])
                }
                let copy = OutgoingMessage(
                    exchange: "",
                    routingKey: service,
                    properties: properties,
                    body: letter.body
                )
                #expect(await rig.publisher.publish(copy, within: .seconds(20)) == .confirmed)
                try await eventually("it is dead again") { try await rig.count("\(service).dead") == 1 }
            }
            #expect(rig.handler.contexts.map(\.attempt) == [1, 2, 3, 1, 2, 3])
            let letter = try #require(try await rig.deadLetters().first)
            #expect(letter.attempts == 3)
            #expect(letter.reason == "exhausted")
        }
    }

    @Test("a body that cannot be read is a dead letter whose reason names its content_encoding")
    func contentEncoding() async throws {
        let rig = try WorkerRig("encoded") { _, _ in .done }
        let gzip: [UInt8] = [
            0x1F, 0x8B, 0x08, 0, 0, 0, 0, 0, 0, 3, 0xAB, 0xAE, 0x05, 0, 0x43, 0xBF, 0xA6, 0xA3, 2, 0,
        ]
        try await rig.run {
            try await running(rig.worker()) {
                for encoding in ["gzip", "br", "identity", "UTF-8"] {
                    var properties = MessageProperties(messageID: encoding, type: Probe.eventType)
                    properties.contentEncoding = encoding
                    let isPlain = encoding == "identity" || encoding == "UTF-8"
                    let message = OutgoingMessage(
                        exchange: rig.exchange,
                        routingKey: "",
                        properties: properties,
                        body: isPlain ? Array(#"{"number":1}"#.utf8) : gzip
                    )
                    #expect(await rig.publisher.publish(message, within: .seconds(20)) == .confirmed)
                }
                try await eventually("two are dead") { try await rig.count("encoded.dead") == 2 }
                try await eventually("two are done") { rig.handler.contexts.count == 2 }
            }
            for letter in try await rig.deadLetters() {
                #expect(letter.reason == "undecodable")
                #expect(letter.error?.contains("content_encoding is \"\(letter.id ?? "")\"") == true)
                #expect(letter.message.body == gzip)
            }
        }
    }

    @Test("the broker dead-letters a message at the delivery limit, and it can be listed")
    func deliveryLimit() async throws {
        let rig = try WorkerRig("limit") { _, _ in .done }
        try await rig.run {
            #expect(await rig.publish(id: "poison") == .confirmed)
            for _ in 0...20 {
                // The consumer receives the message and disconnects, as a crashing worker does.
                let consumer = Consumer(
                    settings: try .suite(),
                    queue: "limit",
                    prefetch: 1,
                    topology: Topology(),
                    logger: quiet
                )
                try await running(consumer) {
                    _ = await consumer.next()
                    consumer.stop()
                }
            }
            try await eventually("the broker dead-letters the message") { try await rig.count("limit.dead") == 1 }
            let letter = try #require(try await rig.deadLetters().first)
            #expect(letter.id == "poison")
            #expect(letter.reason == "delivery-limit")
        }
    }

    @Test("a stopping worker finishes and acknowledges the events in progress")
    func drain() async throws {
        let gate = Gate()
        let rig = try WorkerRig("drain") { _, _ in
            await gate.wait()
            return .done
        }
        try await rig.run {
            for number in 0..<10 { _ = await rig.publish(id: "\(number)") }
            let group = ServiceGroup(services: [try rig.worker(prefetch: 4)], logger: quiet)
            async let ended: Void = group.run()
            try await eventually("four are in progress") { rig.handler.contexts.count == 4 }
            await group.triggerGracefulShutdown()
            gate.open()
            try await ended
            let handled = rig.handler.contexts.count
            // The worker acknowledged exactly the events that it handled.
            try await eventually("the rest is in the queue") { try await rig.count("drain") == 10 - handled }
            while let rest = try await rig.inspector.get(from: "drain", within: .seconds(20)) {
                #expect(!rig.handler.contexts.map(\.eventID).contains(rest.properties.messageID ?? ""))
            }
        }
    }

    @Test("at the drain deadline, unfinished events return to the queue")
    func drainDeadline() async throws {
        let rig = try WorkerRig("stuck") { _, _ in
            // Finishes only when it is cancelled.
            await Gate().wait()
            return .retry("cancelled")
        }
        try await rig.run {
            _ = await rig.publish(id: "slow")
            let group = ServiceGroup(services: [try rig.worker(drain: .milliseconds(200))], logger: quiet)
            async let ended: Void = group.run()
            try await eventually("the event is in progress") { rig.handler.contexts.count == 1 }
            await group.triggerGracefulShutdown()
            try await ended
            try await eventually("it is back") { try await rig.count("stuck") == 1 }
        }
    }
}
