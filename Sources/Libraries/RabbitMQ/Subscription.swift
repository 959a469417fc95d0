/// A channel's subscription to its queue, which is replaced in order to change the prefetch: `basic.qos` does not affect a
/// consumer that exists.
///
///     active ▶ quiet ▶ canceling ▶ canceled ▶ settingPrefetch ▶ subscribing ▶ active
///
/// The broker counts the prefetch per subscription. So the channel stays `canceled` until it has fewer deliveries than its first
/// prefetch, and subtracts those. The queue still counts it as a consumer for as long as it has such deliveries.
///
/// A paused subscription stays `canceled`.
///
/// A subscription never gets less than the first prefetch, even though the channel then holds more for a moment. Otherwise, it
/// would have to be replaced whenever an earlier delivery ends, and its own deliveries would become the earlier ones.
struct Subscription {
    private enum Step: Equatable {
        case active
        /// No ack is sent, so the deliveries that are on their way can arrive. After the cancellation, the broker would requeue
        /// them, and count that like a crash.
        case quiet(until: Deadline)
        case canceling, canceled
        /// Waits for the reply, so that a delivery that was requeued after all keeps its place in the queue.
        case settingPrefetch
        case subscribing
    }

    private static let quietTime: Duration = .milliseconds(10)

    private let queue: String
    private let firstTag: String
    private let firstPrefetch: Int
    private var step: Step
    var isPaused: Bool
    /// The requested prefetch, until it is sent.
    private var wanted: Int?
    /// That of the current subscription, or of the last one.
    private(set) var prefetch: Int
    private var generation: Int = 0
    /// The first delivery number of each subscription that may have unsettled deliveries, oldest first.
    private var starts: [UInt64] = [1]

    init(queue: String, tag: String, prefetch: Int, isPaused: Bool) {
        self.queue = queue
        self.isPaused = isPaused
        step = isPaused ? .canceled : .active
        firstTag = tag
        firstPrefetch = prefetch
        self.prefetch = prefetch
    }

    /// RabbitMQ 3.10 closes the connection if a tag is used again while it has unacked messages.
    var tag: String {
        generation == 0 ? firstTag : "\(String(decoding: firstTag.utf8.prefix(230), as: UTF8.self))#\(generation)"
    }

    var isActive: Bool { step == .active }

    /// Set while acks must be held back.
    var quietUntil: Deadline? { if case .quiet(let end) = step { end } else { nil } }

    mutating func request(prefetch: Int) { wanted = prefetch }

    /// The number of consumers that the queue counts for this channel; nil while that is changing.
    func consumerCount(_ unsettled: UnsettledDeliveries) -> Int? {
        guard step == .active || step == .canceled else { return nil }
        let ends: [UInt64] = starts.dropFirst() + (step == .active ? [] : [.max])
        return zip(starts, ends).count { unsettled.count(in: $0..<$1) > 0 } + (step == .active ? 1 : 0)
    }

    /// The next method that changes the prefetch, pauses or resumes, if one is due.
    mutating func next(_ unsettled: UnsettledDeliveries, at now: Deadline) -> OutboundMethod? {
        switch step {
        case .active:
            if starts.count > 1, unsettled.count(in: starts[0]..<starts[1]) == 0 { starts.removeFirst() }
            if wanted != nil || isPaused { step = .quiet(until: now.advanced(by: Self.quietTime)) }
            return nil
        case .quiet(let end) where end.isPast(at: now):
            step = .canceling
            return .basicCancel(consumerTag: tag)
        case .canceled where !isPaused && unsettled.inProgress < firstPrefetch:
            step = .settingPrefetch
            prefetch = max(firstPrefetch, (wanted.take() ?? prefetch) - unsettled.inProgress)
            return .basicQos(prefetch: UInt16(prefetch))
        case .subscribing:
            step = .active
            generation += 1
            starts.append(unsettled.nextNumber)
            return .basicConsume(queue: queue, consumerTag: tag)
        case .quiet, .canceling, .canceled, .settingPrefetch: return nil
        }
    }

    mutating func received(_ reply: InboundMethod) {
        switch (step, reply) {
        case (.canceling, .basicCancelOk): step = .canceled
        case (.settingPrefetch, .ok): step = .subscribing
        default: break
        }
    }
}
