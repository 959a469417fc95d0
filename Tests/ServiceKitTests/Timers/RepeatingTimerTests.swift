import OrderEvents
import ServiceKit
import ServiceKitTesting
import TestSupport
import Testing

@Suite("Repeating timers and subjects", .sqliteOnly)
struct RepeatingTimerTests {
    private struct Tick: EventPayload, Codable {
        static let eventType = "clock.tick"
        var text = ""
    }

    private func worker(_ schedule: @escaping @Sendable (WorkerSetup) -> Void) async throws -> TestWorker {
        try await TestWorker(
            WorkerProgram(service: "clock", summary: "") { worker in
                schedule(worker)
                worker.on(Tick.self) { _, _, context in context.subject.map { .done($0) } ?? .deadLetter("failed") }
            }
        )
    }

    @Test("a timer repeats without a first event, also after a dead letter")
    func repeats() async throws {
        let hourly = try await worker { $0.schedule(Tick(), every: .seconds(3_600)) }
        for hours in [3, 1] { #expect(try await hourly.advance(by: .seconds(hours * 3_600)).count == hours) }
        let daily = try await worker { $0.schedule(Tick(), dailyAt: "02:30") }
        #expect(try await daily.advance(by: .seconds(364 * 86_400)).count == 364)
    }

    @Test("an invalid schedule prevents the start")
    func invalid() async {
        await #expect(throws: StartError.self) { try await worker { $0.schedule(Tick(), dailyAt: "24:00") } }
        await #expect(throws: StartError.self) { try await worker { $0.schedule(Tick(), every: .zero) } }
        await #expect(throws: StartError.self) {
            try await worker { $0.schedule(Tick(text: String(repeating: "a", count: 300_000)), dailyAt: "7:00") }
        }
        await #expect(throws: StartError.self) {
            try await worker { $0.schedule(Order.Created.example(), dailyAt: "7:00") }
        }
    }

    @Test("a test can give an event a subject")
    func subject() async throws {
        #expect(try await worker { _ in }.deliver(Tick(), subject: "order-1") == .done("order-1"))
    }
}
