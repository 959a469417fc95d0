import OrderEvents
import RabbitMQ
import ServiceKitTesting
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Events that an operator sends with --again", .withoutDatabase)
struct RepeatTests {
    private struct Call: EventPayload, Codable { static let eventType: String = "test.call" }
    private struct Write: EventPayload, Codable { static let eventType: String = "test.write" }

    private final class Calls: Sendable { let count: Mutex<Int> = Mutex(0) }

    private func worker(isPermitted: Bool, _ calls: Calls) async throws -> TestWorker {
        let table = Migration("test-1", sql: "CREATE TABLE writes (x BIGINT)")
        let program = WorkerProgram(service: "test", summary: "", migrations: [table]) { worker in
            if isPermitted { worker.permitRepeats() }
            worker.onExternal(Call.self, timeout: .seconds(10)) { _, context in
                calls.count.withLock { $0 += 1 }
                context.store { try $0.execute(sql: "INSERT INTO writes VALUES (1)") }
                return .done
            }
            worker.on(Write.self) { _, tx in
                try tx.execute(sql: "INSERT INTO writes VALUES (2)")
                return .done
            }
        }
        return try await TestWorker(program)
    }

    private func sendAgain(_ type: String, id: String, to worker: TestWorker) async throws -> HandlerResult {
        let properties = MessageProperties(headers: [EventHeaders.again: .bool(true)], messageID: id, type: type)
        return try await worker.worker.handle(properties, body: Array("{}".utf8), attempt: 1)
    }

    @Test("only the call is repeated, and only if the service permits it", arguments: [false, true])
    func repeated(isPermitted: Bool) async throws {
        let calls = Calls()
        let worker = try await worker(isPermitted: isPermitted, calls)
        for type in [Call.eventType, Write.eventType, Call.eventType, Write.eventType] {
            #expect(try await sendAgain(type, id: type, to: worker) == .done)
        }
        #expect(calls.count.withLock { $0 } == (isPermitted ? 2 : 1))
        #expect(try await worker.query(sql: "SELECT x FROM writes ORDER BY x", as: Int.self) == [1, 2])
    }

    @Test("a call is also repeated if its receipt has expired, but nothing is written")
    func expired() async throws {
        let calls = Calls()
        let worker = try await worker(isPermitted: true, calls)
        try await worker.database.write {
            try $0.enqueue(sql: "INSERT INTO retention_horizons (kind, before_ms) VALUES ('data', \(Timestamp.now))")
        }
        let id = UUIDv7(at: Timestamp(milliseconds: Timestamp.now.milliseconds - 60_000)).description
        #expect(try await sendAgain(Call.eventType, id: id, to: worker) == .done)
        #expect(try await sendAgain(Write.eventType, id: id, to: worker) == EventReceipts.expired)
        #expect(calls.count.withLock { $0 } == 1)
        #expect(try await worker.query(sql: "SELECT x FROM writes", as: Int.self).isEmpty)
    }
}
