import BrokerNode
import RabbitMQ
import ServiceKit
import ServiceLifecycle
import Synchronization
import TestSupport
import Testing

@Suite("Stopping a worker while the broker is blocked or frozen", .privateBroker, .serialized, .tags(.rabbitMQ4))
struct StoppingTests {
    /// Stops a worker whose event finishes while its outcome cannot be published.
    private func stop(
        _ service: String,
        during fault: (TestBroker) async throws -> Void,
        end: (TestBroker) async throws -> Void
    ) async throws {
        let broker = try TestBroker.current()
        let gate = Gate()
        let rig = try WorkerRig(service, outcomes: "\(service).outcomes") { _, _ in
            await gate.wait()
            return .done
        }
        try await rig.run {
            #expect(await rig.publish(id: "unreported") == .confirmed)
            let group = ServiceGroup(services: [try rig.worker(drain: .seconds(1))], logger: quiet)
            let hasEnded = Flag()
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                tasks.addTask {
                    try await group.run()
                    hasEnded.raise()
                }
                try await eventually("the event is in progress") { rig.handler.contexts.count == 1 }
                try await fault(broker)
                gate.open()
                await group.triggerGracefulShutdown()
                do {
                    try await eventually(within: .seconds(20), "the worker has ended") { hasEnded.isRaised }
                } catch {
                    tasks.cancelAll()
                    Issue.record(error)
                }
                try await end(broker)
                try await tasks.waitForAll()
            }
        }
    }

    @Test("during an alarm, the worker ends after its closing timeout")
    func alarm() async throws {
        try await stop("alarm") { broker in
            try await broker.setMemoryAlarm(true)
        } end: { broker in
            try await broker.setMemoryAlarm(false)
        }
    }

    @Test("after the drain timeout, a worker does not handle the other events that it has received")
    func prefetchedEvents() async throws {
        let gate = Gate()
        let rig = try WorkerRig("prefetched") { _, _ in
            // Until the task is cancelled.
            await gate.wait()
            return .done
        }
        try await rig.run {
            for number in 0..<60 { #expect(await rig.publish(id: "event-\(number)") == .confirmed) }
            let group = ServiceGroup(services: [try rig.worker(drain: .seconds(1))], logger: quiet)
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                tasks.addTask { try await group.run() }
                try await eventually("four events are being handled") { rig.handler.contexts.count == 4 }
                await group.triggerGracefulShutdown()
                try await tasks.waitForAll()
            }
            #expect(rig.handler.contexts.count == 4)
            try await eventually("the other events are back in the queue") {
                try await rig.count("prefetched") == 56
            }
        }
    }

    @Test("with a frozen broker, an idle worker does not wait until the drain deadline")
    func frozenIdle() async throws {
        let broker = try TestBroker.current()
        let rig = try WorkerRig("idle") { _, _ in .done }
        try await rig.run {
            // With this heartbeat, the client notices a frozen broker only after a minute.
            let worker = try rig.worker(drain: .seconds(3_600), heartbeat: .seconds(30))
            let group = ServiceGroup(services: [worker], logger: quiet)
            let hasEnded = Flag()
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                tasks.addTask {
                    try await group.run()
                    hasEnded.raise()
                }
                try await eventually("the worker is connected") { worker.status.isOpen }
                await broker.node.pause()
                await group.triggerGracefulShutdown()
                do {
                    try await eventually(within: .seconds(40), "the worker has ended") { hasEnded.isRaised }
                } catch {
                    tasks.cancelAll()
                    Issue.record(error)
                }
                await broker.node.resume()
                try await tasks.waitForAll()
            }
        }
    }

    @Test("with a frozen broker, the worker ends after the drain deadline and its closing timeout")
    func frozen() async throws {
        try await stop("frozen") { broker in
            await broker.node.pause()
        } end: { broker in
            await broker.node.resume()
        }
    }
}

/// Whether something has happened.
private final class Flag: Sendable {
    private let state = Mutex(false)

    var isRaised: Bool { state.withLock { $0 } }

    func raise() { state.withLock { $0 = true } }
}
