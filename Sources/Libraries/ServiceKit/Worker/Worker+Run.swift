import Logging
import OrderEvents
import RabbitMQ
import ServiceLifecycle
import Synchronization

/// The lifetime of a worker: its connections, the tasks that take deliveries, and the drain.
extension Worker {
    /// Runs until a graceful shutdown or cancellation.
    ///
    /// On shutdown, the worker stops consuming, finishes the events in progress within `worker.drain`, acks them and
    /// closes. The rest returns to the queue.
    package func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { connections in
            connections.addTask { [consumer] in try await consumer.runUntilStopped() }
            connections.addTask { [publisher, consumer] in
                // Without a publisher, no failure can be recorded.
                defer { consumer.cancel() }
                try await publisher.runUntilStopped()
            }
            await withTaskGroup(of: Void.self) { reporting in
                reporting.addTask { [reporter] in await reporter?.run() }
                if let record, let reporter {
                    reporting.addTask {
                        await reporter.announce(record, database: self.database) { self.status.isOpen }
                    }
                }
                await withGracefulShutdownHandler {
                    await withTaskGroup { sending in
                        sending.addTask { [timers] in await timers?.run() }
                        await handleDeliveries()
                        sending.cancelAll()
                    }
                } onGracefulShutdown: { [consumer] in
                    consumer.cancel()
                }
                consumer.stop()
                // Publishing the last outcomes may take up to 2 s. No effect depends on them.
                reporter?.finish()
                reporting.addTask { try? await Task.sleep(for: .seconds(2)) }
                await reporting.next()
                reporting.cancelAll()
            }
            publisher.stop()
            try await connections.waitForAll()
        }
    }

    private func handleDeliveries() async {
        enum Event { case handlerStopped, drainTimeout }
        await withTaskGroup(of: Event.self) { group in
            for _ in 0..<settings.concurrency {
                group.addTask { [self] in
                    // After the drain timeout, the consumer still has events that were prefetched.
                    while !Task.isCancelled, let delivery = await consumer.next() {
                        await process(delivery.restartingRetries())
                        while let kept = keptEvents.withLock({ $0.removeValue(forKey: delivery.tag) }),
                            !Task.isShuttingDownGracefully, !Task.isCancelled
                        {
                            await process(kept)
                        }
                    }
                    return .handlerStopped
                }
            }
            group.addTask { [settings, logger] in
                guard (try? await gracefulShutdown()) != nil else { return .drainTimeout }
                logger.info("Draining: no new events are consumed", metadata: ["timeout": "\(settings.drain.text)"])
                try? await Task.sleep(for: settings.drain)
                return .drainTimeout
            }
            var running = settings.concurrency
            while running > 0, let event = await group.next() {
                if event == .handlerStopped {
                    running -= 1
                    continue
                }
                if !Task.isCancelled { logDrainTimeout() }
                break
            }
            group.cancelAll()
        }
        var prefetched: [Delivery] = []
        while !Task.isCancelled, let delivery = await consumer.next() {
            prefetched.append(delivery.restartingRetries())
        }
        // A copy would hide the exchange of its original. The broker returns the others, also those that cannot be decoded.
        await returnToQueue(prefetched.filter { (try? needsOriginCheck($0, EventEnvelope($0))) == false })
    }

    private func logDrainTimeout() {
        let ids: [String] = inProgress.withLock { $0.values.map(\.delivery) }.compactMap { try? EventEnvelope($0).id }
            .sorted()
        logger.warning(
            "Drain timeout: unfinished events return to the queue",
            metadata: ["count": "\(ids.count)", "events": "\(ids.prefix(100).joined(separator: ","))"]
        )
    }

    /// Replaces messages with copies while the worker stops. The broker would count a requeued message as returned, like
    /// one of a worker that has crashed. If it does not confirm a copy, the original is requeued nevertheless.
    func returnToQueue(_ deliveries: [Delivery]) async {
        let deliveries: [Delivery] = deliveries.filter { !consumer.isStale($0.tag) }
        var outcomes: [PublishOutcome] = []
        if !deliveries.isEmpty, publisher.status.isOpen, returnsCopies.load(ordering: .relaxed) {
            let copies: [OutgoingMessage] = deliveries.map(freshCopy)
            // Unstructured because the drain timeout has canceled this task.
            outcomes = await Task { await publisher.publish(contentsOf: copies, within: .seconds(3)) }.value
            if !outcomes.allSatisfy(\.isConfirmed) { returnsCopies.store(false, ordering: .relaxed) }
        }
        for (index, delivery) in deliveries.enumerated() {
            consumer.settle(
                delivery.tag,
                index < outcomes.count && outcomes[index].isConfirmed ? .acknowledge : .requeue
            )
            metrics.count(.requeued)
        }
    }
}
