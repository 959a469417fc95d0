public import Logging
public import ServiceLifecycle
internal import Synchronization

/// Consumes a queue with manual acknowledgements, over its own connection.
///
/// ``run()`` must be running. The client reconnects automatically and declares the topology on every connection. After
/// a loss, the broker redelivers all unsettled messages, and settlements for the old connection are ignored.
public final class Consumer: Service {
    private let connection: ConnectionHandle<ConsumerChannel>
    private let configuration: ConsumerChannel.Configuration

    /// Creates a consumer; ``run()`` connects it.
    /// - Parameters:
    ///   - settings: How to connect.
    ///   - queue: A queue that is part of the topology or exists already.
    ///   - prefetch: The maximum number of unsettled deliveries, 1 to 2,000.
    ///   - topology: Declared on every connection, and checked every 10 s.
    ///   - logger: Logs when the connection is opened or lost.
    public convenience init(
        settings: BrokerSettings,
        queue: String,
        prefetch: Int,
        topology: Topology,
        logger: Logger
    ) {
        self.init(settings: settings, queue: queue, prefetch: prefetch, topology: topology, logger: logger) { _ in }
    }

    /// - Parameters:
    ///   - checkInterval: An event that is published while a binding is missing never reaches this queue, so the check is
    ///     frequent. It costs the broker less than a few messages.
    ///   - onArrival: Runs on the connection's thread, before ``next()`` can return the delivery. It must not block.
    package init(
        settings: BrokerSettings,
        queue: String,
        prefetch: Int,
        topology: Topology,
        checkInterval: Duration = .seconds(10),
        isPaused: Bool = false,
        logger: Logger,
        onArrival: @escaping @Sendable (Delivery) -> Void = { _ in }
    ) {
        connection = ConnectionHandle("consume", settings, topology, logger)
        let isDeclared = topology.queues.contains { $0.name == queue }
        configuration = ConsumerChannel.Configuration(
            queue: queue,
            consumerTag: settings.consumerTag,
            // 2,000 is what a quorum queue permits a consumer without a prefetch.
            prefetch: UInt16(clamping: min(max(prefetch, 1), 2_000)),
            checks: (isDeclared ? topology : topology + Topology(queues: [QueueDeclaration(queue)])).checks,
            foreignExchangeChecks: topology.foreignExchangeChecks,
            checkInterval: checkInterval,
            logger: logger,
            onArrival: onArrival,
            startsPaused: isPaused
        )
    }

    /// The state of the connection.
    public var status: ConnectionStatus { connection.status }

    /// The deliveries that ``next()`` has not returned yet.
    package var prefetched: [Delivery] { configuration.buffer.deliveries }

    package var hasPrefetched: Bool { !configuration.buffer.isEmpty }

    /// The deliveries that ``next()`` returns next.
    package func firstPrefetched(_ count: Int) -> [Delivery] { configuration.buffer.first(count) }

    /// Returns the first prefetched deliveries without waiting. The caller must settle them.
    package func takePrefetched(limit: Int = .max) -> [Delivery] { configuration.buffer.take(limit) }

    /// Makes ``next()`` return an unsettled delivery again, before the prefetched ones.
    package func putBack(_ delivery: Delivery) { configuration.buffer.putBack(delivery) }

    /// The maximum number of unsettled deliveries. A new connection begins with the initial value.
    package var prefetch: Int { configuration.statistics.prefetch.load(ordering: .relaxed) }

    /// Changes the number of unsettled deliveries that the broker may send, for the current connection.
    ///
    /// - Parameter prefetch: From the initial value to 2,000. Each change pauses the deliveries until the earlier ones are settled.
    package func setPrefetch(_ prefetch: Int) {
        _ = connection.commands.offer(.channel(.setPrefetch(prefetch)), isUrgent: true)
    }

    /// Ends or renews the subscription. Unlike after ``cancel()``, the checks of the topology go on, and ``next()`` waits.
    package func setPaused(_ isPaused: Bool) {
        _ = connection.commands.offer(.channel(.setPaused(isPaused)), isUrgent: true)
    }

    /// The broker does not count a paused consumer, so each has an empty queue whose name begins with this.
    package static func pauseMarkerPrefix(of queue: String) -> String { "\(queue).paused-" }

    /// Whether the queue is empty and has another consumer; false if that is unknown. Only cancellation limits the wait.
    package func isOtherConsumerWaiting() async -> Bool {
        let reply = Promise<Bool>()
        _ = connection.commands.offer(.channel(.findWaitingConsumer(reply)), isUrgent: true)
        return await reply.wait() ?? false
    }

    /// Connects, and reconnects after a loss, until ``stop()`` or cancellation.
    ///
    /// Graceful shutdown only calls ``cancel()``, so that handlers can finish and settle. Call ``stop()`` afterwards. A
    /// consumer can run only once.
    public func run() async throws {
        try await withGracefulShutdownHandler {
            try await runUntilStopped()
        } onGracefulShutdown: {
            self.cancel()
        }
    }

    /// Like ``run()``, but ignores graceful shutdown, for an owner that calls ``cancel()`` itself.
    public func runUntilStopped() async throws {
        try await connection.run { [configuration] in ConsumerChannel(configuration) }
    }

    /// Waits for the next delivery; if several tasks wait, each delivery is returned to one of them.
    /// - Returns: `nil` if the consumer was cancelled or has stopped, or if the calling task is cancelled.
    public func next() async -> Delivery? {
        await configuration.buffer.next()
    }

    /// The deliveries as an asynchronous sequence.
    public var deliveries: AsyncStream<Delivery> {
        AsyncStream { await self.next() }
    }

    /// Settles a delivery, which must happen exactly once; acknowledgements are collected for up to 5 ms.
    public func settle(_ tag: DeliveryTag, _ settlement: Settlement) {
        // The prefetch limits the number of settlements.
        _ = connection.commands.offer(
            .channel(.settle(tag, settlement)),
            isUrgent: true,
            canWait: settlement == .acknowledge
        )
    }

    /// Whether the connection of the delivery has ended, so that the broker delivers the message again.
    public func isStale(_ tag: DeliveryTag) -> Bool {
        configuration.epoch.current != tag.epoch
    }

    /// Stops receiving; ``next()`` returns the deliveries that have arrived, which can still be settled, and then
    /// `nil`.
    public func cancel() {
        _ = connection.commands.offer(.channel(.cancel), isUrgent: true)
    }

    /// Sends the settlements and closes the connection, so that the broker requeues the unsettled messages.
    public func stop() {
        connection.stop()
    }

    /// The number of times the connection was replaced because the broker delivered nothing although messages were
    /// waiting.
    public var resubscriptions: Int { configuration.statistics.resubscriptions.load(ordering: .relaxed) }

    /// The number of times the broker has replied to the regular check of the queue.
    package var completedChecks: Int { configuration.statistics.completedChecks.load(ordering: .relaxed) }
}
