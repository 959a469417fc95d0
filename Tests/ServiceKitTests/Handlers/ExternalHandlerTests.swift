import Dispatch
import FoundationEssentials
import OrderEvents
import ServiceKit
import ServiceKitTesting
import Synchronization
import TestSupport
import Testing

@Suite("Handlers whose effect is outside the database", .timeLimit(.minutes(2)), .sqliteOnly)
struct ExternalHandlerTests {
    private struct Failure: Error {}

    /// Publishes an event and stores a note, then calls the function.
    private func worker(
        timeout: Duration = .seconds(60),
        breaker policy: BreakerPolicy? = nil,
        _ result: @escaping @Sendable (ExternalContext) async throws -> HandlerResult
    ) async throws -> TestWorker {
        try await TestWorker(
            notes { worker in
                let breaker = policy.map { worker.circuitBreaker("bank", policy: $0) }
                worker.onExternal(Order.Created.self, timeout: timeout, breaker: breaker) { order, context in
                    context.publish(Charged(order.order))
                    context.store { try $0.enqueue(sql: "INSERT INTO notes VALUES (\(order.id))") }
                    return try await result(context)
                }
            }
        )
    }

    @Test("a repeated event does not run the handler", arguments: [HandlerResult.done("ok"), .rejected("no")])
    func once(result: HandlerResult) async throws {
        let runs = Atomic(0)
        let worker = try await worker { _ in
            runs.add(1, ordering: .relaxed)
            return result
        }
        let order = Order.Created.example()
        for _ in 1...2 { #expect(try await worker.deliver(order, id: "e") == result) }
        #expect(runs.load(ordering: .relaxed) == 1)
        #expect(try await worker.notes == [order.id])
        #expect(try await worker.published(Charged.self) == [Charged(order.order)])
    }

    @Test("more handlers than there are cores can block at once, from their first line", arguments: [true, false])
    func blocking(hasReceipt: Bool) async throws {
        let count = ProcessInfo.processInfo.activeProcessorCount + 16
        let entered = DispatchGroup()
        for _ in 0..<count { entered.enter() }
        // All tests start at once, so a delivery can wait a minute for a thread.
        let deadline = DispatchTime.now() + .seconds(100)
        @Sendable func waitForAll() -> HandlerResult {
            entered.leave()
            return entered.wait(timeout: deadline) == .success ? .done : .rejected("the others could not start")
        }
        let worker = try await TestWorker(
            notes { worker in
                guard hasReceipt else {
                    return worker.onExternalWithoutReceipt(Order.Created.self) { _, _ in waitForAll() }
                }
                worker.onExternal(Order.Created.self, timeout: .seconds(110)) { _, _ in waitForAll() }
            }
        )
        try await withThrowingTaskGroup { group in
            for number in 0..<count {
                group.addTask { try await worker.deliver(Order.Created.example(), id: "e\(number)") }
            }
            for try await result in group { #expect(result == .done) }
        }
    }

    @Test("deliveries at the same time publish and store once")
    func concurrently() async throws {
        let worker = try await worker { _ in .done }
        let order = Order.Created.example()
        try await withThrowingDiscardingTaskGroup { group in
            for _ in 1...20 { group.addTask { try await worker.deliver(order, id: "e") } }
        }
        #expect(try await worker.published(Charged.self).count == 1)
    }

    @Test("a failed attempt publishes and stores nothing")
    func failures() async throws {
        let worker = try await worker { context in
            switch context.attempt {
            case 1: throw Failure()
            case 2: throw ServerUnavailable("busy", retryAfter: .seconds(20))
            case 3: return .deadLetter("never")
            default: return .done
            }
        }
        let order = Order.Created.example()
        let results: [HandlerResult] = [.retry("Failure()"), .retry("busy", after: .seconds(20)), .deadLetter("never")]
        for (attempt, result) in zip(1..., results) {
            #expect(try await worker.deliver(order, id: "e", attempt: attempt) == result)
        }
        #expect(try await worker.notes.isEmpty)
        #expect(try await worker.published(Charged.self).isEmpty)
        #expect(try await worker.deliver(order, id: "e", attempt: 4) == .done)
        #expect(try await worker.notes == [order.id])
    }

    @Test("a handler that exceeds its timeout is cancelled, and its late result is ignored")
    func timeout() async throws {
        let (ends, end) = AsyncStream.makeStream(of: Void.self)
        let worker = try await worker(timeout: .milliseconds(20)) { _ in
            let (forever, continuation) = AsyncStream.makeStream(of: Void.self)
            for await _ in forever {}
            continuation.finish()
            end.finish()
            return .done
        }
        #expect(try await worker.deliver(Order.Created.example()) == .retry("the handler did not finish within 20ms"))
        for await _ in ends {}
        #expect(try await worker.notes.isEmpty)
    }

    @Test("while the server is unavailable, an event waits; it takes effect once afterwards")
    func breaker() async throws {
        let runs = Atomic(0)
        let worker = try await worker(breaker: BreakerPolicy(failures: 2, pause: .milliseconds(1))) { _ in
            guard runs.add(1, ordering: .relaxed).newValue > 4 else { throw ServerUnavailable("down") }
            return .done
        }
        for _ in 1...2 { #expect(try await worker.deliver(Order.Created.example()) == .retry("down")) }
        #expect(try await worker.request("/health/ready").body.contains(#""bank":"events wait: down""#))
        let order = Order.Created.example()
        #expect(try await worker.deliver(order) == .done)
        #expect(runs.load(ordering: .relaxed) == 5)
        #expect(try await worker.notes == [order.id])
        #expect(try await worker.request("/health/ready").status == 200)
    }

    @Test("errors that concern single events do not open the breaker")
    func otherErrors() async throws {
        let worker = try await worker(breaker: BreakerPolicy(failures: 1)) { _ in throw Failure() }
        #expect(try await worker.deliver(Order.Created.example()) == .retry("Failure()"))
        #expect(try await worker.request("/health/ready").status == 200)
    }
}
