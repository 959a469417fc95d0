import OrderEvents
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

@Suite("The cause of a refusal", .timeLimit(.minutes(1)))
struct PushbackTests {
    private let directory: TemporaryDirectory
    private let pushback: Pushback
    private let breaker = CircuitBreaker("smtp", BreakerPolicy(), logger: nil, metrics: PrometheusRegistry())

    init() throws {
        directory = try TemporaryDirectory()
        let database = try Database.open(
            TestDatabase.location(directory.text(of: "notification.db")),
            migrations: EventReceipts.migrations + NotificationClaims.migrations
        )
        pushback = Pushback(transport: "smtp", connections: 4, database: database, logger: Screen().logger)
    }

    @Test("a message that is refused before and after an accepted one is a dead letter if no other follows")
    func lastMessage() async {
        #expect(await pushback.run("a", behind: breaker) { _ in await refuseTwice("a") } == .deadLetter("554"))
    }

    @Test("it is not a dead letter while another message is on its way to the server, however slowly")
    func slowFollower() async {
        let (hasBegun, isRefused) = (Gate(), Gate())
        async let follower = pushback.run("slow", behind: breaker) { deadline in
            hasBegun.open()
            await isRefused.wait()
            // The second turn comes after the first wait for other messages, which takes 1 s.
            let rate = SendRateLimiter(perSecond: 0.7)
            for _ in 0..<2 { #expect(await rate.wait(until: deadline) == nil) }
            return await send("slow", isAccepted: true)
        }
        await hasBegun.wait()
        var attempts = 0
        let result = await pushback.run("a", behind: breaker) { _ in
            attempts += 1
            defer { isRefused.open() }
            return attempts == 1 ? await refuseTwice("a") : await send("a", isAccepted: true)
        }
        #expect(await [result, follower] == [.done, .done])
    }

    private func refuseTwice(_ id: String) async -> SendResult {
        _ = await send(id, isAccepted: false)
        _ = await send("between", isAccepted: true)
        return await send(id, isAccepted: false)
    }

    private func send(_ id: String, isAccepted: Bool) async -> SendResult {
        let error = await pushback.observe(id, to: "\(id)@x.example") {
            isAccepted ? nil : TransportError(kind: .rejected, reason: "554")
        }
        return error.map(SendResult.failed) ?? .finished(.serverWorks(.done))
    }
}
