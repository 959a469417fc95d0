internal import CrashPoints
internal import Logging
internal import OrderEvents
internal import RabbitMQ
internal import ServiceLifecycle

/// Consumes the queue of one service and runs its handlers.
///
/// This file follows one delivery: decode it, admit it (decide whether its handler may run now), run the handler, and settle
/// the message with the broker. ``Disposition`` decides how it is settled:
///
/// * `done` or `rejected`: the worker acks the message, after the handler has stored the effect.
/// * `retry`: a copy waits in a retry queue, and returns to this service only.
/// * `deadLetter`, or no attempt left: a copy goes to the service's dead letters.
///
/// The broker confirms a copy before the worker acks the original. A crash between these steps leaves both messages. That is safe,
/// because a handler stores a receipt with its effect, and skips an event that has one.
///
/// `Worker+Setup.swift` creates the parts, and `Worker+Run.swift` calls `process` for up to `worker.concurrency` deliveries at a time.
package struct Worker: Service {
    let definition: WorkerDefinition
    let service: ServiceTopology
    let settings: WorkerSettings
    let consumer: Consumer
    let publisher: Publisher
    let copies: CopyPublisher
    let reporter: OutcomeReporter?
    let poisonMessages: PoisonMessages
    let inProgress: DeliveriesInProgress
    let timers: TimerRelay?
    let pause: PauseState
    let database: Database
    let metrics: WorkerMetrics
    let logger: Logger

    func process(_ delivery: Delivery) async {
        inProgress.begin(delivery)
        var isCommitPending = false
        defer {
            definition.barrier?.release(delivery.tag)
            if !isCommitPending { inProgress.end(delivery) }
        }
        let event: EventEnvelope
        do throws(UndecodableEvent) {
            event = try EventEnvelope(delivery)
        } catch {
            return await deadLetter(delivery, nil, .undecodable, error.description)
        }
        switch await admit(delivery, event) {
        case .run:
            await definition.barrier?.wait(delivery.tag, type: event.type)
            await poisonMessages.beginConcurrentRun()
            let run: HandlerRun = await runHandler(delivery, event, mayDeferReceipt: true)
            if case .pending(let commit) = run {
                isCommitPending = true
                return commit { await finish(delivery, event, afterCommit: $0) }
            }
            await settle(delivery, event, after: run)
            poisonMessages.endConcurrentRun()
        case .runAlone:
            await definition.barrier?.wait(delivery.tag, type: event.type)
            await poisonMessages.runExclusively { await settle(delivery, event, after: runHandler(delivery, event)) }
        case .runAsPossiblePoisonMessage: await processPossiblePoisonMessage(delivery, event)
        case .skip: await settle(delivery, event, after: .filtered)
        case .refuse(let reason): await deadLetter(delivery, event, .permanent, reason)
        case .requeue: consumer.settle(delivery.tag, .requeue)
        }
    }

    /// Completes `process` for a handler that has left its receipt to a later commit.
    private func finish(_ delivery: Delivery, _ event: EventEnvelope, afterCommit result: HandlerResult) async {
        await settle(delivery, event, after: .returned(result))
        // The commit has failed, and a full queue has refused the copy. No task is left that could handle the event again.
        if copies.takeKeptEvent(delivery.tag) != nil { consumer.settle(delivery.tag, .requeue) }
        poisonMessages.endConcurrentRun()
        inProgress.end(delivery)
    }

    // MARK: - Admit and run

    private enum Admission {
        case run, runAlone, runAsPossiblePoisonMessage, skip, requeue
        case refuse(String)
    }

    private func admit(_ delivery: Delivery, _ event: EventEnvelope) async -> Admission {
        if let origins = definition.originCheck(for: event, from: delivery.exchange) {
            do {
                if let reason = try await origins.refusal(event.type, delivery.exchange) { return .refuse(reason) }
            } catch {
                return .requeue
            }
        }
        guard event.isTimer || settings.filter?.accepts(event) ?? true else { return .skip }
        // An event whose handler has hung before runs alone. Handlers normally share a database transaction, so a second hang
        // would block the other events in that transaction.
        if PoisonMessages.hasOnlyHung(delivery) { return .runAlone }
        return PoisonMessages.isSuspect(delivery) ? .runAsPossiblePoisonMessage : .run
    }

    func runHandler(_ delivery: Delivery, _ event: EventEnvelope, mayDeferReceipt: Bool = false) async -> HandlerRun {
        defer { definition.barrier?.release(delivery.tag) }
        guard !consumer.isStale(delivery.tag) else { return .stale }
        guard !pause.isActive else { return .returned(.release) }
        CrashPoint.reached(.deliveryReceived)
        guard !Snooze.hasTimeLeft(event.properties.headers, settings.retry) else { return .notDue }
        guard let handler = definition.handler(for: event.type) else { return await resultWithoutHandler(event) }
        var context = EventContext(envelope: event)
        context.mayDeferReceipt = mayDeferReceipt
        let clock = HandlerClock()
        do throws(UndecodableEvent) {
            // Tracing is off for the one `Worker` without a `reporter`: the one in the order service, which consumes the other
            // services' results.
            let report: HandlerReport = try await clock.measure { [context] () throws(UndecodableEvent) in
                try await handler.call(context, from: service.queue, isTraced: reporter != nil)
            }
            if report.hasRun { metrics.recordDuration(clock.elapsed, of: event.type) }
            CrashPoint.reached(.outcomeDecided)
            if report.isSnooze, case .postpone(let reason, let delay) = report.result { return .snoozed(reason, delay) }
            return report.pendingCommit.map { .pending($0) } ?? .returned(report.result, report.note)
        } catch {
            return .undecodable(error.description)
        }
    }

    // MARK: - Settle

    /// Acks or requeues the message, replaces it with a copy, or leaves it unsettled, as ``Disposition`` decides.
    func settle(_ delivery: Delivery, _ event: EventEnvelope, after run: HandlerRun) async {
        var delivery = delivery
        if case .returned(_, let note?) = run { note.history.write(to: &delivery.properties.headers) }
        if case .snoozed = run { Snooze.record(in: &delivery.properties.headers) }
        let disposition = Disposition(
            after: run,
            attempt: event.attempts + 1,
            schedule: settings.retry,
            shutdown: .current,
            postponesBriefly: settings.postponesBriefly
        )
        switch disposition {
        case .acknowledge(let state, let detail):
            consumer.settle(delivery.tag, .acknowledge)
            CrashPoint.reached(.settlementHandedOver)
            metrics.count(state == .rejected ? .rejected : .done, of: event.type)
            metrics.recordAge(delivery)
            reporter?.report(event, state, detail: detail)
        case .skip:
            consumer.settle(delivery.tag, .acknowledge)
            metrics.count(.filtered, of: event.type)
            metrics.recordIgnored(delivery)
            reporter?.report(event, .skipped)
        case .ignore:
            await Timers.remove(event, from: database)
            consumer.settle(delivery.tag, .acknowledge)
            metrics.count(.unknownType, of: nil)
            metrics.recordIgnored(delivery)
        case .retry(let error, let delay):
            await retry(delivery, event, error, after: delay) {
                metrics.count(.retried, of: event.type)
                var metadata = metadata(event.id, event.attempts + 1, error)
                metadata["delay"] = "\(delay.text)"
                logger.warning("Event scheduled for retry", metadata: metadata)
            }
        case .postpone(let reason, let detail, let pause, let delay):
            if pause > .zero { try? await cancelWhenGracefulShutdown { try await Task.sleep(for: pause) } }
            let copy = copies.delayedCopy(of: delivery.needingHandler(), by: delay)
            await replace(delivery, event, with: copy, dueIn: delay) {
                metrics.count(.postponed, of: event.type)
                reporter?.report(event, .retrying, after: delay ?? .zero, detail: detail)
                // This line is only for debugging, because an outage postpones every event. The outage itself is logged once.
                logger.debug("Event postponed", metadata: metadata(event.id, event.attempts, reason))
            }
        case .passOn(let pause, let delay):
            if pause > .zero { try? await Task.sleep(for: pause) }
            await replace(delivery, event, with: copies.delayedCopy(of: delivery, by: delay), dueIn: delay) {
                metrics.count(.postponed, of: event.type)
            }
        case .moveToEndOfQueue(let detail):
            let copy = copies.freshCopy(of: detail == nil ? delivery : delivery.needingHandler())
            await replace(delivery, event, with: copy) {
                metrics.count(.requeued, of: event.type)
                if let detail { reporter?.report(event, .retrying, after: .zero, detail: detail) }
            }
        case .deadLetter(let reason, let error): await deadLetter(delivery, event, reason, error)
        case .returnAsCopy: await copies.returnToQueue([delivery])
        case .requeue:
            consumer.settle(delivery.tag, .requeue)
            metrics.count(.requeued, of: event.type)
        case .leaveUnsettled: break
        }
    }

    /// Replaces the message with a copy that records the failed attempt.
    func retry(
        _ delivery: Delivery,
        _ event: EventEnvelope,
        _ error: String,
        after delay: Duration?,
        onSuccess: () -> Void
    ) async {
        let now = Timestamp.now
        let copy: OutgoingMessage = delivery.needingHandler()
            .failedCopy(
                exchange: service.failures,
                routingKey: ServiceTopology.retryKey(delay),
                attempts: event.attempts + 1,
                error: error,
                at: now.text
            )
        await replace(delivery, event, with: copy, dueIn: delay) {
            reporter?.report(event, .retrying, at: now, after: delay ?? .zero, detail: error)
            onSuccess()
        }
    }

    func deadLetter(_ delivery: Delivery, _ event: EventEnvelope?, _ reason: DeadLetterReason, _ error: String) async {
        let attempts = (event?.attempts ?? 0) + (reason == .undecodable ? 0 : 1)
        var error = error
        // Workers do not decompress bodies, so the error names the encoding as the likely cause.
        if reason == .undecodable, let encoding = delivery.properties.contentEncoding,
            !["", "identity", "utf-8", "utf8"].contains(encoding.lowercased())
        {
            error += "; its content_encoding is \"\(encoding)\": publish the body as plain JSON"
        }
        let now = Timestamp.now
        let copy: OutgoingMessage = service.deadLetter(delivery, reason, attempts: attempts, error: error, at: now)
        await replace(delivery, event, with: copy) {
            if let event, let timers { await Timers.remove(event, from: timers.database) }
            metrics.count(.deadLettered, of: event?.type)
            if let event { reporter?.report(event, .deadLettered, at: now, detail: error) }
            let id = event?.id ?? delivery.properties.event(body: delivery.body).id
            var metadata = metadata(id ?? "none", attempts, error)
            metadata["reason"] = "\(reason.rawValue)"
            logger.error("Event dead-lettered", metadata: metadata)
        }
    }

    /// Publishes a copy of the message, acks the original after the broker's confirm, and then calls `onSuccess`.
    ///
    /// If a full queue refuses the copy, the worker keeps the message in memory, as a substitute for the copy. It then calls
    /// `onSuccess` at once, so that the attempt is logged and reported as usual.
    func replace(
        _ delivery: Delivery,
        _ event: EventEnvelope?,
        with copy: OutgoingMessage,
        dueIn delay: Duration? = nil,
        onSuccess: () async -> Void = {}
    ) async {
        // Events that wait for this one at the `DeliveryBarrier` may continue, because a full queue can delay the copy for long.
        definition.barrier?.release(delivery.tag)
        switch await copies.replace(delivery, with: copy, dueIn: delay) {
        case .replaced, .kept: await onSuccess()
        case .interrupted: metrics.count(.requeued, of: event?.type)
        case .rejected(let outcome):
            metrics.count(.deadLettered, of: event?.type)
            if let event { reporter?.report(event, .deadLettered, detail: "\(outcome)") }
            logger.error(
                "Event dead-lettered without failure headers",
                metadata: ["event": "\(event?.id ?? "none")", "outcome": "\(outcome)"]
            )
        }
    }

    func metadata(_ event: String, _ attempts: Int, _ error: String) -> Logger.Metadata {
        ["event": "\(event)", "attempts": "\(attempts)", "error": "\(error.singleLine(limit: 1_024))"]
    }
}
