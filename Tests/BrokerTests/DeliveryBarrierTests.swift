import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Events that wait for earlier ones of another type", .serialized, .broker, .tags(.core, .rabbitMQ4))
struct DeliveryBarrierTests {
    private struct Cancellation: EventPayload, Codable {
        static let eventType = "probe.canceled"
    }

    private let barrier = DeliveryBarrier(Probe.eventType, waitsFor: Cancellation.eventType)
    /// Less than the barrier's timeout.
    private let promptly = Duration.seconds(4)

    @Test(
        "an event runs after the earlier handler, also if either of them must run alone",
        arguments: ["none", RetryHeaders.crashes, RetryHeaders.hung],
        ["none", RetryHeaders.crashes]
    )
    func order(header: String, headerOfCancellation: String) async throws {
        let end = Promise<ContinuousClock.Instant>()
        let start = Promise<ContinuousClock.Instant>()
        let rig = try WorkerRig("barrier-\(header)-\(headerOfCancellation)", delays: []) { _, _ in
            start.fulfill(.now)
            return .done
        }
        let cancel = EventHandler(Cancellation.self) { _, _ in
            try? await letPass(.milliseconds(300), because: "the handler is slow")
            end.fulfill(.now)
            return .done
        }
        try await rig.run {
            let headers: FieldTable = [headerOfCancellation: .int64(1)]
            #expect(await rig.publish(id: "a", type: Cancellation.eventType, headers: headers) == .confirmed)
            #expect(await rig.publish(id: "b", headers: [header: .int64(1)]) == .confirmed)
            try await running(rig.worker(handlers: [rig.handler.handler, cancel], barrier: barrier)) {
                try await eventually("both have run") { end.value != nil && start.value != nil }
            }
        }
        let pause = try #require(start.value) - #require(end.value)
        #expect((.zero..<promptly).contains(pause))
    }

    @Test("a handler that hangs delays only later events, and only once")
    func timeout() async throws {
        let starts = Mutex<[ContinuousClock.Instant]>([])
        let rig = try WorkerRig("barrier") { _, _ in
            starts.withLock { $0.append(.now) }
            return .done
        }
        let cancel = EventHandler(Cancellation.self) { _, _ in await Promise<HandlerResult>().wait() ?? .done }
        try await rig.run {
            for number in 0...10 {
                let type = number == 1 ? Cancellation.eventType : Probe.eventType
                #expect(await rig.publish(id: "\(number)", type: type) == .confirmed)
            }
            try await running(rig.worker(handlers: [rig.handler.handler, cancel], barrier: barrier)) {
                try await eventually("all others have run") { starts.withLock { $0.count } == 10 }
            }
        }
        let times = starts.withLock { $0 }
        #expect(times[1] - times[0] > promptly && times[9] - times[1] < promptly)
    }

    @Test("an event that is skipped, invalid, or waits for room in the dead letters delays no other")
    func withoutSuccess() async throws {
        let rig = try WorkerRig("barrier") { _, _ in .done }
        let cancel = EventHandler(Cancellation.self) { _, _ in .deadLetter("unknown product") }
        try await rig.run {
            let limit = #"{"max-length":1,"overflow":"reject-publish"}"#
            let policy = #"{"pattern":"^barrier[.]dead$","apply-to":"queues","definition":\#(limit)}"#
            try await TestBroker.current().host.manage("PUT", "policies/{vhost}/limit", policy)
            try await eventually("the queue is full") {
                await !rig.publisher.publish(message("", id: "x", key: "barrier.dead"), within: .seconds(5)).isConfirmed
            }
            let worker = try rig.worker(
                filter: #"id != "skipped""#,
                handlers: [rig.handler.handler, cancel],
                barrier: barrier
            )
            try await running(worker) {
                try await connected(worker.publisher, worker.consumer)
                for id in ["skipped", "", "failing"] {
                    #expect(await rig.publish(id: id, type: Cancellation.eventType) == .confirmed)
                }
                #expect(await rig.publish(id: "next") == .confirmed)
                try await eventually(within: promptly, "it runs") { rig.handler.contexts.count == 1 }
            }
        }
    }

    @Test("a new connection releases the deliveries of the lost one")
    func reconnection() async {
        for (epoch, type) in [(UInt32(1), Cancellation.eventType), (2, Probe.eventType)] {
            var properties = MessageProperties()
            properties.type = type
            let tag = DeliveryTag(epoch: epoch, number: 1)
            barrier.note(
                Delivery(
                    tag: tag,
                    wasRedelivered: false,
                    exchange: "",
                    routingKey: "",
                    properties: properties,
                    body: []
                )
            )
        }
        let start = ContinuousClock.now
        for epoch: UInt32 in [1, 2] { await barrier.wait(DeliveryTag(epoch: epoch, number: 2), type: Probe.eventType) }
        #expect(.now - start < promptly)
    }
}
