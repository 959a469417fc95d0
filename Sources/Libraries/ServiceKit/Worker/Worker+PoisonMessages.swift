import Logging
import RabbitMQ

/// Messages that may crash or hang their worker. `PoisonMessages` explains how they are recognized.
extension Worker {
    func processPossiblePoisonMessage(_ delivery: Delivery, _ event: EventEnvelope) async {
        // Replaces a message that was redelivered often but has no recorded crash with a copy. Other messages caused
        // those redeliveries, and the copy's fresh count keeps the event below the broker's delivery limit.
        if PoisonMessages.returns(of: delivery) >= PoisonMessages.returnLimit {
            let hasCrashed = await poisonMessages.runFirst {
                let hasCrashed = await poisonMessages.hasCrashed(event.id) { !consumer.isStale(delivery.tag) }
                if hasCrashed == false {
                    await republish(delivery, event)
                    await waitUntilSettled()
                }
                return hasCrashed
            }
            // Goes on only after a recorded crash. Otherwise, a copy has replaced the message, or the broker will redeliver it.
            guard hasCrashed == true else { return }
        }
        await definition.barrier?.wait(delivery.tag, type: event.type)
        await poisonMessages.runExclusively {
            await handleExclusively(delivery, event)
            await waitUntilSettled()
        }
    }

    /// Waits until the consumer has sent the ack, which takes up to 5 ms. If the next event crashed the worker before
    /// the ack, both the message and its copy would remain in the broker.
    private func waitUntilSettled() async {
        try? await Task.sleep(for: .milliseconds(20))
    }

    /// Handles a message that may have crashed its workers, while no other handler runs.
    private func handleExclusively(_ delivery: Delivery, _ event: EventEnvelope) async {
        guard let hasCrashed = await poisonMessages.begin(event.id, while: { !consumer.isStale(delivery.tag) }) else {
            return
        }
        // `end` deletes the row that `begin` has stored, always before the message or its copy returns to the queue.
        // Otherwise, another worker would find the row and count a crash.
        if hasCrashed {
            await poisonMessages.end(event.id)
            await recordCrash(delivery, event)
        } else {
            metrics.count(.isolated, of: event.type)
            let run: HandlerRun = await runHandler([(delivery, event)])[0]
            await poisonMessages.end(event.id)
            await settle(delivery, event, after: run)
        }
    }

    /// Publishes a copy in place of a message that was returned often, before the broker dead-letters the original.
    private func republish(_ delivery: Delivery, _ event: EventEnvelope) async {
        await replace(delivery, event, with: copies.freshCopy(of: delivery)) {
            metrics.count(.republished, of: event.type)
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
            metrics.count(.crashLimitReached, of: event.type)
            return await deadLetter(delivery, event, .deliveryLimit, error)
        }
        var delivery = delivery
        delivery.properties.headers[RetryHeaders.crashes] = .int64(Int64(crashes))
        await retry(delivery, event, error, after: delay) {
            metrics.count(.crashed, of: event.type)
            logger.warning(
                "Event crashed its worker and is scheduled for retry",
                metadata: metadata(event.id, attempts, error)
            )
        }
    }

    // MARK: - Hung handlers

    /// Runs the handler while no other one runs. Handlers normally share a database transaction, so a second hang would block the
    /// other events in that transaction.
    func processAfterHang(_ delivery: Delivery, _ event: EventEnvelope) async {
        await definition.barrier?.wait(delivery.tag, type: event.type)
        await poisonMessages.runExclusively { await settle(delivery, event, after: runHandler([(delivery, event)])[0]) }
    }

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
                    // If several events hang together, none uses up an attempt, because it is unknown which one is the cause.
                    guard ids.count == 1 else {
                        return await replace(delivery, job.event, with: copies.freshCopy(of: delivery))
                    }
                    let error = "the handler did not return within \(deadline.text) (worker.deadline)"
                    await settle(delivery, job.event, after: .returned(.retry(error)))
                }
            }
        }
        // Stopping the consumer takes at least 200 ms, which gives the reporter time to publish the outcome.
        consumer.stop()
        while consumer.status != .stopped, (try? await Task.sleep(for: .milliseconds(20))) != nil {}
    }
}
