import Operations
import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Outcomes on a real broker", .serialized, .broker, .tags(.rabbitMQ4))
struct OutcomeTests {
    /// Takes all outcomes from the queue.
    private func outcomes(_ queue: String, _ broker: BrokerAdmin) async throws -> [Outcome] {
        var outcomes: [Outcome] = []
        while let delivery = try await broker.get(from: queue, within: .seconds(20)) {
            #expect(delivery.properties.type == "worker.outcomes")
            outcomes += try OutcomeBatch(json: delivery.body, version: 1).outcomes
            broker.settle(delivery.tag, .acknowledge)
        }
        return outcomes
    }

    @Test("the worker reports the outcome of every attempt")
    func everyState() async throws {
        let rig = try WorkerRig("reported", outcomes: "reported.outcomes") { event, context in
            switch event.number {
            case 1: .done
            case 2: .done("Remaining stock: 48")
            case 3: .rejected("Out of stock")
            case 4: context.attempt == 1 ? .retry("not yet") : .done("at last")
            default: .deadLetter("never")
            }
        }
        let copy = Topology(
            queues: [QueueDeclaration("reported.copy", arguments: ["x-queue-type": "quorum"])],
            bindings: [Binding(exchange: "reported.outcomes", queue: "reported.copy")]
        )
        try await rig.run {
            try await rig.inspector.apply(copy, within: .seconds(20))
            var reported: [Outcome] = []
            try await running(rig.worker()) {
                for number in 1...5 {
                    let body = #"{"number":\#(number)}"#
                    #expect(await rig.publish(id: "e\(number)", body: body) == .confirmed)
                }
                try await eventually("six outcomes are reported, not \(reported)") {
                    reported += try await outcomes("reported.copy", rig.inspector)
                    return reported.count >= 6
                }
            }
            let lines = reported.map { "\($0.eventID) \($0.state.rawValue) \($0.attempt) \($0.detail ?? "-")" }
            #expect(
                lines.sorted() == [
                    "e1 done 1 -", "e2 done 1 Remaining stock: 48", "e3 rejected 1 Out of stock",
                    "e4 done 2 at last", "e4 retrying 1 not yet", "e5 dead-lettered 1 never",
                ]
            )
            let retrying = try #require(reported.first { $0.state == .retrying })
            #expect(retrying.nextAt?.milliseconds == retrying.at.milliseconds + 100)
            #expect(reported.allSatisfy { $0.eventType == Probe.eventType && $0.at.milliseconds > 1_700_000_000_000 })
        }
    }

    @Test("an event whose copy does not fit into a frame is reported as dead-lettered")
    func unsendableCopy() async throws {
        let rig = try WorkerRig("oversized", outcomes: "oversized.outcomes") { _, _ in .deadLetter("never") }
        let copy = Topology(
            queues: [QueueDeclaration("oversized.copy", arguments: ["x-queue-type": "quorum"])],
            bindings: [Binding(exchange: "oversized.outcomes", queue: "oversized.copy")]
        )
        try await rig.run {
            try await rig.inspector.apply(copy, within: .seconds(20))
            try await running(rig.worker()) {
                // With this header, the frame has no room for the headers that describe the failure.
                let filler: FieldTable = ["filler": .string(String(repeating: "x", count: 130_900))]
                #expect(await rig.publish(id: "full", headers: filler) == .confirmed)
                var reported: [Outcome] = []
                try await eventually("its outcome is reported") {
                    reported += try await outcomes("oversized.copy", rig.inspector)
                    return !reported.isEmpty
                }
                #expect(reported.map(\.eventID) == ["full"] && reported.map(\.state) == [.deadLettered])
            }
        }
    }

    @Test("without a queue for outcomes, the worker continues")
    func unboundOutcomes() async throws {
        let rig = try WorkerRig("unbound", outcomes: "unbound.outcomes") { _, _ in .done }
        try await rig.run {
            try await running(rig.worker()) {
                for number in 0..<300 { #expect(await rig.publish(id: "e\(number)") == .confirmed) }
                try await eventually("all are done") {
                    let left = try await rig.count("unbound")
                    return rig.handler.contexts.count == 300 && left == 0
                }
            }
        }
    }

    @Test("after an outage, outcomes that accumulate do not wait for the publisher's next attempt to connect")
    func afterOutage() async throws {
        var settings = try BrokerSettings.suite()
        let inspector = BrokerAdmin(settings: settings, logger: quiet)
        try await FaultProxy.with(upstream: settings.endpoints[0].port) { proxy in
            settings.endpoints[0].port = proxy.port
            await proxy.refuseConnections()
            let publisher = Publisher(
                settings: settings,
                topology: Topology(
                    exchanges: [ExchangeDeclaration("outage", kind: .fanout)],
                    queues: [QueueDeclaration("outage", arguments: ["x-queue-type": "quorum"])],
                    bindings: [Binding(exchange: "outage", queue: "outage")]
                ),
                backoff: Backoff(base: .seconds(3_600), limit: .seconds(3_600)),
                logger: quiet
            )
            let reporter = OutcomeReporter(
                service: "outage",
                exchange: "outage",
                publisher: publisher,
                durable: nil,
                metrics: PrometheusRegistry()
            )
            try await running(publisher, inspector) {
                try await eventually("the first attempt fails") { "\(publisher.status)".hasPrefix("not connected") }
                try await proxy.acceptConnections()
                let ids = (1...2_000).map { "e\($0)" }
                for id in ids {
                    reporter.report(
                        Outcome(eventID: id, eventType: "probe.sent", subject: nil, state: .done, attempt: 1, at: .now)
                    )
                }
                try await eventually("the publisher connects") { publisher.status.isOpen }
                reporter.finish()
                await reporter.run()
                #expect(try await outcomes("outage", inspector).map(\.eventID) == ids)
            }
        }
    }

    @Test("a postponed event comes back, and the attempt is not counted")
    func postponed() async throws {
        let rig = try WorkerRig("postponed", delays: [.milliseconds(100)]) { _, context in
            let isEarly = context.envelope.properties.headers["x-death"] == nil
            return isEarly ? .postpone("the server is away", after: .milliseconds(50)) : .done
        }
        try await rig.run {
            try await running(rig.worker()) {
                #expect(await rig.publish(id: "later") == .confirmed)
                try await eventually("two deliveries") { rig.handler.contexts.count == 2 }
                try await eventually("nothing is left") { try await rig.count("postponed") == 0 }
            }
            #expect(rig.handler.contexts.map(\.attempt) == [1, 1])
            #expect(rig.handler.contexts[1].envelope.properties.headers["retry-error"] == nil)
            #expect(try await rig.count("postponed.dead") == 0)
        }
    }

    @Test("a released event is delivered again at once")
    func released() async throws {
        let deliveries = Mutex(0)
        let rig = try WorkerRig("released") { _, _ in
            deliveries.withLock { count in
                count += 1
                return count == 1 ? .release : .done
            }
        }
        try await rig.run {
            try await running(rig.worker()) {
                #expect(await rig.publish(id: "again") == .confirmed)
                try await eventually("two deliveries") { rig.handler.contexts.count == 2 }
                try await eventually("nothing is left") { try await rig.count("released") == 0 }
            }
        }
    }

    @Test("an event of a newer version is a dead letter that names the version")
    func newerVersion() async throws {
        let rig = try WorkerRig("newer") { _, _ in .done }
        try await rig.run {
            try await running(rig.worker()) {
                var event = StoredEvent(
                    id: "from tomorrow",
                    type: Probe.eventType,
                    version: 2,
                    source: "/test",
                    subject: "s",
                    at: .now,
                    body: Array(#"{"number":1}"#.utf8)
                )
                for version in [2, 1] {
                    event.version = version
                    let message = event.message(exchange: rig.exchange)
                    #expect(await rig.publisher.publish(message, within: .seconds(20)) == .confirmed)
                }
                try await eventually("one is dead") { try await rig.count("newer.dead") == 1 }
                try await eventually("one is done") { rig.handler.contexts.count == 1 }
            }
            let letter = try #require(try await rig.deadLetters().first)
            #expect(letter.reason == "undecodable")
            #expect(letter.error?.contains("version 2 of probe.sent is newer than 1") == true)
        }
    }
}
