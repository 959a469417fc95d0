import Logging
import OrderEvents
import ServiceKit
import ServiceKitTesting
import ServiceLifecycle
import TestSupport
import Testing

@Suite("Handlers of a worker that is stopping", .timeLimit(.minutes(1)), .withoutDatabase)
struct ShutdownTests {
    private struct LateDelivery: Service {
        let worker: TestWorker
        let started = Gate()

        func run() async throws {
            started.open()
            try await gracefulShutdown()
            #expect(try await worker.deliver(Order.Created.example()) == .release)
        }
    }

    @Test("no external handler starts", arguments: [false, true])
    func external(hasReceipt: Bool) async throws {
        let program = WorkerProgram(service: "late", summary: "") { worker in
            if hasReceipt {
                worker.onExternal(Order.Created.self, timeout: .seconds(30)) { _, _ in .done }
            } else {
                worker.onExternalWithoutReceipt(Order.Created.self) { _, _ in .done }
            }
        }
        let delivery = LateDelivery(worker: try await TestWorker(program))
        let group = ServiceGroup(services: [delivery], logger: Logger(label: "test"))
        async let ended: Void = group.run()
        await delivery.started.wait()
        await group.triggerGracefulShutdown()
        try await ended
    }
}
