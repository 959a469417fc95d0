import Logging
import Operations
import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Retries and dead letters")
struct RetryTests {
    @Test("an event is tried once, then once after each delay")
    func schedule() throws {
        let schedule = try RetrySchedule(delays: [.seconds(1), .seconds(5)])
        #expect((0...3).map { schedule.delay(afterAttempts: $0) } == [nil, .seconds(1), .seconds(5), nil])
        #expect(try RetrySchedule(delays: []).delay(afterAttempts: 1) == nil)
    }

    @Test("a requested delay selects the shortest retry queue that is long enough, otherwise the longest")
    func requestedDelay() {
        let schedule = RetrySchedule.standard
        #expect(schedule.delay(afterAttempts: 1, requested: .seconds(20)) == .seconds(30))
        #expect(schedule.delay(afterAttempts: 4, requested: .milliseconds(1)) == .seconds(1))
        #expect(schedule.delay(afterAttempts: 1, requested: .seconds(99_999)) == .seconds(600))
        #expect(schedule.delay(afterAttempts: 6, requested: .seconds(1)) == nil)
    }

    @Test("invalid delays are refused", arguments: [Duration.zero, .seconds(86_401), .microseconds(10_500)])
    func invalidDelay(delay: Duration) {
        #expect(throws: InvalidValue.self) { try RetrySchedule(delays: [delay]) }
    }

    @Test("the topology of a service is the documented one")
    func topology() throws {
        let service = ServiceTopology("inventory")
        let topology = service.topology(retry: try RetrySchedule(delays: [.seconds(5)]))
        #expect(
            topology.description == """
                exchange inventory.failures direct durable
                queue    inventory.dead durable x-queue-type=quorum x-delivery-limit=2000000000
                queue    inventory durable x-queue-type=quorum x-delivery-limit=20 \
                x-dead-letter-exchange=inventory.failures x-dead-letter-routing-key=dead \
                x-dead-letter-strategy=at-least-once x-overflow=reject-publish
                queue    inventory.retry.5s durable x-queue-type=quorum x-message-ttl=5000 \
                x-dead-letter-exchange=inventory.failures x-dead-letter-routing-key=retry \
                x-dead-letter-strategy=at-least-once x-overflow=reject-publish \
                x-delivery-limit=2000000000
                binding  inventory.failures -> inventory.dead [dead]
                binding  inventory.failures -> inventory [retry]
                binding  inventory.failures -> inventory.retry.5s [retry.5s]
                binding  orders.events -> inventory
                """
        )
    }

    @Test("a login has access to the objects of its own service and to the shared exchanges")
    func permissions() {
        let permissions = ServiceTopology("mail-room").permissions()
        #expect(permissions.configure == #"^mail-room(\..*)?$"#)
        #expect(permissions.write == #"^(mail-room(\..*)?|orders\.outcomes)$"#)
        #expect(permissions.read == #"^(mail-room(\..*)?|orders\.events)$"#)
    }

    @Test("a copy keeps everything except what the broker wrote or would act on")
    func copies() {
        let event = StoredEvent.sample.message(exchange: "").properties
        var properties = event
        properties.headers["x-death"] = .array([.table(["reason": "expired"])])
        properties.headers["x-first-death-queue"] = "inventory"
        properties.headers["x-last-death-reason"] = "expired"
        properties.headers["x-delivery-count"] = 3
        properties.headers["CC"] = .array(["dead"])
        properties.headers["tenant"] = .uint16(7)
        properties.expiration = "1"
        properties.userID = "shop"
        properties.deliveryMode = .transient
        let copy = Delivery.sample(properties, body: "body")
            .failedCopy(exchange: "inventory.failures", routingKey: "retry.5s", attempts: 2, error: "a\nb", at: "now")
        #expect(copy.body == Array("body".utf8))
        var expected = event
        expected.headers["tenant"] = .uint16(7)
        expected.headers["retry-attempt"] = 2
        expected.headers["retry-first-failed-at"] = "now"
        expected.headers["retry-last-failed-at"] = "now"
        expected.headers["retry-error"] = "a b"
        #expect(copy.properties == expected)
    }

    @Test("a dead letter has the time of the first and of the last failure")
    func deadLetter() throws {
        let first = Delivery.sample(StoredEvent.sample.message(exchange: "").properties)
            .failedCopy(exchange: "", routingKey: "", attempts: 1, error: "one", at: "t1")
        var second = Delivery.sample(first.properties)
            .failedCopy(
                exchange: "",
                routingKey: "",
                attempts: 2,
                error: "Unknown product",
                at: "2026-01-01T00:00:00.000Z"
            )
        second.properties.headers["dead-letter-reason"] = "exhausted"
        let letter = DeadLetter(.sample(second.properties))
        #expect(letter.reason == "exhausted" && letter.error == "Unknown product" && letter.attempts == 2)
        #expect(letter.firstFailedAt == "t1" && letter.lastFailedAt == "2026-01-01T00:00:00.000Z")

        let later = try #require(Timestamp("2026-01-01T01:00:00Z"))
        for filter in [
            DeadLetterFilter(), DeadLetterFilter(id: letter.id), DeadLetterFilter(type: "order.created"),
            DeadLetterFilter(reason: "exhausted", error: "unknown PRODUCT"),
            DeadLetterFilter(olderThan: .seconds(3_600)),
        ] {
            #expect(filter.selects(letter, now: later))
        }
        for filter in [
            DeadLetterFilter(id: "x"), DeadLetterFilter(type: "x"), DeadLetterFilter(reason: "permanent"),
            DeadLetterFilter(reason: "exhausted", error: "x"), DeadLetterFilter(olderThan: .seconds(3_601)),
        ] {
            #expect(!filter.selects(letter, now: later))
        }
    }

    @Test("a message that the broker itself dead-lettered has a readable error")
    func deliveryLimit() {
        func letter(failedAt seconds: UInt64) -> DeadLetter {
            let death: FieldTable = ["reason": "delivery_limit", "queue": "inventory", "time": .timestamp(seconds)]
            return DeadLetter(
                .sample(MessageProperties(headers: ["x-death": .array([.table(death)])], messageID: "1", type: "t"))
            )
        }
        let first = letter(failedAt: 0)
        #expect(first.reason == "delivery-limit" && first.error?.contains("crashed") == true)
        #expect(first.lastFailedAt == "1970-01-01T00:00:00.000Z")
        // Any program with a login can publish this header.
        #expect(letter(failedAt: .max).lastFailedAt == "9999-12-31T23:59:59.000Z")
    }

    @Test(
        "invalid attempt headers count as no attempt",
        arguments: [FieldValue.int64(-1), .int64(.max), "7", .void, .double(2)]
    )
    func invalidAttempts(value: FieldValue) {
        #expect(RetryHeaders.attempts(in: ["retry-attempt": value]) == 0)
    }

    @Test("text for headers and logs is one line without control characters")
    func singleLine() {
        let text = "a\r\n\u{1B}[2J\u{0}\u{9B}\u{2028}\u{2029}\u{202E}\u{2066}\u{7F}z"
        #expect(text.singleLine(limit: 100) == "a   [2J       z")
        #expect(String(repeating: "é", count: 1_000).singleLine(limit: 1_024).utf8.count == 1_024)
        #expect(("x" + String(repeating: "é", count: 1_000)).singleLine(limit: 1_024).utf8.count == 1_023)
    }

    @Test(
        "a line that is cut ends with an ellipsis, within its limit",
        arguments: [
            ("12345678", "12345678"), ("123456789", "12345…"), ("1234é789", "1234…"), ("12345678😀", "12345…"),
            ("12345…", "12345…"), ("1234567\u{2028}", "1234567 "),
        ]
    )
    func shortenedLine(text: String, line: String) {
        #expect(text.shortenedLine(limit: 8) == line)
    }

    @Test("a possible poison message is handled alone, and a crash during that time is detected")
    func poisonMessages() async throws {
        let directory = try TemporaryDirectory("poison")
        let database = try Database.open(
            TestDatabase.location("\(directory.path)/worker.db"),
            migrations: [PoisonMessages.migration]
        )
        let messages = PoisonMessages(database, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        final class Handlers: Sendable {
            let running = Mutex((now: 0, isAlone: false, overlaps: 0))
        }
        let handlers = Handlers()
        await withTaskGroup(of: Void.self) { group in
            for number in 0..<200 {
                group.addTask {
                    if number % 10 == 0 {
                        await messages.runExclusively {
                            handlers.running.withLock { running in
                                if running.now > 0 || running.isAlone { running.overlaps += 1 }
                                running.isAlone = true
                            }
                            await Task.yield()
                            handlers.running.withLock { $0.isAlone = false }
                        }
                    } else {
                        await messages.beginConcurrentRuns(1)
                        handlers.running.withLock { running in
                            if running.isAlone { running.overlaps += 1 }
                            running.now += 1
                        }
                        await Task.yield()
                        handlers.running.withLock { $0.now -= 1 }
                        messages.endConcurrentRun()
                    }
                }
            }
        }
        #expect(handlers.running.withLock { $0.overlaps } == 0)

        #expect(await messages.begin("1", while: { true }) == false)
        #expect(await messages.begin("1", while: { true }) == true, "the worker crashed before end()")
        await messages.end("1")
        #expect(await messages.begin("1", while: { true }) == false)
    }
}
