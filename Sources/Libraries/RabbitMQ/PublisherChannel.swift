internal import CrashPoints
internal import DequeModule

/// Writes messages in the order of the calls and matches the broker's confirms with them.
struct PublisherChannel: BrokerChannel {
    enum Command: Sendable {
        case publish(Request)
        case redeclareTopology
    }

    /// One call of ``Publisher/publish(contentsOf:within:)``.
    struct Request: Sendable {
        let messages: [OutgoingMessage]
        let deadline: Deadline
        let reply: Promise<[PublishOutcome]>

        func complete(_ outcome: PublishOutcome) {
            reply.fulfill(Array(repeating: outcome, count: messages.count))
        }
    }

    /// The outcomes of a request, in a class because each confirm changes them in place.
    private final class Batch {
        let request: Request
        private var outcomes: [PublishOutcome?]
        private var missing: Int
        /// The messages before this index have been written.
        var nextUnsent = 0

        init(_ request: Request) {
            self.request = request
            missing = request.messages.count
            outcomes = Array(repeating: nil, count: missing)
        }

        var isSettled: Bool { missing == 0 }

        func settle(_ index: Int, _ outcome: PublishOutcome) {
            // Confirms that arrive after the timeout are ignored.
            guard outcomes[index] == nil else { return }
            outcomes[index] = outcome
            missing -= 1
            if missing == 0 { request.reply.fulfill(outcomes.compactMap(\.self)) }
        }
    }

    /// A written message. The broker numbers the messages of a channel 1, 2, 3, …
    private struct Unconfirmed {
        let batch: Batch
        let index: Int
        /// Set if the broker returned the message; it confirms the message afterwards.
        var returnReason: String?
        var isSettled = false
    }

    /// Messages that may wait for a confirm at the same time; ten times as many as it takes to keep a broker busy.
    static let maxUnconfirmed = 10_000
    /// Messages that may wait to be written.
    static let maxUnsent = 100_000

    static let operation = RabbitMQError.Operation.publish
    static let pausesWhileBlocked = true
    let setup = [OutboundMethod.confirmSelect]

    /// Batches with messages that have not been written.
    private var queue: Deque<Batch> = []
    private var unsentCount = 0
    private var unconfirmed: Deque<Unconfirmed> = []
    /// The broker's number of the first message in `unconfirmed`.
    private var firstNumber: UInt64 = 1
    private var unconfirmedCount = 0
    /// The earliest time at which a timeout can expire.
    private var nextExpiry: Deadline?
    private var watchdog = ConfirmWatchdog()
    private var mustRedeclare = false
    private var hasWritten = false
    private let sizeLimit: MessageSizeLimit

    init(sizeLimit: MessageSizeLimit = MessageSizeLimit()) {
        self.sizeLimit = sizeLimit
    }

    var nextDeadline: Deadline? { [nextExpiry, watchdog.deadline].compactMap(\.self).min() }

    var isIdle: Bool {
        queue.allSatisfy(\.isSettled) && unconfirmed.allSatisfy(\.batch.isSettled)
    }

    mutating func perform(_ command: Command, at now: Deadline) {
        switch command {
        case .redeclareTopology: mustRedeclare = true
        case .publish(let request):
            let count = request.messages.count
            guard count > 0 else { return request.complete(.confirmed) }
            guard unsentCount + count <= Self.maxUnsent else {
                return request.complete(.notSent("\(unsentCount) messages are waiting"))
            }
            queue.append(Batch(request))
            unsentCount += count
            nextExpiry = min(nextExpiry ?? request.deadline, request.deadline)
        }
    }

    mutating func opened() {
        mustRedeclare = false
        watchdog.channelOpened()
    }

    mutating func closed(_ error: RabbitMQError) {
        sizeLimit.update(after: error)
        for entry in unconfirmed {
            guard let refusal = sizeLimit.refusal(of: entry.batch.request.messages[entry.index]) else { continue }
            entry.batch.settle(entry.index, refusal)
        }
        // Messages that were not written are not kept for the next connection: they would overtake those that now have
        // to be published again.
        for batch in unconfirmed.map(\.batch) + queue { abandon(batch, "\(error)") }
        queue = []
        unconfirmed = []
        unconfirmedCount = 0
        firstNumber = 1
        nextExpiry = nil
        watchdog.pause()
    }

    mutating func expireRequests(at now: Deadline) {
        guard nextExpiry?.isPast(at: now) == true else { return }
        let batches = unconfirmed.map(\.batch) + queue
        for batch in batches where batch.request.deadline.isPast(at: now) {
            abandon(batch, "timed out")
        }
        queue.removeAll(where: \.isSettled)
        nextExpiry = batches.lazy.filter { !$0.isSettled }.map(\.request.deadline).min()
    }

    private mutating func abandon(_ batch: Batch, _ reason: String) {
        guard !batch.isSettled else { return }
        let (count, written) = (batch.request.messages.count, batch.nextUnsent)
        unsentCount -= count - written
        for index in 0..<count { batch.settle(index, index < written ? .unknown(reason) : .notSent(reason)) }
    }

    mutating func write(to sink: inout some FrameSink & ~Copyable, at now: Deadline) throws(RabbitMQError) {
        if mustRedeclare {
            throw RabbitMQError(.refused(.noRoute), during: .publish, "declaring the topology again")
        }
        try watchdog.check(at: now)
        while let batch = queue.first, !sink.isFull, unconfirmedCount < Self.maxUnconfirmed {
            let index = batch.nextUnsent
            guard !batch.isSettled, index < batch.request.messages.count else {
                queue.removeFirst()
                continue
            }
            batch.nextUnsent += 1
            unsentCount -= 1
            if let refusal = sizeLimit.refusal(of: batch.request.messages[index]) {
                batch.settle(index, refusal)
                continue
            }
            do throws(RabbitMQError) {
                try sink.publish(batch.request.messages[index])
                unconfirmed.append(Unconfirmed(batch: batch, index: index))
                unconfirmedCount += 1
                hasWritten = true
            } catch {
                batch.settle(index, .unsendable(error.detail))
            }
        }
        watchdog.update(isWaiting: unconfirmedCount > 0, at: now)
    }

    mutating func sent() {
        if hasWritten { CrashPoint.reached(.publishWritten) }
        hasWritten = false
    }

    mutating func blocked() {
        watchdog.pause()
    }

    mutating func received(_ method: InboundMethod) {
        switch method {
        case .basicAck(let number, let multiple):
            watchdog.confirmed()
            settle(number, multiple: multiple, isConfirmed: true)
        case .basicNack(let number, let multiple):
            watchdog.refused()
            settle(number, multiple: multiple, isConfirmed: false)
        default: break
        }
    }

    private mutating func settle(_ number: UInt64, multiple: Bool, isConfirmed: Bool) {
        let last: Int
        if number == 0, multiple {
            // All messages (AMQP 0-9-1, basic.ack).
            last = unconfirmed.count - 1
        } else {
            guard number >= firstNumber, number - firstNumber < UInt64(unconfirmed.count) else { return }
            last = Int(number - firstNumber)
        }
        guard last >= 0 else { return }
        for index in (multiple ? 0 : last)...last where !unconfirmed[index].isSettled {
            unconfirmed[index].isSettled = true
            unconfirmedCount -= 1
            let message = unconfirmed[index]
            let outcome: PublishOutcome =
                isConfirmed ? message.returnReason.map(PublishOutcome.unroutable) ?? .confirmed : .refused
            message.batch.settle(message.index, outcome)
        }
        while unconfirmed.first?.isSettled == true {
            unconfirmed.removeFirst()
            firstNumber += 1
        }
    }

    mutating func received(_ message: consuming InboundMessage) {
        guard case .returned(let code, let text) = message.kind else { return }
        let (id, exchange, routingKey) = (message.properties.messageID, message.exchange, message.routingKey)
        // The broker returns messages in the order in which they were published.
        let index = unconfirmed.firstIndex { entry in
            entry.returnReason == nil && !entry.isSettled
                && entry.batch.request.messages[entry.index].properties.messageID == id
                && entry.batch.request.messages[entry.index].exchange == exchange
                && entry.batch.request.messages[entry.index].routingKey == routingKey
        }
        if let index { unconfirmed[index].returnReason = "\(code) \(text)" }
    }
}

/// Detects a channel on which the broker confirms nothing, so that the connection is replaced.
///
/// A channel can lose track of a quorum queue when the queue's leader fails. The channel then rejects or ignores every
/// publish although the queue works, and only a new channel helps. Observed with RabbitMQ 3.10.8, when a client of a
/// killed node connected to another node that did not know about the failure yet.
struct ConfirmWatchdog {
    /// Long enough for a working broker on a busy disk.
    static let silenceTimeout = Duration.seconds(20)
    static let maxRefusalTimeout = Duration.seconds(30)

    private var waitingSince: Deadline?
    /// Whether the broker has rejected a message since its last confirm.
    private var hasRefused = false
    // The broker may have a good reason to reject messages, for example a full queue. Each replacement therefore
    // doubles the time until the next one.
    private var refusalTimeout = Duration.seconds(2)

    private var timeout: Duration { hasRefused ? refusalTimeout : Self.silenceTimeout }

    var deadline: Deadline? { waitingSince?.advanced(by: timeout) }

    mutating func channelOpened() {
        waitingSince = nil
        hasRefused = false
    }

    /// The broker accepts no publishes at the moment, so it cannot be expected to confirm any.
    mutating func pause() {
        waitingSince = nil
    }

    mutating func confirmed() {
        self = ConfirmWatchdog()
    }

    mutating func refused() {
        hasRefused = true
    }

    mutating func update(isWaiting: Bool, at now: Deadline) {
        waitingSince = isWaiting || hasRefused ? waitingSince ?? now : nil
    }

    mutating func check(at now: Deadline) throws(RabbitMQError) {
        guard deadline?.isPast(at: now) == true else { return }
        let timeout = timeout
        if hasRefused { refusalTimeout = min(refusalTimeout * 2, Self.maxRefusalTimeout) }
        let cause: String = hasRefused ? "a queue refuses messages" : "the broker does not respond"
        throw RabbitMQError(.silent, during: .publish, "\(cause): no confirm for \(timeout)")
    }
}
