import Logging
import RabbitMQ
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Jobs that wait in a worker", .serialized, .broker, .tags(.core, .rabbitMQ4))
struct PrefetchDeadlineTests {
    @Test("a job that has waited for too long returns to the end of the queue, and uses up no attempt")
    func returnsToQueue() async throws {
        let gate = Promise<Void>()
        let rig = try WorkerRig("prefetch") { _, _ in
            _ = await gate.wait()
            return .done
        }
        try await rig.run {
            // Four run, the fifth waits in the worker, and the others in the queue.
            for number in 1...12 { #expect(await rig.publish(id: "\(number)") == .confirmed) }
            try await running(rig.worker(prefetch: 5, jobs: jobs(of: rig))) {
                try await eventually("four run") { rig.handler.contexts.count == 4 }
                try await letPass(.milliseconds(2_100), because: "the fifth must wait for too long")
                gate.fulfill(())
                try await eventually("all have run") { rig.handler.contexts.count == 12 }
            }
        }
        let calls = rig.handler.contexts
        #expect(calls.suffix(4).map(\.eventID).contains("5") && Set(calls.map(\.attempt)) == [1])
    }

    /// With this timeout, a job may wait for 2 s.
    private func jobs(of rig: WorkerRig) throws -> HTTPJobs {
        let context = ProgramContext(name: "test", logger: .silent)
        let setup = WorkerSetup(
            service: rig.service,
            database: rig.database,
            outbox: Outbox(rig.database, broker: try .suite(), metrics: context.metrics, logger: .silent),
            keys: .open,
            settings: WorkerSettings(),
            context: context
        )
        return HTTPJobs(
            timeout: .seconds(1_198),
            hasFixedPrefetch: true,
            schedule: EndpointSchedule(),
            breaker: setup.circuitBreaker("endpoint"),
            in: setup
        )
    }
}
