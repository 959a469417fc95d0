internal import CrashPoints
internal import Logging
internal import OrderEvents
internal import RabbitMQ
internal import ServiceLifecycle

/// Consumes the queue of one service and runs its handlers.
///
/// This file follows a batch of deliveries, which is a single one unless its handler takes batches. The worker decodes each
/// delivery, admits it (decides whether its handler may run now), runs the handler once for all that it has admitted, and settles
/// each message with the broker. ``Disposition`` decides how a message is settled:
///
/// * `done` or `rejected`: the worker acks the message, after the handler has stored the effect.
/// * `retry`: a copy waits in a retry queue, and returns to this service only.
/// * `deadLetter`, or no attempt left: a copy goes to the service's dead letters.
///
/// The broker confirms a copy before the worker acks the original. A crash between these steps leaves both messages. That is safe,
/// because a handler stores a receipt with its effect, and skips an event that has one.
///
/// `Worker+Setup.swift` creates the parts, and `Worker+Run.swift` takes up to `worker.concurrency` deliveries and forms the batches.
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

    /// A delivery whose envelope is valid.
    typealias Job = (delivery: Delivery, event: EventEnvelope)

    /// Tracing is off for the one `Worker` without a `reporter`: the one in the order service, which consumes the other services'
    /// results.
    var isTraced: Bool { OTLPTracer.isEnabled && reporter != nil }

    /// Counts a delivery as in progress. Call it for each one that is taken from the consumer, and pass
    /// the result to `process` or `end`.
    func begin(_ delivery: Delivery) -> Delivery {
        metrics.countResubscriptions(consumer.resubscriptions)
        let delivery: Delivery = delivery.restartingRetries()
        inProgress.begin(delivery)
        return delivery
    }

    /// Settles the deliveries in separate tasks. One of them can then wait, for example for room in the dead letters, without
    /// delaying the others.
    ///
    /// - Parameter deliveries: They have the same type.
    func process(_ deliveries: [Delivery]) async {
        await withDiscardingTaskGroup { group in
            var batch: [Job] = []
            for delivery in deliveries {
                switch await admit(delivery) {
                case .run(let event): batch.append((delivery, event))
                case .instead(let action):
                    group.addImmediateTask {
                        await action()
                        end(delivery)
                    }
                }
            }
            guard let last = batch.last else { return }
            // The blockers of the last delivery include those of the others.
            await definition.barrier?.wait(last.delivery.tag, type: last.event.type)
            await poisonMessages.beginConcurrentRuns(batch.count)
            let runs: [HandlerRun] = await runHandler(batch, mayDeferReceipt: true)
            for (job, run) in zip(batch.dropLast(), runs) {
                group.addImmediateTask { await complete(job, after: run) }
            }
            // This saves a batch of one the cost of a second task.
            await complete(last, after: runs[batch.count - 1])
        }
    }

    private func complete(_ job: Job, after run: HandlerRun) async {
        switch run {
        case .leftBatch: await complete(job, after: runHandler([job])[0])
        case .pending(let commit): commit { await complete(job, after: .returned($0)) }
        default:
            await settle(job.delivery, job.event, after: run)
            poisonMessages.endConcurrentRun()
            end(job.delivery)
        }
    }

    /// If a full queue has refused the delivery's copy, the delivery returns to the front of the prefetched ones.
    func end(_ delivery: Delivery) {
        definition.barrier?.release(delivery.tag)
        inProgress.end(delivery)
        if let kept = copies.takeKeptEvent(delivery.tag), !Task.isShuttingDownGracefully { consumer.putBack(kept) }
    }

    // MARK: - Admit and run

    private enum Admission {
        case run(EventEnvelope)
        /// The delivery leaves its batch, and this function settles it.
        case instead(@Sendable () async -> Void)
    }

    private func admit(_ delivery: Delivery) async -> Admission {
        let event: EventEnvelope
        do throws(UndecodableEvent) {
            event = try EventEnvelope(delivery)
        } catch {
            return .instead { await deadLetter(delivery, nil, .undecodable, error.description) }
        }
        if let origins = definition.originCheck(for: event, from: delivery.exchange) {
            do {
                if let reason = try await origins.refusal(event.type, delivery.exchange) {
                    return .instead { await deadLetter(delivery, event, .permanent, reason) }
                }
            } catch {
                return .instead { consumer.settle(delivery.tag, .requeue) }
            }
        }
        guard event.isTimer || settings.filter?.accepts(event) ?? true else {
            return .instead { await settle(delivery, event, after: .filtered) }
        }
        if PoisonMessages.hasOnlyHung(delivery) { return .instead { await processAfterHang(delivery, event) } }
        if PoisonMessages.isSuspect(delivery) {
            return .instead { await processPossiblePoisonMessage(delivery, event) }
        }
        return .run(event)
    }

    /// Calls the handler once, and returns a result for each job.
    func runHandler(_ batch: [Job], mayDeferReceipt: Bool = false) async -> [HandlerRun] {
        let handler: EventHandler? = definition.handler(for: batch[0].event.type)
        var withoutCall: [HandlerRun?] = []
        var contexts: [EventContext] = []
        for (delivery, event) in batch {
            var run: HandlerRun? = reasonNotToRun(delivery)
            if run == nil, handler == nil { run = await resultWithoutHandler(event) }
            if run == nil { contexts.append(EventContext(envelope: event, mayDeferReceipt: mayDeferReceipt)) }
            withoutCall.append(run)
        }
        var called: ArraySlice<HandlerRun> = []
        if let handler, !contexts.isEmpty { called = await call(handler, with: contexts)[...] }
        return withoutCall.map { $0 ?? called.removeFirst() }
    }

    private func reasonNotToRun(_ delivery: Delivery) -> HandlerRun? {
        guard !consumer.isStale(delivery.tag) else { return .stale }
        guard !pause.isActive else { return .returned(.release) }
        CrashPoint.reached(.deliveryReceived)
        return Snooze.hasTimeLeft(delivery.headers, settings.retry) ? .notDue : nil
    }

    private func call(_ handler: EventHandler, with contexts: [EventContext]) async -> [HandlerRun] {
        let clock = HandlerClock()
        let results: [Result<HandlerReport, UndecodableEvent>] = await clock.measure {
            isTraced
                ? [await handler.handle(contexts[0], tracingAs: service.queue)] : await handler.handleBatch(contexts)
        }
        let duration: Duration = clock.elapsed
        return results.map { result in
            switch result {
            case .failure(let error): return .undecodable(error.description)
            case .success(let report):
                if report.hasRun { metrics.recordDuration(duration, of: contexts[0].eventType) }
                CrashPoint.reached(.outcomeDecided)
                return HandlerRun(report)
            }
        }
    }

    // MARK: - Settle

    /// Acks or requeues the message, replaces it with a copy, or leaves it unsettled, as ``Disposition`` decides.
    func settle(_ delivery: Delivery, _ event: EventEnvelope, after run: HandlerRun) async {
        definition.barrier?.release(delivery.tag)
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
