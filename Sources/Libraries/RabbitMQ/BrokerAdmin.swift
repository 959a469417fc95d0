internal import DequeModule
public import Logging
public import ServiceLifecycle

/// Declares, inspects and deletes queues and exchanges, and gets single messages, for command-line tools and tests.
///
/// ``run()`` must be running. Requests are sent one at a time and wait for the connection. If the broker refuses a
/// request, it closes the channel, and the unsettled deliveries of ``get(from:within:)`` return to their queue.
public final class BrokerAdmin: Service {
    /// The state of a queue.
    public struct QueueStatus: Hashable, Sendable {
        /// Messages that are ready for delivery.
        public let messages: Int
        /// Consumers of the queue.
        public let consumers: Int
    }

    private let connection: ConnectionHandle<AdminChannel>
    private let epoch = ChannelEpoch()

    /// Creates a client; ``run()`` connects it.
    public init(settings: BrokerSettings, logger: Logger) {
        // Each refused request ends the connection, and a person waits for the next one.
        let backoff = Backoff(base: .milliseconds(50), limit: .seconds(1))
        connection = ConnectionHandle("admin", settings, Topology(), logger, backoff: backoff)
    }

    /// The state of the connection.
    public var status: ConnectionStatus { connection.status }

    /// Connects, and reconnects after a loss, until graceful shutdown, ``stop()`` or cancellation; it can run only
    /// once.
    public func run() async throws {
        try await withGracefulShutdownHandler {
            try await connection.run { [epoch] in AdminChannel(epoch) }
        } onGracefulShutdown: {
            self.stop()
        }
    }

    /// Stops the client; ``run()`` then returns.
    public func stop() {
        connection.stop()
    }

    /// Declares a topology; existing objects remain as they are.
    /// - Returns: The objects that exist with different arguments.
    /// - Throws: ``RabbitMQError``. Objects that were declared before the error remain.
    @discardableResult
    public func apply(
        _ topology: Topology,
        within timeout: Duration
    ) async throws(RabbitMQError) -> [MismatchedObject] {
        let deadline = Deadline.after(timeout)
        var mismatches: [MismatchedObject] = []
        for method in topology.declarations {
            do throws(RabbitMQError) {
                _ = try await request(method, .declare, by: deadline)
            } catch {
                guard case .refused(let code) = error.kind else { throw error }
                mismatches.append(try method.mismatch(code, error.detail))
            }
        }
        return mismatches
    }

    /// Returns the state of a queue, or `nil` if it does not exist.
    ///
    /// If a quorum queue does not respond to the broker within 250 ms, the broker reports no messages and no consumers
    /// (`rabbit_quorum_queue:stat`). Therefore this asks again if that reply arrives so late.
    public func queue(_ name: String, within timeout: Duration) async throws(RabbitMQError) -> QueueStatus? {
        let deadline: Deadline = .after(timeout)
        while true {
            let start: ContinuousClock.Instant = .now
            guard
                case .method(.queueDeclareOk(_, let messages, let consumers)) = try await inspect(
                    .queueDeclare(QueueDeclaration(name), isPassive: true),
                    within: deadline - start
                )
            else { return nil }
            let delay: Duration = .now - start
            let isDoubtful: Bool = messages == 0 && consumers == 0 && delay >= .milliseconds(250)
            if isDoubtful, try await hasRoundTrip(below: delay * 0.75, by: deadline) { continue }
            return QueueStatus(messages: Int(messages), consumers: Int(consumers))
        }
    }

    /// Whether one of three requests that involve no queue is faster than the limit. If not, the network is slow.
    private func hasRoundTrip(below limit: Duration, by deadline: Deadline) async throws(RabbitMQError) -> Bool {
        for _ in 0..<3 {
            let start: ContinuousClock.Instant = .now
            _ = try await request(.basicQos(prefetch: 0), .inspect, by: deadline)
            if .now - start < limit { return true }
        }
        return false
    }

    /// Returns whether an exchange exists.
    public func hasExchange(_ name: String, within timeout: Duration) async throws(RabbitMQError) -> Bool {
        let exchange = ExchangeDeclaration(name, kind: .direct)
        return try await inspect(.exchangeDeclare(exchange, isPassive: true), within: timeout) != nil
    }

    private func inspect(
        _ method: OutboundMethod,
        within timeout: Duration
    ) async throws(RabbitMQError) -> AdminChannel.Reply? {
        do throws(RabbitMQError) {
            return try await request(method, .inspect, by: .after(timeout))
        } catch {
            guard error.kind == .refused(.notFound) else { throw error }
            return nil
        }
    }

    /// Gets one message, which returns to the queue when the connection ends unless it is settled.
    /// - Returns: `nil` if the queue is empty.
    public func get(from queue: String, within timeout: Duration) async throws(RabbitMQError) -> Delivery? {
        let reply = try await request(.basicGet(queue: queue), .get, by: .after(timeout))
        return if case .delivery(let delivery) = reply { delivery } else { nil }
    }

    /// Settles a delivery.
    public func settle(_ tag: DeliveryTag, _ settlement: Settlement) {
        _ = connection.commands.offer(.channel(.settle(tag, settlement)), isUrgent: true)
    }

    /// Whether the connection of the delivery has ended, so that the message is back in its queue.
    public func isStale(_ tag: DeliveryTag) -> Bool {
        epoch.current != tag.epoch
    }

    /// Deletes a queue and its messages, if it exists.
    public func deleteQueue(_ name: String, within timeout: Duration) async throws(RabbitMQError) {
        _ = try await request(.queueDelete(name), .delete, by: .after(timeout))
    }

    /// Deletes an exchange, if it exists.
    public func deleteExchange(_ name: String, within timeout: Duration) async throws(RabbitMQError) {
        _ = try await request(.exchangeDelete(name), .delete, by: .after(timeout))
    }

    private func request(
        _ method: OutboundMethod,
        _ operation: RabbitMQError.Operation,
        by deadline: Deadline
    ) async throws(RabbitMQError) -> AdminChannel.Reply {
        guard await connection.hasStarted(by: deadline) else {
            throw RabbitMQError(.shutDown, during: operation, "the client is not running")
        }
        let reply = Promise<Result<AdminChannel.Reply, RabbitMQError>>()
        let request = AdminChannel.Request(
            method: method,
            operation: operation,
            deadline: deadline,
            reply: reply
        )
        switch connection.commands.offer(.channel(.request(request))) {
        case .accepted: break
        case .full: request.fail(.busy, "try again later")
        case .closed: request.fail(.shutDown, "the client has stopped")
        }
        guard let result = await reply.wait() else {
            throw RabbitMQError(.outcomeUnknown, during: operation, "the caller was cancelled")
        }
        return try result.get()
    }
}

/// Sends one request at a time, because the broker's replies do not identify the request.
struct AdminChannel: BrokerChannel {
    enum Reply: Sendable {
        case method(InboundMethod)
        case delivery(Delivery)
    }

    struct Request: Sendable {
        let method: OutboundMethod
        let operation: RabbitMQError.Operation
        let deadline: Deadline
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

    init(_ epoch: ChannelEpoch) {
        self.epoch = epoch
        unsettled = UnsettledDeliveries(epoch)
    }

    var nextDeadline: Deadline? { (waiting + [sentRequest].compactMap(\.self)).map(\.deadline).min() }

    var isIdle: Bool { sentRequest == nil && waiting.isEmpty }

    mutating func opened() {}

    mutating func closed(_ error: RabbitMQError) {
        unsettled.startNewChannel()
        isReplyPending = false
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
        if let request = sentRequest, request.deadline.isPast(at: now) {
            request.fail(.deadlineExceeded, "sent, but the broker did not reply")
            sentRequest = nil
        }
        for request in waiting where request.deadline.isPast(at: now) {
            request.fail(.deadlineExceeded, "not sent: no connection, or no reply to the previous request")
        }
        waiting.removeAll { $0.deadline.isPast(at: now) }
    }

    mutating func write(to sink: inout some FrameSink & ~Copyable, at now: Deadline) throws(RabbitMQError) {
        for frame in unsettled.takeSettlements() { try sink.write(frame) }
        while !isReplyPending, let request = waiting.popFirst() {
            do throws(RabbitMQError) {
                try sink.write(request.method)
                sentRequest = request
                isReplyPending = true
            } catch {
                request.reply.fulfill(.failure(error))
            }
        }
    }

    mutating func received(_ method: InboundMethod) {
        complete(.method(method))
    }

    mutating func received(_ message: consuming InboundMessage) throws(RabbitMQError) {
        guard case .delivery(let number, let isRedelivered) = message.kind else { return }
        guard let tag = unsettled.add(number) else {
            throw RabbitMQError(.malformed, during: .get, "delivery tag \(number) is out of order")
        }
        // After the caller's timeout, the message would never be settled.
        if sentRequest == nil { _ = unsettled.settle(number, .requeue) }
        complete(.delivery(Delivery(tag, isRedelivered: isRedelivered, message)))
    }

    private mutating func complete(_ reply: Reply) {
        isReplyPending = false
        sentRequest?.reply.fulfill(.success(reply))
        sentRequest = nil
    }
}
