public import Logging
public import ServiceLifecycle
internal import Synchronization

/// Declares, inspects and deletes queues and exchanges, and gets single messages, for command-line tools and tests.
///
/// ``run()`` must be running. Requests are sent one at a time and wait for the connection. If the broker refuses a
/// request, it closes the channel, and the unsettled deliveries of ``get(from:within:)`` return to their queue.
///
/// Do not end the connection while more than 32 calls of `get` have unsettled messages of one quorum queue. RabbitMQ before
/// 4.1.1 can then lose messages at its next restart, unless it has the plugin of `orderctl broker fix`.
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
    private let nextReader = Atomic(1_000_000_000)

    /// Creates a client; ``run()`` connects it.
    public init(settings: BrokerSettings, logger: Logger) {
        // Each refused request ends the connection, and a person waits for the next one.
        let backoff = Backoff(base: .milliseconds(50), limit: .seconds(1))
        connection = ConnectionHandle("admin", settings, Topology(), logger, backoff: backoff)
    }

    /// The state of the connection.
    public var status: ConnectionStatus { connection.status }

    /// What the broker has reported about itself, such as its `version`; empty before the first connection.
    package var serverProperties: FieldTable { connection.serverProperties }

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
        return if case .deliveries(let deliveries) = reply { deliveries.first } else { nil }
    }

    /// Gets messages that the queue is known to have, with one subscription.
    ///
    /// A quorum queue writes each `basic.get` to the disk, so 20,000 calls of ``get(from:within:)`` take 30 times as long.
    ///
    /// - Parameters:
    ///   - count: From 1 to 65,535.
    ///   - timeout: For each message. If it expires, the connection ends, and all unsettled messages return to their queues.
    ///   - maxDuration: For a queue whose messages expire. After this time, the result has only the messages that have arrived.
    package func get(
        _ count: Int,
        from queue: String,
        within timeout: Duration,
        maxDuration: Duration? = nil
    ) async throws(RabbitMQError) -> [Delivery] {
        // RabbitMQ 3.10 closes the connection if a tag is used again while it has unacked messages.
        // It returns them in the order of the tags, so ascending tags of one length keep the order of the queue.
        let tag = "reader-\(nextReader.add(1, ordering: .relaxed).oldValue)"
        let batch = AdminChannel.Batch(size: count, consumerTag: tag, timeout: timeout, maxDuration: maxDuration)
        let reply = try await request(.basicConsume(queue: queue, consumerTag: tag), .get, by: .after(timeout), batch)
        return if case .deliveries(let deliveries) = reply { deliveries } else { [] }
    }

    /// Settles a delivery.
    public func settle(_ tag: DeliveryTag, _ settlement: Settlement) {
        _ = connection.commands.offer(.channel(.settle(tag, settlement)), isUrgent: true)
    }

    /// Whether the connection of the delivery has ended, so that the message is back in its queue.
    public func isStale(_ tag: DeliveryTag) -> Bool {
        epoch.current != tag.epoch
    }

    /// Removes a binding, if it exists.
    package func unbind(_ binding: Binding, within timeout: Duration) async throws(RabbitMQError) {
        _ = try await request(.queueUnbind(binding), .delete, by: .after(timeout))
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
        by deadline: Deadline,
        _ batch: AdminChannel.Batch? = nil
    ) async throws(RabbitMQError) -> AdminChannel.Reply {
        guard await connection.hasStarted(by: deadline) else {
            throw RabbitMQError(.shutDown, during: operation, "the client is not running")
        }
        let reply = Promise<Result<AdminChannel.Reply, RabbitMQError>>()
        let request = AdminChannel.Request(
            method: method,
            operation: operation,
            deadline: deadline,
            batch: batch,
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
