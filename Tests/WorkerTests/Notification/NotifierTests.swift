import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

/// Keeps the messages that were sent; the first attempts fail as given.
final class RecordingTransport: Transport {
    let successNote = "Recorded"
    let needsAddress: Bool
    private let messages = Mutex<[Message]>([])
    private let failures: Mutex<[CallFailure.Kind]>
    private let retryAfter: Duration?

    init(
        failures: [CallFailure.Kind] = [],
        retryAfter: Duration? = .seconds(7),
        needsAddress: Bool = false
    ) {
        self.failures = Mutex(failures)
        self.retryAfter = retryAfter
        self.needsAddress = needsAddress
    }

    var sent: [Message] { messages.withLock { $0 } }

    func send(_ message: Message) async throws(CallFailure) {
        let failure = failures.withLock { $0.isEmpty ? nil : $0.removeFirst() }
        if let failure { throw CallFailure(failure, "\(failure)", retryAfter: retryAfter) }
        messages.withLock { $0.append(message) }
    }
}

@Suite("Notifier", .timeLimit(.minutes(1)))
struct NotifierTests {
    private let directory: TemporaryDirectory
    private let screen = Screen()
    private let metrics = PrometheusRegistry()

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func open(_ migrations: [Migration]) throws -> Database {
        try Database.open(TestDatabase.location(directory.text(of: "notification.db")), migrations: migrations)
    }

    private func claims() throws -> NotificationClaims {
        let migrations = EventReceipts.migrations + NotificationClaims.migrations
        return NotificationClaims(database: try open(migrations))
    }

    private func notifier(_ transport: any Transport) throws -> Notifier {
        let policy = BreakerPolicy()
        let breaker = CircuitBreaker("test", policy, logger: screen.logger, metrics: metrics)
        breaker.changeLimits { $0.comparisonTime = .zero }
        let outlet = Outlet(transport: transport, breaker: breaker)
        let customers = CustomerDirectory(["5": Customer(phone: "+49 30 1", channel: .sms, language: "de")])
        return Notifier(
            composer: MessageComposer(
                templates: try Templates(directory: shipped("templates")),
                customers: customers,
                defaultLanguage: "en",
                onlySMS: false,
                usesSMS: false
            ),
            outlets: Outlets(email: outlet, sms: outlet),
            claims: try claims(),
            databaseGuard: DatabaseGuard(logger: screen.logger, metrics: metrics),
            logger: screen.logger,
            metrics: metrics
        )
    }

    @Test("an event that is older than the receipts sends no second message")
    func expired() async throws {
        let transport = RecordingTransport()
        let (notifier, id) = (try notifier(transport), UUIDv7.next())
        #expect(await notifier.notify(about: .short(order()), eventID: id.description) == .done("Recorded"))
        let receipts = DataRetention.Table("event_receipts", id: "event_id")
        try await DataRetention(
            claims().database,
            tables: [receipts],
            period: nil,
            metrics: PrometheusRegistry(),
            logger: .silent
        )
        .prune(before: Timestamp(milliseconds: id.timestamp.milliseconds + 1))
        #expect(await notifier.notify(about: .short(order()), eventID: id.description) == EventReceipts.expired)
        #expect(transport.sent.count == 1)
    }

    @Test("each event of a batch gets its own result, and one whose claim is taken leaves the batch")
    func batch() async throws {
        let transport = RecordingTransport()
        let (notifier, claims) = (try notifier(transport), try claims())
        _ = await notifier.notify(about: .short(order(id: "old")), eventID: "old")
        _ = try await claims.claim("taken", for: .short(order(id: "taken")))
        let ids = ["a", "old", "taken", "currency", "a", "b"]
        let events: [CustomerEvent] = ids.map { .short(order(id: $0, currency: $0 == "currency" ? "usd" : "USD")) }
        let reports = await notifier.notify(about: events, try ids.map(context))
        #expect(reports.map(\.leavesBatch) == [false, false, true, false, true, false])
        #expect([0, 1, 5].allSatisfy { reports[$0].result == .done("Recorded") })
        #expect(reports[3].result == .deadLetter("currency must be three capital letters"))
        #expect(transport.sent.map(\.eventID) == ["old", "a", "b"])
    }

    @Test("an email is sent and announced as in the README")
    func email() async throws {
        let transport = RecordingTransport()
        let result = try await notifier(transport).notify(about: .short(order(email: "a@b.example")), eventID: "e1")
        #expect(result == .done("Recorded"))
        #expect(transport.sent.map(\.address) == ["a@b.example"])
        #expect(
            screen.shown == [
                """
                📧 NOTIFICATION: Sending email to user 123
                   Subject: Order Confirmation
                   Message: Your order of $1999.98 has been confirmed!

                """
            ]
        )
    }

    @Test("a customer with the channel sms receives a text message in their language")
    func textMessage() async throws {
        let transport = RecordingTransport()
        var order = order()
        order.userID = 5
        #expect(try await notifier(transport).notify(about: .short(order), eventID: "e1") == .done("Recorded"))
        #expect(transport.sent.map(\.address) == ["+49 30 1"])
        #expect(
            screen.shown == [
                """
                📱 NOTIFICATION: Sending SMS to user 5
                   Message: Ihre Bestellung über 1.999,98 $ ist bestätigt!

                """
            ]
        )
    }

    @Test("an apology waits for a confirmation that is being sent, and prevents its retry")
    func apologyComesLast() async throws {
        let (claims, events) = (try claims(), CustomerEvent.all(about: Order(order())))
        guard case .granted(let confirmation) = try await claims.claim(events[0].id, for: events[0].event) else {
            throw TestFailure(description: "the confirmation got no claim")
        }
        #expect(try await claims.claim(events[1].id, for: events[1].event) == .claimedElsewhere(.seconds(1)))
        try await claims.release([confirmation], mayHaveBeenSent: false)
        let transport = RecordingTransport()
        for (id, event) in events { _ = try await notifier(transport).notify(about: event, eventID: id) }
        #expect(transport.sent.map(\.eventID) == [events[1].id])
    }

    @Test("a customer id that is an email address is not logged")
    func addressAsID() async throws {
        var basket = Order(order())
        basket.customerID = "grace@customers.example"
        _ = try await notifier(RecordingTransport()).notify(about: .created(Order.Created(basket)), eventID: "e1")
        #expect(screen.shown.count == 1 && !screen.shown.joined().contains("grace"))
    }

    @Test(
        "the same event sends one message and has the same result each time, even at several instances"
    )
    func duplicates() async throws {
        let transport = RecordingTransport()
        let notifiers = try (0..<3).map { _ in try notifier(transport) }
        let results = await withTaskGroup(of: HandlerResult.self) { group in
            for index in 0..<30 {
                group.addTask { await notifiers[index % 3].notify(about: .short(order()), eventID: "e1") }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
        for var result in results {
            // On a busy machine, sending takes longer than the others wait. The broker then delivers their events again.
            if case .postpone = result { result = await notifiers[0].notify(about: .short(order()), eventID: "e1") }
            #expect(result == .done("Recorded"))
        }
        #expect(transport.sent.count == 1)
        #expect(screen.shown.count == 1)
    }

    @Test(
        "the kind of failure determines what happens to the event",
        arguments: [
            (.busy, .postpone("busy", after: .seconds(7))),
            (.unknownOutcome, .postpone("unknownOutcome", after: .seconds(7))),
            (.permanent, .retry("permanent", after: .seconds(7))), (.final, .deadLetter("final")),
        ] as [(CallFailure.Kind, HandlerResult)]
    )
    func failures(kind: CallFailure.Kind, expected: HandlerResult) async throws {
        let transport = RecordingTransport(failures: [kind])
        let notifier = try notifier(transport)
        #expect(await notifier.notify(about: .short(order()), eventID: "e1") == expected)
        #expect(!screen.shown.joined().contains("NOTIFICATION"))
        // The next attempt does not wait for the end of the claim.
        #expect(await notifier.notify(about: .short(order()), eventID: "e1") == .done("Recorded"))
        let repeats = kind == .unknownOutcome ? 1 : 0
        #expect(metrics.text().contains(#"notification_mails_total{outcome="repeated"} \#(repeats)"#))
    }

    @Test("an event without an address, or with an invalid currency, is a dead letter")
    func invalidEvents() async throws {
        let transport = RecordingTransport(needsAddress: true)
        let notifier = try notifier(transport)
        #expect(
            await notifier.notify(about: .short(order()), eventID: "e1")
                == .deadLetter("no email address: neither the order nor the customer directory has one")
        )
        #expect(
            await notifier.notify(about: .short(order(currency: "usd\n")), eventID: "e1")
                == .deadLetter("currency must be three capital letters")
        )
        #expect(transport.sent.isEmpty)
    }

    // MARK: Rejections and cancellations

    @Test(
        "in any order and with repeats, the first rejection or cancellation is the last message",
        arguments: [
            ([0, 1, 2], [0, 1]), ([0, 2, 1], [0, 2]), ([1, 0, 2], [1]), ([1, 2, 0], [1]), ([2, 0, 1], [2]),
            ([2, 1, 0], [2]),
        ]
    )
    func arrival(sequence: [Int], sent: [Int]) async throws {
        let transport = RecordingTransport()
        let notifiers = try (0..<2).map { _ in try notifier(transport) }
        let events = CustomerEvent.all(about: .lamps())
        for (turn, index) in (sequence + sequence).enumerated() {
            let result = await notifiers[turn % 2].notify(about: events[index].event, eventID: events[index].id)
            #expect(result == (sent.contains(index) ? .done("Recorded") : Self.superseded))
        }
        #expect(transport.sent.map(\.eventID) == sent.map { events[$0].id })
        #expect(try await receiptCount() == 3)
    }

    private static let superseded = HandlerResult.done("No message: the order was already rejected or canceled")

    private func receiptCount() async throws -> Int {
        try await EventReceipts.receipts(after: "", limit: 1_000, in: claims().database).count
    }

    @Test("instances that receive all events at once send one closing message per order")
    func race() async throws {
        let transport = RecordingTransport()
        let notifiers = try (0..<3).map { _ in try notifier(transport) }
        var random = SeededGenerator(seed: 1, name: "race")
        let events = (0..<10).flatMap { CustomerEvent.all(about: .lamps(id: "order-\($0)")) }
        await withTaskGroup(of: Void.self) { group in
            for (turn, (id, event)) in (events + events).shuffled(using: &random).enumerated() {
                group.addTask { _ = await notifiers[turn % 3].notify(about: event, eventID: id) }
            }
        }
        // On a busy machine, some events were postponed.
        for (id, event) in events { _ = await notifiers[0].notify(about: event, eventID: id) }
        let closed = transport.sent.filter { !$0.eventID.hasPrefix("created") }.map(\.orderID)
        #expect(closed.sorted() == (0..<10).map { "order-\($0)" })
        #expect(Set(transport.sent.map(\.eventID)).count == transport.sent.count)
        #expect(try await receiptCount() == 30)
    }

    @Test(
        "a cancellation replaces an apology only if that was certainly not sent",
        arguments: [([.final], 2), ([.unknownOutcome], 1), ([.unknownOutcome, .recipientDeferred], 1)]
            as [([CallFailure.Kind], Int)]
    )
    func failedApology(failures: [CallFailure.Kind], sent: Int) async throws {
        let transport = RecordingTransport(failures: failures)
        let notifier = try notifier(transport)
        let events = CustomerEvent.all(about: .lamps())
        for index in failures.map({ _ in 1 }) + [0, 2, 1] {
            _ = await notifier.notify(about: events[index].event, eventID: events[index].id)
        }
        #expect(transport.sent.map(\.eventID) == [events[sent].id])
        #expect(try await receiptCount() == 3)
    }

    @Test("an apology from before the upgrade is the last message, too")
    func apologyBeforeUpgrade() async throws {
        let events = CustomerEvent.all(about: Order(order()))
        let old = try open(EventReceipts.migrations + NotificationClaims.migrations.prefix(3))
        try await old.write { try EventReceipts.insert(events[1].id, .done("Sent"), in: $0) }
        old.close()
        let transport = RecordingTransport()
        let notifier = try notifier(transport)
        for (id, event) in [events[0], events[2]] {
            #expect(await notifier.notify(about: event, eventID: id) == Self.superseded)
        }
        #expect(transport.sent.isEmpty)
    }

    @Test("a guest without an address receives no message, and each event has a receipt", arguments: [false, true])
    func guest(needsAddress: Bool) async throws {
        let transport = RecordingTransport(needsAddress: needsAddress)
        let notifier = try notifier(transport)
        var order = Order.lamps()
        (order.customerID, order.email) = (nil, nil)
        for (id, event) in CustomerEvent.all(about: order) {
            #expect(await notifier.notify(about: event, eventID: id).keepsEffect)
        }
        #expect(transport.sent.isEmpty && screen.shown.isEmpty)
        #expect(try await receiptCount() == 3)
    }

    // MARK: Claims

    private let start = Timestamp(milliseconds: 1_767_323_045_000)

    private func later(_ seconds: Int64) -> Timestamp {
        Timestamp(milliseconds: start.milliseconds + seconds * 1_000)
    }

    private func granted(
        _ claims: NotificationClaims,
        at time: Timestamp
    ) async throws -> NotificationClaims.Claim {
        guard case .granted(let claim) = try await claims.claim("e1", for: .short(order()), at: time) else {
            throw TestFailure(description: "the claim was not granted")
        }
        return claim
    }

    @Test("only one of several instances may send; if it crashes, another one may send after a minute")
    func claim() async throws {
        let instances = try (0..<4).map { _ in try claims() }
        let count = try await withThrowingTaskGroup(of: Bool.self) { [start] group in
            for index in 0..<20 {
                group.addTask {
                    if case .granted = try await instances[index % 4].claim("e1", for: .short(order()), at: start) {
                        true
                    } else {
                        false
                    }
                }
            }
            return try await group.reduce(0) { $0 + ($1 ? 1 : 0) }
        }
        #expect(count == 1)
        let other = instances[0]
        #expect(try await other.claim("e1", for: .short(order()), at: later(59)) == .claimedElsewhere(.seconds(1)))
        // The clocks of two hosts may differ.
        #expect(try await other.claim("e1", for: .short(order()), at: later(-300)) == .claimedElsewhere(.seconds(60)))
        let second = try await granted(other, at: later(60))
        #expect(second.isRepeat)
        try await other.complete([(second, .done("sent"))])[0].get()
        #expect(try await other.claim("e1", for: .short(order()), at: later(9_999)) == .handled(.done("sent")))
    }

    @Test("a claim that is kept does not expire, and can be released")
    func renewal() async throws {
        let claims = try claims()
        let expired = try await granted(claims, at: start)
        let renewed = try await withThrowingTaskGroup(of: NotificationClaims.Claim.self) { group in
            group.addTask { await claims.keep(expired, renewingEvery: .milliseconds(10)) }
            try await eventually("the claim is renewed") {
                let row = try await claims.database.read { try $0.queryOne(sql: "SELECT * FROM notification_claims") }
                return try row?.integer("expires_at") != expired.expiresAt
            }
            group.cancelAll()
            return try #require(await group.next())
        }
        await #expect(throws: TestFailure.self) { try await granted(claims, at: .now) }
        try await claims.release([renewed], mayHaveBeenSent: false)
        #expect(try await !granted(claims, at: .now).isRepeat)
    }

    @Test("a claim from before the clock was set back does not prevent sending")
    func clockSetBack() async throws {
        let claims = try claims()
        _ = try await granted(claims, at: start)
        #expect(try await granted(claims, at: later(-86_400)).isRepeat)
    }

    @Test("an instance that was slower than its claim does not end the claim of the next one")
    func expiredClaim() async throws {
        let claims = try claims()
        let first = try await granted(claims, at: start)
        let second = try await granted(claims, at: later(60))
        try await claims.release([first], mayHaveBeenSent: false)
        #expect(try await claims.claim("e1", for: .short(order()), at: later(61)) == .claimedElsewhere(.seconds(59)))
        try await claims.complete([(first, .done("first"))])[0].get()
        try await claims.complete([(second, .done("second"))])[0].get()
        #expect(try await claims.claim("e1", for: .short(order()), at: later(61)) == .handled(.done("first")))
    }

    @Test("the migration keeps the records of earlier versions")
    func migration() async throws {
        let old = try open(EventReceipts.migrations + NotificationClaims.migrations.prefix(2))
        _ = try await old.write { tx in
            try tx.execute(
                unsafeSQL: """
                    INSERT INTO notifications (event_id, state, claim, changed_at) VALUES
                    ('sent', 'sent', 'a', $1), ('sending', 'sending', 'a', $1), ('unknown', 'unknown', 'a', $1)
                    """,
                [.integer(1_767_323_045_000)]
            )
        }
        old.close()
        let claims = try claims()
        #expect(try await claims.claim("sent", for: .short(order()), at: later(1)) == .handled(.done))
        #expect(
            try await claims.claim("sending", for: .short(order()), at: later(1)) == .claimedElsewhere(.seconds(59))
        )
        guard case .granted(let claim) = try await claims.claim("unknown", for: .short(order()), at: later(1)) else {
            Issue.record("not granted")
            return
        }
        #expect(claim.isRepeat)
    }
}

private func context(_ eventID: String) throws -> EventContext {
    let delivery = Delivery(
        tag: DeliveryTag(epoch: 1, number: 1),
        wasRedelivered: false,
        exchange: "",
        routingKey: "",
        properties: MessageProperties(messageID: eventID, type: "test"),
        body: []
    )
    return EventContext(envelope: try EventEnvelope(delivery))
}

extension Notifier {
    func notify(about event: CustomerEvent, eventID: String) async -> HandlerResult {
        guard let context = try? context(eventID) else { return .deadLetter("invalid id") }
        return await notify(about: [event], [context])[0].result
    }
}

extension NotificationClaims {
    fileprivate func claim(_ id: String, for event: CustomerEvent, at now: Timestamp = .now) async throws -> ClaimResult
    {
        try await claim([(id, event)], at: now)[0].get()
    }
}
