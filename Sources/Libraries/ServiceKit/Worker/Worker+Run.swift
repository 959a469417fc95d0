import Logging
import OrderEvents
package import RabbitMQ
import ServiceLifecycle

/// The lifetime of a worker: its connections, the tasks that take deliveries, and the drain.
extension Worker {
    /// The state of the connections: that of the consumer, or that of the publisher if the consumer is connected.
    package var status: ConnectionStatus { consumer.status.isOpen ? publisher.status : consumer.status }

    var brokerHealth: HealthCheck {
        // While a queue refuses messages, the publisher reconnects from time to time.
        if consumer.status.isOpen, !copies.refusedDeadLetters.isEmpty {
            return .failing("waiting for room in \(service.deadLetters)")
        }
        guard status.isOpen else { return .failing("\(status)") }
        return isBound ? .ok : .failing("the types of the jobs are not bound yet")
    }

    private var isBound: Bool { definition.jobs?.isBound ?? true }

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
                if let record = definition.record, let reporter {
                    reporting.addTask {
                        await reporter.announce(record, database: self.database, pause: self.pause) {
                            self.status.isOpen && self.isBound
                        }
                    }
                }
                await withGracefulShutdownHandler {
                    await withTaskGroup { sending in
                        sending.addTask { [timers] in await timers?.run() }
                        await PauseState.$current.withValue(pause) { await handleDeliveries() }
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
        enum Event { case handlersStopped, drainTimeout }
        await withTaskGroup(of: Event.self) { group in
            group.addTask {
                if let jobs = definition.jobs { await jobs.run(in: self) } else { await runHandlers() }
                return .handlersStopped
            }
            group.addTask { [settings, logger] in
                guard (try? await gracefulShutdown()) != nil else { return .drainTimeout }
                logger.info("Draining: no new events are consumed", metadata: ["timeout": "\(settings.drain.text)"])
                try? await Task.sleep(for: settings.drain)
                return .drainTimeout
            }
            if await group.next() == .drainTimeout, !Task.isCancelled { logDrainTimeout() }
            group.cancelAll()
        }
        var prefetched: [Delivery] = []
        while !Task.isCancelled, let delivery = await consumer.next() {
            prefetched.append(delivery.restartingRetries())
        }
        // The broker requeues the others. An event whose origin must be checked needs its exchange, which a copy does not have.
        let copyable: [Delivery] = prefetched.filter { delivery in
            guard let event = try? EventEnvelope(delivery) else { return false }
            return definition.originCheck(for: event, from: delivery.exchange) == nil
        }
        await copies.returnToQueue(copyable)
    }

    /// Takes as many deliveries as `worker.concurrency` permits, and starts a task for each batch of them.
    private func runHandlers() async {
        await withDiscardingTaskGroup { group in
            // After the drain timeout, the consumer still has events that were prefetched.
            while await inProgress.waitForRoom(), let first = await consumer.next() {
                let deliveries: [Delivery] = [first] + consumer.takePrefetched(limit: inProgress.room - 1)
                for batch in batches(of: deliveries.map(begin)) {
                    // Starts at once, so that the batches reach the database in the order of the queue.
                    group.addImmediateTask { await process(batch) }
                }
            }
        }
    }

    /// Combines the deliveries of a type if their handler takes batches. A task and a change of threads for each event would
    /// make a worker a third slower in `Config/bench flow`.
    ///
    /// The batches start in their order, so an event that joins an earlier batch overtakes the events in between. It starts a new
    /// batch instead if one of those has the same subject, or is its blocker at the ``DeliveryBarrier``.
    func batches(of deliveries: [Delivery]) -> [[Delivery]] {
        // A task has one current span, so each traced event needs its own task.
        guard deliveries.count > 1, !isTraced else { return deliveries.map { [$0] } }
        var batches: [[Delivery]] = []
        var openBatchOfType: [String?: Int] = [:]
        var lastBatchOfSubject: [String?: Int] = [:]
        for delivery in deliveries {
            let type: String? = delivery.shared.value.event(body: delivery.body).type
            let subject: String? = delivery.shared.value.subject
            if let index = openBatchOfType[type], index >= lastBatchOfSubject[subject] ?? 0 {
                batches[index].append(delivery)
                lastBatchOfSubject[subject] = index
            } else {
                if type.flatMap(definition.handler)?.takesBatches == true { openBatchOfType[type] = batches.count }
                lastBatchOfSubject[subject] = batches.count
                batches.append([delivery])
            }
            if let barrier = definition.barrier, type == barrier.blockingType {
                openBatchOfType[barrier.waitingType] = nil
            }
        }
        return batches
    }

    private func logDrainTimeout() {
        let ids: [String] = inProgress.jobs.map(\.event.id).sorted()
        logger.warning(
            "Drain timeout: unfinished events return to the queue",
            metadata: ["count": "\(ids.count)", "events": "\(ids.prefix(100).joined(separator: ","))"]
        )
    }
}
