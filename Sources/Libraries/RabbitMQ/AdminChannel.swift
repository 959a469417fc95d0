internal import DequeModule

/// Sends one request at a time, because the broker's replies do not identify the request.
struct AdminChannel: BrokerChannel {
    enum Reply: Sendable {
        case method(InboundMethod)
        case deliveries([Delivery])
    }

    /// A subscription that is canceled as soon as it has received its prefetch, so that no delivery is on its way.
    struct Batch: Sendable {
        let size: Int
        let consumerTag: String
        /// It begins again with each delivery.
        let timeout: Duration
        /// If it is set, the subscription is canceled this long after the broker has accepted it, even if messages are missing.
        /// A delivery can then still be on its way.
        let maxDuration: Duration?
        /// The broker replies to `basic.qos`, and then to `basic.consume`.
        var replies: Int = 0
        /// When `maxDuration` expires; nil before the second reply, and after the cancellation.
        var end: Deadline?
        var deliveries: [Delivery] = []
        var hasProgressed: Bool = false
        var isCanceled: Bool = false
    }

    struct Request: Sendable {
        let method: OutboundMethod
        let operation: RabbitMQError.Operation
        var deadline: Deadline
        /// Set if the method is `basic.consume`.
        let batch: Batch?
        let reply: Promise<Result<Reply, RabbitMQError>>

        func fail(_ kind: RabbitMQError.Kind, _ detail: String) {
            reply.fulfill(.failure(RabbitMQError(kind, during: operation, detail)))
        }
    }

    enum Command: Sendable {
        case request(Request)
        case settle(DeliveryTag, Settlement)
    }

    static let operation = RabbitMQError.Operation.inspect
    static let pausesWhileBlocked = false
    let setup: [OutboundMethod] = []

    private let epoch: ChannelEpoch
    private var unsettled: UnsettledDeliveries
    private var waiting: Deque<Request> = []
    /// The request that waits for a reply; `nil` after its timeout.
    private var sentRequest: Request?
    private var isReplyPending = false
    /// That of the sent request, until the broker has confirmed its cancellation.
    private var batch: Batch?

    init(_ epoch: ChannelEpoch) {
        self.epoch = epoch
        unsettled = UnsettledDeliveries(epoch)
    }

    var nextDeadline: Deadline? {
        (waiting.map(\.deadline) + [sentRequest?.deadline, batch?.end].compactMap(\.self)).min()
    }

    var isIdle: Bool { sentRequest == nil && waiting.isEmpty }

    mutating func opened() {}

    mutating func closed(_ error: RabbitMQError) {
        unsettled.startNewChannel()
        isReplyPending = false
        batch = nil
        if let request = sentRequest {
            // The broker responds to a refused request by closing the channel. After any other loss, the effect is
            // unknown.
            if case .refused(let code) = error.kind, code.closesChannelOnly {
                request.fail(error.kind, error.detail)
            } else {
                request.fail(.outcomeUnknown, "\(error)")
            }
            sentRequest = nil
        }
        guard error.kind == .shutDown else { return }
        for request in waiting { request.fail(.shutDown, error.detail) }
        waiting = []
    }

    mutating func perform(_ command: Command, at now: Deadline) {
        switch command {
        case .request(let request): waiting.append(request)
        case .settle(let tag, let settlement):
            if tag.epoch == epoch.current { _ = unsettled.settle(tag.number, settlement) }
        }
    }

    mutating func expireRequests(at now: Deadline) {
        if batch?.hasProgressed == true, let timeout = batch?.timeout {
            sentRequest?.deadline = now + timeout
            batch?.hasProgressed = false
        }
        if let request = sentRequest, request.deadline.isPast(at: now) {
            let missing: String? = batch.map {
                "\(request.method.subject) received \($0.deliveries.count) of \($0.size) messages. "
                    + "The others may have expired, or been taken or purged by another client; try again"
            }
            request.fail(.deadlineExceeded, missing ?? "sent, but the broker did not reply")
            sentRequest = nil
        }
        for request in waiting where request.deadline.isPast(at: now) {
            request.fail(.deadlineExceeded, "not sent: no connection, or no reply to the previous request")
        }
        waiting.removeAll { $0.deadline.isPast(at: now) }
    }

    mutating func write(to sink: inout some FrameSink & ~Copyable, at now: Deadline) throws(RabbitMQError) {
        for frame in unsettled.takeSettlements() { try sink.write(frame) }
        try endBatch(&sink, at: now)
        while !isReplyPending, let request = waiting.popFirst() {
            do throws(RabbitMQError) {
                if let batch = request.batch { try sink.write(.basicQos(prefetch: UInt16(batch.size))) }
                try sink.write(request.method)
                sentRequest = request
                batch = request.batch
                isReplyPending = true
            } catch {
                request.reply.fulfill(.failure(error))
            }
        }
    }

    private mutating func endBatch(_ sink: inout some FrameSink & ~Copyable, at now: Deadline) throws(RabbitMQError) {
        guard let batch else { return }
        guard sentRequest != nil else {
            throw RabbitMQError(.deadlineExceeded, during: .get, "closing the connection to end a subscription")
        }
        guard !batch.isCanceled else { return }
        if batch.deliveries.count >= batch.size || batch.end?.isPast(at: now) == true {
            try sink.write(.basicCancel(consumerTag: batch.consumerTag))
            self.batch?.isCanceled = true
            self.batch?.end = nil
        } else if batch.replies == 2, batch.end == nil {
            self.batch?.end = batch.maxDuration.map { now + $0 }
        }
    }

    mutating func received(_ method: InboundMethod) throws(RabbitMQError) {
        switch method {
        case .basicCancel:
            throw RabbitMQError(.refused(.notFound), during: .get, "the queue was deleted or is not available")
        case .basicCancelOk where sentRequest != nil: complete(.deliveries(batch.take()?.deliveries ?? []))
        default: if batch == nil { complete(.method(method)) } else { batch?.replies += 1 }
        }
    }

    mutating func received(_ message: consuming InboundMessage) throws(RabbitMQError) {
        guard case .delivery(let number, let isRedelivered) = message.kind else { return }
        guard let tag = unsettled.add(number) else {
            throw RabbitMQError(.malformed, during: .get, "delivery tag \(number) is out of order")
        }
        // A message that was on its way during a cancellation must not be taken for the reply to another request.
        guard isReplyPending, sentRequest == nil || sentRequest?.operation == .get else {
            throw RabbitMQError(.outcomeUnknown, during: .get, "a message arrived after its subscription had ended")
        }
        // After the caller's timeout, the message would never be settled.
        if sentRequest == nil { _ = unsettled.settle(number, .requeue) }
        let delivery = Delivery(tag, isRedelivered: isRedelivered, message)
        guard batch != nil else { return complete(.deliveries([delivery])) }
        batch?.deliveries.append(delivery)
        batch?.hasProgressed = true
    }

    private mutating func complete(_ reply: Reply) {
        isReplyPending = false
        sentRequest?.reply.fulfill(.success(reply))
        sentRequest = nil
    }
}
