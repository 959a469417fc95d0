import DequeModule
import Logging
import Synchronization
import TestSupport
import Testing

@testable import RabbitMQ

@Suite("The consumer's channel")
struct ConsumerChannelTests {
    private let start = Deadline.now
    private let configuration = ConsumerChannel.Configuration(
        queue: "q",
        prefetch: 64,
        checks: Topology(queues: [QueueDeclaration("q")]).checks,
        foreignExchangeChecks: Topology(bindings: [Binding(exchange: "e", queue: "q")]).foreignExchangeChecks,
        checkInterval: .seconds(10),
        logger: Logger(label: "test")
    )

    private var buffer: DeliveryBuffer { configuration.buffer }

    private func after(milliseconds: Int) -> Deadline { start.advanced(by: .milliseconds(milliseconds)) }

    private func after(_ seconds: Int) -> Deadline { start.advanced(by: .seconds(seconds)) }

    /// An open channel with this number of deliveries.
    private func channel(deliveries: UInt64 = 0) throws -> ConsumerChannel {
        var channel = ConsumerChannel(configuration)
        channel.opened()
        if deliveries > 0 { try deliver(1...deliveries, to: &channel) }
        return channel
    }

    private func deliver(_ numbers: ClosedRange<UInt64>, to channel: inout ConsumerChannel) throws {
        for number in numbers {
            try channel.received(InboundMessage(.delivery(number, isRedelivered: false), "", "q"))
        }
    }

    private func settle(
        _ numbers: ClosedRange<UInt64>,
        _ settlement: Settlement = .acknowledge,
        epoch: UInt32 = 1,
        in channel: inout ConsumerChannel
    ) {
        for number in numbers {
            channel.perform(.settle(DeliveryTag(epoch: epoch, number: number), settlement), at: start)
        }
    }

    private func written(
        by channel: inout ConsumerChannel,
        at now: Deadline
    ) throws -> [OutboundMethod] {
        var sink = ListSink()
        try channel.write(to: &sink, at: now)
        return sink.methods
    }

    @Test("a paused consumer checks its topology, but does not take waiting messages for a lost subscription")
    func paused() throws {
        var channel = try channel()
        channel.perform(.setPaused(true), at: start)
        #expect(try written(by: &channel, at: start).count == 1)
        #expect(try written(by: &channel, at: after(1)) == [.basicCancel(consumerTag: "worker")])
        try channel.received(.basicCancelOk)
        for second in [11, 22, 33] {
            #expect(try written(by: &channel, at: after(second)).starts(with: configuration.checks))
            try channel.received(.queueDeclareOk(name: "q", messages: 3, consumers: 0))
        }
        channel.closed(RabbitMQError(.silent, during: .run, ""))
        #expect(channel.setup.isEmpty)
    }

    @Test("a quarter of the prefetch is acknowledged at once, with one frame")
    func batch() throws {
        var channel = try channel(deliveries: 64)
        settle(1...15, in: &channel)
        #expect(try written(by: &channel, at: start) == [])
        #expect(channel.wakeThreshold == 1)
        settle(16...16, in: &channel)
        #expect(try written(by: &channel, at: start) == [.basicAck(tag: 16, multiple: true)])
        #expect(try written(by: &channel, at: after(1)) == [])
    }

    @Test("fewer acknowledgements wait for 5 ms, unless nothing else is in progress")
    func delay() throws {
        var channel = try channel(deliveries: 3)
        settle(1...1, in: &channel)
        #expect(try written(by: &channel, at: after(milliseconds: 4)) == [])
        #expect(channel.nextDeadline == after(milliseconds: 5))
        #expect(channel.wakeThreshold == 2)
        #expect(try written(by: &channel, at: after(milliseconds: 5)) == [.basicAck(tag: 1, multiple: false)])
        settle(2...3, in: &channel)
        #expect(try written(by: &channel, at: start) == [.basicAck(tag: 3, multiple: true)])
    }

    @Test("a rejection is sent at once, with the waiting acks", arguments: [Settlement.requeue, .reject])
    func rejection(_ settlement: Settlement) throws {
        var channel = try channel(deliveries: 64)
        settle(1...1, in: &channel)
        settle(2...2, settlement, in: &channel)
        #expect(try written(by: &channel, at: start).count == 2)
        settle(3...3, in: &channel)
        #expect(try written(by: &channel, at: start) == [])
    }

    @Test("a settlement for an earlier channel is never sent")
    func staleTag() throws {
        var channel = try channel(deliveries: 1)
        channel.closed(RabbitMQError(.silent, during: .run, "gone"))
        channel.opened()
        try deliver(1...1, to: &channel)
        settle(1...1, epoch: 1, in: &channel)
        #expect(try written(by: &channel, at: start) == [])
        settle(1...1, epoch: 2, in: &channel)
        #expect(try written(by: &channel, at: start) == [.basicAck(tag: 1, multiple: false)])
    }

    @Test("a cancellation by the broker names the consumer timeout if a delivery is unsettled", arguments: [0, 1])
    func cancelledByBroker(deliveries: UInt64) throws {
        var channel = try channel(deliveries: deliveries)
        let error = #expect(throws: RabbitMQError.self) { try channel.received(.basicCancel) }
        #expect(error?.detail.contains("consumer_timeout") == (deliveries > 0))
    }

    @Test("a cancelled consumer returns the deliveries that have arrived, and then ends")
    func cancel() async throws {
        var channel = try channel(deliveries: 1)
        channel.perform(.cancel, at: start)
        #expect(try written(by: &channel, at: start) == [.basicCancel(consumerTag: "worker")])
        // The broker sent this delivery before it received the cancellation.
        try deliver(2...2, to: &channel)
        try channel.received(.basicCancelOk)
        channel.receivedAll()
        #expect(await buffer.next()?.tag.number == 1)
        #expect(await buffer.next()?.tag.number == 2)
        #expect(await buffer.next() == nil)
    }

    @Test("cancelling ends after 2 s, even if the broker does not answer")
    func unansweredCancel() async throws {
        var channel = try channel()
        channel.perform(.cancel, at: start)
        _ = try written(by: &channel, at: start)
        #expect(channel.nextDeadline == after(2))
        _ = try written(by: &channel, at: after(2))
        #expect(await buffer.next() == nil)
    }

    @Test("if messages wait twice in a row but none is delivered, the connection is replaced")
    func lostConsumer() throws {
        var channel = try channel()
        #expect(try written(by: &channel, at: start) == [])
        for round in 1...2 {
            #expect(try written(by: &channel, at: after(round * 10)).starts(with: configuration.checks))
            let answer = InboundMethod.queueDeclareOk(name: "q", messages: 5, consumers: 1)
            if round == 1 {
                try channel.received(answer)
            } else {
                #expect(throws: RabbitMQError.self) { try channel.received(answer) }
            }
        }
        #expect(configuration.statistics.resubscriptions.load(ordering: .relaxed) == 1)
    }

    @Test("deliveries, an empty queue and messages in progress prove that the consumer works")
    func workingConsumer() throws {
        var channel = try channel()
        _ = try written(by: &channel, at: start)
        for round in 1...9 {
            _ = try written(by: &channel, at: after(round * 10))
            let number = UInt64(round / 3 + 1)
            switch round % 3 {
            case 0: try deliver(number - 1...number - 1, to: &channel)
            case 1: try channel.received(.queueDeclareOk(name: "q", messages: 0, consumers: 1))
            default: try channel.received(.queueDeclareOk(name: "q", messages: 5, consumers: 1))
            }
        }
    }

    @Test("the exchanges of other programs are checked last, until the broker refuses that")
    func foreignExchanges() throws {
        var channel = try channel()
        let passive = OutboundMethod.exchangeDeclare(ExchangeDeclaration("e", kind: .direct), isPassive: true)
        for (code, last) in [(ReplyCode.notFound, [passive]), (.accessRefused, [])] {
            channel.closed(RabbitMQError(.refused(code), during: .consume, ""))
            channel.opened()
            _ = try written(by: &channel, at: start)
            #expect(try written(by: &channel, at: after(10)) == configuration.checks + last)
        }
    }

    @Test("a check that is not answered until the next one replaces the connection")
    func unansweredCheck() throws {
        var channel = try channel()
        _ = try written(by: &channel, at: start)
        _ = try written(by: &channel, at: after(10))
        #expect(throws: RabbitMQError.self) { try written(by: &channel, at: after(20)) }
    }

    @Test("the broker has 10 s to answer a check, even if the checks are more frequent")
    func slowAnswer() throws {
        var channel = ConsumerChannel(
            ConsumerChannel.Configuration(
                queue: "q",
                prefetch: 64,
                checks: configuration.checks,
                foreignExchangeChecks: [],
                checkInterval: .seconds(1),
                logger: configuration.logger
            )
        )
        channel.opened()
        _ = try written(by: &channel, at: start)
        #expect(try written(by: &channel, at: after(1)) == configuration.checks)
        for second in 2...10 { #expect(try written(by: &channel, at: after(second)) == []) }
        #expect(throws: RabbitMQError.self) { try written(by: &channel, at: after(11)) }
    }

    @Test("after a read with several messages, the next read waits for more", arguments: [3, 4])
    func readPause(count: UInt64) throws {
        var channel = try channel(deliveries: count)
        channel.receivedAll()
        let pause = channel.takeReadPause()
        #expect(pause == (count < 4 ? nil : 16))
        let next = channel.takeReadPause()
        #expect(next == nil)
    }

    // MARK: Settlements

    @Test("the frames settle each delivery as its handler decided", arguments: 0..<50)
    func randomSettlements(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var unsettled = UnsettledDeliveries(ChannelEpoch())
        var broker: [UInt64: Settlement?] = [:]
        var decided: [UInt64: Settlement] = [:]
        var open: [UInt64] = []
        var next: UInt64 = 1
        for _ in 0..<3_000 {
            if Bool.random(using: &random) {
                _ = unsettled.add(next)
                broker[next] = .some(nil)
                open.append(next)
                next += 1
            } else if !open.isEmpty {
                let number = open.remove(at: Int.random(in: 0..<open.count, using: &random))
                let settlement: Settlement =
                    Int.random(in: 0..<5, using: &random) == 0 ? .requeue : .acknowledge
                decided[number] = settlement
                let isSettled = unsettled.settle(number, settlement)
                #expect(isSettled)
            }
            guard Int.random(in: 0..<3, using: &random) == 0 else { continue }
            for frame in unsettled.takeSettlements() { apply(frame, to: &broker) }
        }
        for frame in unsettled.takeSettlements() { apply(frame, to: &broker) }
        for (number, settlement) in broker { #expect(settlement == decided[number], "\(number)") }
    }

    /// Settles deliveries as a broker does, which closes the channel if the tag is unknown.
    private func apply(_ frame: OutboundMethod, to broker: inout [UInt64: Settlement?]) {
        switch frame {
        case .basicAck(let tag, let multiple):
            #expect(broker[tag] == .some(nil), "acknowledged an unknown tag")
            for number in multiple ? Array(1...tag) : [tag] where broker[number] == .some(nil) {
                broker[number] = .acknowledge
            }
        case .basicNack(let tag, let requeue):
            #expect(broker[tag] == .some(nil), "rejected an unknown tag")
            broker[tag] = requeue ? .requeue : .reject
        default:
            Issue.record("\(frame)")
        }
    }

    @Test("a delivery is settled once, and its number must be the next one")
    func unknownNumbers() {
        var unsettled = UnsettledDeliveries(ChannelEpoch())
        let tag = unsettled.add(1)
        #expect(tag == DeliveryTag(epoch: 1, number: 1))
        let results = [
            unsettled.settle(1, .acknowledge), unsettled.settle(1, .acknowledge),
            unsettled.settle(2, .acknowledge),
        ]
        #expect(results == [true, false, false])
        let skipped = unsettled.add(7)
        #expect(skipped == nil)
    }
}

@Suite("The deliveries that wait for a handler", .timeLimit(.minutes(1)))
struct DeliveryBufferTests {
    private let buffer = DeliveryBuffer()

    private func append(_ numbers: ClosedRange<UInt64>) {
        var deliveries = Deque(
            numbers.map { number in
                let message = InboundMessage(.delivery(number, isRedelivered: false), "", "")
                return Delivery(DeliveryTag(epoch: 1, number: number), isRedelivered: false, message)
            }
        )
        buffer.append(&deliveries)
        #expect(deliveries.isEmpty)
    }

    @Test("each delivery is returned once, and all tasks end when the buffer is finished")
    func tasks() async {
        let taken = await withTaskGroup(of: [UInt64].self) { group in
            for _ in 0..<8 {
                group.addTask {
                    var mine: [UInt64] = []
                    while let delivery = await buffer.next() { mine.append(delivery.tag.number) }
                    return mine
                }
            }
            for start in stride(from: 1, to: 1_000, by: 10) as StrideTo<UInt64> { append(start...start + 9) }
            buffer.finish()
            return await group.reduce(into: []) { $0 += $1 }
        }
        #expect(taken.sorted() == Array(1...1_000))
    }

    @Test("discarded deliveries are not returned, but later ones are")
    func ends() async {
        append(1...5)
        buffer.discard()
        append(6...6)
        buffer.finish()
        #expect(await buffer.next()?.tag.number == 6)
        #expect(await buffer.next() == nil)
    }

    @Test("a cancelled task leaves the deliveries to the others")
    func cancellation() async {
        let cancelled = Task { await buffer.next() }  // Unstructured because cancelling it is the test.
        cancelled.cancel()
        #expect(await cancelled.value == nil)
        append(1...1)
        #expect(await buffer.next()?.tag.number == 1)
    }
}
