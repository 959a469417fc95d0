import TestSupport
import Testing

@testable import RabbitMQ

@Suite("The publisher's channel")
struct PublisherTests {
    private let start = Deadline.now

    private func message(_ id: String, exchange: String = "e") -> OutgoingMessage {
        let properties = MessageProperties(messageID: id)
        return OutgoingMessage(exchange: exchange, routingKey: "", properties: properties, body: [])
    }

    private func openChannel() -> PublisherChannel {
        var channel = PublisherChannel()
        channel.opened()
        return channel
    }

    private func publish(
        _ messages: [OutgoingMessage],
        to channel: inout PublisherChannel,
        within timeout: Duration = .seconds(10)
    ) -> Promise<[PublishOutcome]> {
        let reply = Promise<[PublishOutcome]>()
        let deadline = start.advanced(by: timeout)
        channel.perform(.publish(.init(messages: messages, deadline: deadline, reply: reply)), at: start)
        return reply
    }

    private func after(_ seconds: Int) -> Deadline { start.advanced(by: .seconds(seconds)) }

    @Test("a call returns when each of its messages has an outcome")
    func outcomes() async throws {
        var channel = openChannel()
        var sink = ListSink()
        let messages = [message("1"), message("2", exchange: "unsendable"), message("3"), message("4")]
        let reply = publish(messages, to: &channel)
        try channel.write(to: &sink, at: start)
        #expect(sink.messages.map(\.properties.messageID) == ["1", "3", "4"])
        var returned = InboundMessage(.returned(.noRoute, "NO_ROUTE"), "e", "")
        returned.properties.messageID = "3"
        channel.received(returned)
        channel.received(.basicNack(tag: 3, multiple: false))
        #expect(!channel.isIdle)
        channel.received(.basicAck(tag: 2, multiple: true))
        #expect(channel.isIdle)
        #expect(
            await reply.wait() == [
                .confirmed, .unsendable("too large"), .unroutable("312 NO_ROUTE"), .refused,
            ]
        )
    }

    @Test("each message gets its own outcome, whatever the order of the confirms", arguments: 0..<50)
    func randomConfirms(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        var channel = openChannel()
        var sink = ListSink()
        var replies: [Promise<[PublishOutcome]>] = []
        var expected: [PublishOutcome] = []
        for _ in 0..<500 {
            if Bool.random(using: &random) {
                replies.append(publish([message("\(replies.count)")], to: &channel))
                expected.append(.unknown("the client has stopped"))
                try channel.write(to: &sink, at: start)
                continue
            }
            // Numbers that were answered before, or do not exist yet, are ignored. 0 with `multiple` means all.
            let number = Int.random(in: 0...replies.count + 2, using: &random)
            let isMultiple = Int.random(in: 0..<4, using: &random) == 0
            let isConfirmed = Int.random(in: 0..<4, using: &random) != 0
            channel.received(
                isConfirmed
                    ? .basicAck(tag: UInt64(number), multiple: isMultiple)
                    : .basicNack(tag: UInt64(number), multiple: isMultiple)
            )
            let last = isMultiple && number == 0 ? replies.count : number
            guard last <= replies.count, last > 0 else { continue }
            for index in (isMultiple ? 0 : last - 1)..<last
            where expected[index] == .unknown("the client has stopped") {
                expected[index] = isConfirmed ? .confirmed : .refused
            }
        }
        channel.closed(.stopped)
        #expect(channel.isIdle)
        for (reply, outcome) in zip(replies, expected) { #expect(await reply.wait() == [outcome]) }
    }

    @Test(
        "after the timeout, the outcome of written messages is unknown, and late confirms are ignored"
    )
    func timeout() async throws {
        var channel = openChannel()
        var sink = ListSink(capacity: 1)
        let slow = publish([message("1"), message("2")], to: &channel, within: .seconds(1))
        let next = publish([message("3")], to: &channel, within: .seconds(5))
        try channel.write(to: &sink, at: start)
        #expect(channel.nextDeadline == after(1))
        channel.expireRequests(at: after(1))
        #expect(await slow.wait() == [.unknown("timed out"), .notSent("timed out")])
        #expect(channel.nextDeadline == after(5))
        sink.capacity = .max
        try channel.write(to: &sink, at: after(1))
        #expect(sink.messages.map(\.properties.messageID) == ["1", "3"])
        channel.received(.basicAck(tag: 2, multiple: true))
        #expect(await next.wait() == [.confirmed])
    }

    @Test("unsent messages fail with the connection, so that they cannot overtake a repeated earlier one")
    func loss() async throws {
        var channel = openChannel()
        var sink = ListSink(capacity: 1)
        let first = publish([message("1")], to: &channel)
        let second = publish([message("2")], to: &channel)
        try channel.write(to: &sink, at: start)
        channel.closed(RabbitMQError(.unreachable, during: .run, "gone"))
        #expect(await first.wait() == [.unknown("broker unreachable: gone")])
        #expect(await second.wait() == [.notSent("broker unreachable: gone")])
        // Without a connection, new messages wait for the next one, whose numbers begin at 1.
        let third = publish([message("3")], to: &channel)
        channel.opened()
        sink = ListSink()
        try channel.write(to: &sink, at: start)
        #expect(sink.messages.map(\.properties.messageID) == ["3"])
        channel.received(.basicAck(tag: 1, multiple: false))
        #expect(await third.wait() == [.confirmed])
    }

    @Test("messages beyond the limit are refused at once")
    func limit() async {
        var channel = openChannel()
        let many = Array(repeating: message("1"), count: PublisherChannel.maxUnsent + 1)
        #expect(await publish(many, to: &channel).wait()?.last == .notSent("0 messages are waiting"))
        #expect(channel.isIdle)
    }

    @Test("a channel that confirms nothing is replaced after 20 s, unless the broker has blocked publishing")
    func silence() throws {
        var channel = openChannel()
        var sink = ListSink()
        let reply = publish([message("1")], to: &channel, within: .seconds(600))
        try channel.write(to: &sink, at: start)
        #expect(channel.nextDeadline == after(20))
        channel.blocked()
        #expect(channel.nextDeadline == after(600))
        try channel.write(to: &sink, at: after(100))
        try channel.write(to: &sink, at: after(119))
        let error = #expect(throws: RabbitMQError.self) { try channel.write(to: &sink, at: after(120)) }
        #expect(error?.kind == .silent)
        withExtendedLifetime(reply) {}
    }

    @Test("a confirm proves that the channel works")
    func confirm() throws {
        var channel = openChannel()
        var sink = ListSink()
        let reply = publish([message("1"), message("2")], to: &channel, within: .seconds(600))
        try channel.write(to: &sink, at: start)
        channel.received(.basicAck(tag: 1, multiple: false))
        try channel.write(to: &sink, at: after(19))
        try channel.write(to: &sink, at: after(38))
        #expect(throws: RabbitMQError.self) { try channel.write(to: &sink, at: after(39)) }
        withExtendedLifetime(reply) {}
    }

    @Test("a channel that rejects everything is replaced after 2 s, then 4 s, up to 30 s")
    func refusals() throws {
        var watchdog = ConfirmWatchdog()
        for timeout in [2, 4, 8, 16, 30, 30] {
            watchdog.channelOpened()
            watchdog.update(isWaiting: true, at: start)
            #expect(watchdog.deadline == after(20))
            watchdog.refused()
            watchdog.update(isWaiting: false, at: after(1))
            #expect(watchdog.deadline == after(timeout))
            #expect(throws: RabbitMQError.self) { try watchdog.check(at: after(timeout)) }
        }
        watchdog.confirmed()
        watchdog.refused()
        watchdog.update(isWaiting: false, at: start)
        #expect(watchdog.deadline == after(2))
    }
}
