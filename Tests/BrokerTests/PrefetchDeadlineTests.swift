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
            try await running(rig.worker(prefetch: 5, maxPrefetchWait: .seconds(2))) {
                try await eventually("four run") { rig.handler.contexts.count == 4 }
                try await letPass(.milliseconds(2_100), because: "the fifth must wait for too long")
                gate.fulfill(())
                try await eventually("all have run") { rig.handler.contexts.count == 12 }
            }
        }
        let jobs = rig.handler.contexts
        #expect(jobs.suffix(4).map(\.eventID).contains("5") && Set(jobs.map(\.attempt)) == [1])
    }
}
