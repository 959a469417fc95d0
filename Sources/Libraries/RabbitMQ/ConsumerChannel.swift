internal import CrashPoints
internal import DequeModule
internal import Logging
internal import Synchronization

/// Receives the messages of one queue, sends the settlements, and checks regularly that the broker still delivers.
struct ConsumerChannel: BrokerChannel {
    enum Command: Sendable {
        case settle(DeliveryTag, Settlement)
        case cancel
        case setPrefetch(Int)
        case setPaused(Bool)
        case findWaitingConsumer(Promise<Bool>)
    }

    struct Configuration: Sendable {
        let queue: String
        var consumerTag: String = "worker"
        let prefetch: UInt16
        /// They include the queue, because the reply contains the number of waiting messages.
        let checks: [OutboundMethod]
        let foreignExchangeChecks: [OutboundMethod]
        let checkInterval: Duration
        let logger: Logger
        var onArrival: @Sendable (Delivery) -> Void = { _ in }
        var startsPaused: Bool = false
        let buffer = DeliveryBuffer()
        let epoch = ChannelEpoch()
        let statistics = Statistics()
    }

    final class Statistics: Sendable {
        let resubscriptions = Atomic(0)
        let completedChecks = Atomic(0)
        let prefetch = Atomic(0)
    }

    static let operation = RabbitMQError.Operation.consume
    static let pausesWhileBlocked = false

    // For each frame of acknowledgements, the broker delivers the same number of messages. If they were sent one by
    // one, the messages would arrive one by one, and each commit would contain one event. A crash within this time
    // causes duplicates.
    private static let maxAcknowledgementDelay = Duration.milliseconds(5)
    // The broker's channel passes only 32 commands at a time to a quorum queue and forgets the others if the connection
    // closes. Finished messages would then be delivered again.
    private static let closeDelay = Duration.milliseconds(200)
    private static let cancelTimeout = Duration.seconds(2)
    private static let checkTimeout: Duration = .seconds(10)

    private let configuration: Configuration
    private var subscription: Subscription
    private var unsettled: UnsettledDeliveries
    /// Arrived in this turn.
    private var arrived: Deque<Delivery> = []
    private var isOpen = false
    private var isCancelled = false
    private var mustSendCancel = false
    /// The name of the queue that shows the pause, while it exists; see ``Consumer/pauseMarkerPrefix(of:)``.
    private var pauseMarker: String?
    private var isPauseMarkerRefused = false
    /// When to stop waiting for `basic.cancel-ok`.
    private var cancelDeadline: Deadline?
    /// The latest time at which to send the settlements.
    private var flushDeadline: Deadline?
    private var idleAt: Deadline?
    private var hasManyArrivals = false
    private var hasWrittenSettlements = false

    private var nextCheck: Deadline?
    /// Set while a check waits for its reply.
    private var checkDeadline: Deadline?
    /// RabbitMQ 4.2.6 and 4.3.0 refuse these checks without the permission to configure the exchange.
    private var checksForeignExchanges = true
    /// Successive checks that found messages in the queue although nothing was delivered.
    private var suspiciousChecks = 0
    /// A request of ``Command/findWaitingConsumer(_:)``.
    private var search: (reply: Promise<Bool>, isSent: Bool)?

    /// The number of acknowledgements that are sent together, while the broker still delivers the rest of the prefetch.
    private var batchSize: Int { max(1, subscription.prefetch / 4) }

    init(_ configuration: Configuration) {
        self.configuration = configuration
        unsettled = UnsettledDeliveries(configuration.epoch)
        subscription = Subscription(configuration, isPaused: configuration.startsPaused)
    }

    var setup: [OutboundMethod] {
        guard !isCancelled, subscription.isActive else { return [] }
        return [
            .basicQos(prefetch: configuration.prefetch),
            .basicConsume(queue: configuration.queue, consumerTag: configuration.consumerTag),
        ]
    }

    mutating func opened() {
        isOpen = true
        configuration.statistics.prefetch.store(subscription.prefetch, ordering: .relaxed)
        mustSendCancel = isCancelled
    }

    mutating func closed(_ error: RabbitMQError) {
        isOpen = false
        arrived = []
        cancelDeadline = nil
        flushDeadline = nil
        idleAt = nil
        nextCheck = nil
        checkDeadline = nil
        suspiciousChecks = 0
        subscription = Subscription(configuration, isPaused: subscription.isPaused)
        if let name = pauseMarker.take(), error.detail.contains(name) { isPauseMarkerRefused = true }
        search.take()?.reply.fulfill(false)
        if error.kind == .refused(.accessRefused) { checksForeignExchanges = false }
        unsettled.startNewChannel()
        configuration.buffer.discard()
        if isCancelled || error.kind == .shutDown { configuration.buffer.finish() }
    }

    mutating func perform(_ command: Command, at now: Deadline) {
        switch command {
        case .settle(let tag, let settlement): settle(tag, settlement, at: now)
        case .cancel:
            guard !isCancelled else { return }
            isCancelled = true
            mustSendCancel = isOpen
            if !isOpen { configuration.buffer.finish() }
        case .setPrefetch(let prefetch):
            guard isOpen else { return }
            subscription.request(prefetch: prefetch)
            configuration.statistics.prefetch.store(prefetch, ordering: .relaxed)
        case .setPaused(let isPaused): subscription.isPaused = isPaused
        case .findWaitingConsumer(let reply):
            if isOpen, search == nil { search = (reply, false) } else { reply.fulfill(false) }
        }
    }

    private mutating func settle(_ tag: DeliveryTag, _ settlement: Settlement, at now: Deadline) {
        let logger = configuration.logger
        guard tag.epoch == configuration.epoch.current else {
            return logger.debug("Ignoring a settlement for a closed channel; the message will be redelivered")
        }
        guard unsettled.settle(tag.number, settlement) else {
            return logger.error("Delivery settled twice", metadata: ["queue": "\(configuration.queue)"])
        }
        idleAt = now.advanced(by: Self.closeDelay)
        // Another consumer may be waiting for a rejected message.
        let delay = settlement == .acknowledge ? Self.maxAcknowledgementDelay : .zero
        flushDeadline = min(flushDeadline ?? now.advanced(by: delay), now.advanced(by: delay))
    }

    mutating func received(_ message: consuming InboundMessage) throws(RabbitMQError) {
        guard case .delivery(let number, let isRedelivered) = message.kind else { return }
        guard let tag = unsettled.add(number) else {
            throw RabbitMQError(.malformed, during: .consume, "delivery tag \(number) is out of order")
        }
        var delivery = Delivery(tag, isRedelivered: isRedelivered, message)
        delivery.arrival = .now
        configuration.onArrival(delivery)
        arrived.append(delivery)
        suspiciousChecks = 0
        checkDeadline = nil
    }

    mutating func received(_ method: InboundMethod) throws(RabbitMQError) {
        switch method {
        case .basicCancelOk where isCancelled, .basicCancel where isCancelled: endReceiving()
        case .basicCancel:
            // The method contains no reason. Since RabbitMQ 4.3, it is also the response to the consumer timeout.
            let timeout = "a message was not acknowledged within the broker's consumer_timeout, or "
            let reason =
                (unsettled.isEmpty ? "" : timeout) + "the queue \(configuration.queue) was deleted or is not available"
            throw RabbitMQError(.refused(.notFound), during: .consume, reason)
        case .queueDeclareOk(configuration.queue, let ready, let consumers):
            let own: Int = subscription.consumerCount(unsettled) ?? .max
            search.take()?.reply.fulfill(ready == 0 && consumers > own)
            try checked(readyMessages: ready)
        default: subscription.received(method)
        }
    }

    mutating func receivedAll() {
        hasManyArrivals = arrived.count >= 4
        if !arrived.isEmpty { configuration.buffer.append(&arrived) }
    }

    private mutating func endReceiving() {
        cancelDeadline = nil
        if !arrived.isEmpty { configuration.buffer.append(&arrived) }
        configuration.buffer.finish()
    }

    mutating func write(to sink: inout some FrameSink & ~Copyable, at now: Deadline) throws(RabbitMQError) {
        // Before the settlements, so that a requeued message goes to another consumer.
        if mustSendCancel {
            mustSendCancel = false
            try sink.write(.basicCancel(consumerTag: subscription.tag))
            cancelDeadline = now.advanced(by: Self.cancelTimeout)
        }
        if !isCancelled, let method = subscription.next(unsettled, at: now) { try sink.write(method) }
        if let method = changeOfPauseMarker() { try sink.write(method) }
        // If nothing else is in progress, the next message may depend on this acknowledgement.
        if let flushDeadline, isCancelled || subscription.quietUntil == nil,
            flushDeadline.isPast(at: now) || isCancelled || unsettled.inProgress == 0
                || unsettled.settledCount >= batchSize
        {
            for frame in unsettled.takeSettlements() { try sink.write(frame) }
            self.flushDeadline = nil
            hasWrittenSettlements = true
        }
        if search?.isSent == false {
            search?.isSent = true
            try sink.write(.queueDeclare(QueueDeclaration(configuration.queue), isPassive: true))
        }
        if idleAt?.isPast(at: now) == true { idleAt = nil }
        if cancelDeadline?.isPast(at: now) == true { endReceiving() }
        if !isCancelled { try check(at: now, &sink) }
    }

    /// The marker appears before the subscription is canceled, and disappears after the next one has begun.
    private mutating func changeOfPauseMarker() -> OutboundMethod? {
        guard subscription.isPaused else {
            return subscription.isActive ? pauseMarker.take().map { .queueDelete($0) } : nil
        }
        guard pauseMarker == nil, !isPauseMarkerRefused else { return nil }
        let marker = QueueDeclaration(markerWithPrefix: Consumer.pauseMarkerPrefix(of: configuration.queue))
        pauseMarker = marker.name
        return .queueDeclare(marker, isPassive: false)
    }

    mutating func sent() {
        if hasWrittenSettlements { CrashPoint.reached(.settlementWritten) }
        hasWrittenSettlements = false
    }

    var nextDeadline: Deadline? {
        let flush: Deadline? = isCancelled ? flushDeadline : subscription.quietUntil ?? flushDeadline
        return [flush, idleAt, cancelDeadline, isCancelled ? nil : nextCheck].compactMap(\.self).min()
    }

    var isIdle: Bool { idleAt == nil }

    // Waiting for more messages after a read that brought several reduced the processor time per message from 8.2 to
    // 5.9 µs. Network cards moderate their interrupts in the same way.
    mutating func takeReadPause() -> Int? {
        defer { hasManyArrivals = false }
        return hasManyArrivals ? batchSize : nil
    }

    /// The first acknowledgement sets the time for sending; later ones count only if they complete the batch.
    var wakeThreshold: Int {
        flushDeadline == nil ? 1 : min(batchSize - unsettled.settledCount, unsettled.inProgress)
    }
}

// MARK: Checks

extension ConsumerChannel {
    /// Checks the topology, and the number of messages that wait in the queue.
    ///
    /// A missing exchange or queue closes the channel, and the next connection declares it.
    private mutating func check(
        at now: Deadline,
        _ sink: inout some FrameSink & ~Copyable
    ) throws(RabbitMQError) {
        if let nextCheck, !nextCheck.isPast(at: now) { return }
        let isFirst = nextCheck == nil
        nextCheck = now.advanced(by: configuration.checkInterval)
        guard !isFirst else { return }
        if let checkDeadline, unsettled.isEmpty {
            guard checkDeadline.isPast(at: now) else { return }
            throw resubscribe("no reply to the last check of the queue")
        }
        for method in configuration.checks { try sink.write(method) }
        for method in configuration.foreignExchangeChecks where checksForeignExchanges { try sink.write(method) }
        checkDeadline = now.advanced(by: Self.checkTimeout)
    }

    /// If two checks in a row find messages in the queue although this consumer has nothing to do, the broker has lost
    /// the consumer.
    private mutating func checked(readyMessages: UInt32) throws(RabbitMQError) {
        configuration.statistics.completedChecks.add(1, ordering: .relaxed)
        // A delivery since the request proves that the consumer works.
        guard checkDeadline != nil else { return }
        checkDeadline = nil
        suspiciousChecks = readyMessages > 0 && unsettled.isEmpty && subscription.isActive ? suspiciousChecks + 1 : 0
        if suspiciousChecks == 2 {
            throw resubscribe("messages are waiting, but the broker does not deliver them")
        }
    }

    private func resubscribe(_ reason: String) -> RabbitMQError {
        configuration.statistics.resubscriptions.add(1, ordering: .relaxed)
        return RabbitMQError(.silent, during: .consume, reason)
    }
}

extension Subscription {
    fileprivate init(_ configuration: ConsumerChannel.Configuration, isPaused: Bool) {
        let prefetch = Int(configuration.prefetch)
        self.init(queue: configuration.queue, tag: configuration.consumerTag, prefetch: prefetch, isPaused: isPaused)
    }
}

extension Delivery {
    init(_ tag: DeliveryTag, isRedelivered: Bool, _ message: InboundMessage) {
        self.init(
            tag: tag,
            wasRedelivered: isRedelivered,
            exchange: message.exchange,
            routingKey: message.routingKey,
            properties: message.properties,
            body: message.body
        )
    }
}
