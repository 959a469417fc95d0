import Logging
import RabbitMQ

/// Messages that may crash or hang their worker. `PoisonMessages` explains how they are recognized.
extension Worker {
    func processPossiblePoisonMessage(_ delivery: Delivery, _ event: EventEnvelope) async {
        // If other messages caused the redeliveries, republishing keeps this one below the broker's delivery limit.
        if PoisonMessages.returns(of: delivery) >= PoisonMessages.returnLimit {
            let hasCrashed = await poisonMessages.runFirst {
                let hasCrashed = await poisonMessages.hasCrashed(event.id) { !consumer.isStale(delivery.tag) }
                if hasCrashed == false {
                    await republish(delivery, event)
                    await waitUntilSettled()
                }
                return hasCrashed
            }
            // Otherwise, a copy has replaced the message, or the broker delivers it again on a new connection.
            guard hasCrashed == true else { return }
        }
        await definition.barrier?.wait(delivery.tag, type: event.type)
        await poisonMessages.runExclusively {
            await handleExclusively(delivery, event)
            await waitUntilSettled()
        }
    }

    /// The consumer sends an ack within 5 ms. If the next event crashed the worker before that, both a message and its
    /// copy would remain.
    private func waitUntilSettled() async {
        try? await Task.sleep(for: .milliseconds(20))
    }

    /// Handles a message that may have crashed its workers, while no other handler runs.
    private func handleExclusively(_ delivery: Delivery, _ event: EventEnvelope) async {
        guard let hasCrashed = await poisonMessages.begin(event.id, while: { !consumer.isStale(delivery.tag) }) else {
            return
        }
        // The record is always deleted before the message or its copy returns to the queue. Otherwise, another worker
        // would interpret it as a crash.
        if hasCrashed {
            await poisonMessages.end(event.id)
            await recordCrash(delivery, event)
        } else {
            metrics.count(.isolated)
            let run = await runHandler(delivery, event)
            await poisonMessages.end(event.id)
            await settle(delivery, event, after: run)
        }
    }

    /// Publishes a copy in place of a message that was returned often, before the broker dead-letters the original.
    private func republish(_ delivery: Delivery, _ event: EventEnvelope) async {
        await replace(delivery, event, with: copies.freshCopy(of: delivery)) {
            metrics.count(.republished)
            logger.warning(
                "High redelivery count, no crash recorded: republished with a fresh count",
                metadata: ["event": "\(event.id)"]
            )
        }
    }

    /// Counts a crash of the worker as a failed attempt.
    private func recordCrash(_ delivery: Delivery, _ event: EventEnvelope) async {
        let attempts = event.attempts + 1
        let crashes = RetryHeaders.crashes(in: delivery.headers) + 1
        let error = "the worker crashed \(crashes == 1 ? "once" : "\(crashes) times") while handling only this event"
        let delay = settings.retry.delay(afterAttempts: attempts)
        if delay == nil, crashes >= PoisonMessages.minimumCrashes {
            metrics.count(.crashLimitReached)
            return await deadLetter(delivery, event, .deliveryLimit, error)
        }
        var delivery = delivery
        delivery.properties.headers[RetryHeaders.crashes] = .int64(Int64(crashes))
        await retry(delivery, event, error, after: delay) {
            metrics.count(.crashed)
            logger.warning(
                "Event crashed its worker and is scheduled for retry",
                metadata: metadata(event.id, attempts, error)
            )
        }
    }

    // MARK: - Hung handlers

    /// Records the failure of a handler that never returns, without the database, and closes the consumer. The caller
    /// must then end the process.
    func abandon(_ events: [EventContext], after deadline: Duration) async {
        consumer.cancel()
        let ids: Set<String> = Set(events.map(\.eventID))
        await withTaskGroup { group in
            for job in inProgress.jobs where ids.contains(job.event.id) {
                var delivery = job.delivery
                delivery.properties.headers[RetryHeaders.hung] = .bool(true)
                group.addTask { [self, delivery] in
                    // It is unknown which event of a batch is the cause, so none uses up an attempt.
                    guard ids.count == 1 else {
                        return await replace(delivery, job.event, with: copies.freshCopy(of: delivery))
                    }
                    let error = "the handler did not return within \(deadline.text) (worker.deadline)"
                    await settle(delivery, job.event, after: .returned(.retry(error)))
                }
            }
        }
        // This takes at least 200 ms, in which the outcome is published.
        consumer.stop()
        while consumer.status != .stopped, (try? await Task.sleep(for: .milliseconds(20))) != nil {}
    }
}
