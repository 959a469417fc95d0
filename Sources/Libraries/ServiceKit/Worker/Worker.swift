internal import CrashPoints
package import Logging
internal import Metrics
internal import OrderEvents
package import RabbitMQ
internal import ServiceLifecycle
internal import Synchronization
internal import Tracing

/// Consumes the queue of one service and runs its handlers.
///
/// What happens to a delivery, from top to bottom in this file:
///
/// 1. The handler for the event's type runs, up to `worker.concurrency` at the same time.
/// 2. `done` or `rejected`: the worker acks the message, after the handler has stored the effect.
/// 3. `retry`: a copy waits in a retry queue, and returns to this service only.
/// 4. `deadLetter`, or no attempt left: a copy goes to the service's dead letters.
///
/// The broker confirms a copy before the worker acks the original. A crash in between leaves both; handlers apply an
/// event once, however often it arrives. A message that may have crashed its worker is handled while no other handler
/// runs; see `Worker+PoisonMessages.swift`. `Worker+Run.swift` starts the handlers, and drains them at the end.
///
/// Start more instances, in this or in other processes, and the broker distributes the queue's messages among them.
package final class Worker: Service {
    /// The delay between attempts to publish the same copy.
    private static let copyBackoff: Backoff = Backoff(base: .milliseconds(200), limit: .seconds(10))

    private let service: ServiceTopology
    let settings: WorkerSettings
    private let handlers: [String: EventHandler]
    let consumer: Consumer
    /// Publishes copies of failed messages, and outcomes.
    let publisher: Publisher
    let reporter: OutcomeReporter?
    let poisonMessages: PoisonMessages
    let timers: TimerRelay?
    let record: ServiceRecord?
    private let origins: OriginCheck?
    private let isHandledElsewhere: @Sendable (_ type: String) async -> Bool?
    let database: Database
    let metrics: WorkerMetrics
    private let copyFailures: OutageLog
    /// False after the broker has not confirmed a copy during the shutdown, so that an outage delays it only once.
    let returnsCopies: Atomic<Bool> = Atomic(true)
    let inProgress: Mutex<[DeliveryTag: (delivery: Delivery, start: ContinuousClock.Instant)]> = Mutex([:])
    /// Events whose copies the broker has refused; see `replace`.
    let keptEvents: Mutex<[DeliveryTag: Delivery]> = Mutex([:])
    /// Failed events whose copies the dead-letter queue refuses. Each occupies a handler.
    let refusedDeadLetters: Mutex<Set<DeliveryTag>> = Mutex([])
    private let databaseID: SharedValue?
    let logger: Logger

    /// - Parameters:
    ///   - service: Names the queue.
    ///   - handlers: One for each type of event. The worker acks events of types that no worker handles.
    ///   - database: The service's database, which records the possible poison message that is being handled.
    ///   - topology: Declared together with the service's own exchanges and queues.
    ///   - hasTimers: Whether the database has their table.
    ///   - databaseID: If the running workers have another one, this worker never consumes.
    ///   - isHandledElsewhere: Whether another worker has a handler for a type; nil if that is unknown.
    ///   - origins: Refuses events because of the exchange that they were published to.
    package init(
        service: String,
        handlers: [EventHandler],
        settings: WorkerSettings,
        broker: BrokerSettings,
        database: Database,
        topology: Topology = Topology(),
        durableOutcomes: DurableOutcomes? = nil,
        hasTimers: Bool = false,
        repeatingTimers: [RepeatingTimer] = [],
        record: ServiceRecord? = nil,
        databaseID: SharedValue? = nil,
        isHandledElsewhere: @escaping @Sendable (_ type: String) async -> Bool? = { _ in false },
        origins: OriginCheck? = nil,
        metrics: PrometheusRegistry,
        logger: Logger
    ) {
        self.service = ServiceTopology(service)
        self.settings = settings
        self.record = record
        self.database = database
        self.databaseID = databaseID
        self.origins = origins
        self.isHandledElsewhere = isHandledElsewhere
        self.logger = logger
        self.handlers = Dictionary(uniqueKeysWithValues: handlers.map { ($0.eventType, $0) })
        let topology = self.service.topology(exchange: settings.exchange, retry: settings.retry) + topology
        var consuming: BrokerSettings = broker
        consuming.sharedValue = databaseID
        consumer = Consumer(
            settings: consuming,
            queue: self.service.queue,
            prefetch: max(settings.prefetch, settings.concurrency),
            topology: topology,
            logger: logger
        )
        publisher = Publisher(settings: broker, topology: topology, logger: logger)
        reporter = settings.outcomesExchange.map { [publisher] in
            OutcomeReporter(
                service: service,
                exchange: $0,
                publisher: publisher,
                durable: durableOutcomes,
                metrics: metrics
            )
        }
        poisonMessages = PoisonMessages(database, logger: logger)
        timers =
            hasTimers
            ? TimerRelay(
                service: service,
                repeating: repeatingTimers,
                servers: self.handlers.compactMapValues { $0.server?.isDeclared == true ? $0.server?.breaker : nil },
                database: database,
                publisher: publisher,
                metrics: metrics,
                logger: logger
            )
            : nil
        self.metrics = WorkerMetrics(service: service, concurrency: settings.concurrency, metrics: metrics)
        copyFailures = OutageLog(
            began: "Publishing to a retry or dead-letter queue failed; retrying",
            ended: "Publishing to retry and dead-letter queues recovered",
            logger: logger
        )
    }

    /// The state of the connections: that of the consumer, or that of the publisher if the consumer is connected.
    package var status: ConnectionStatus { consumer.status.isOpen ? publisher.status : consumer.status }

    /// The reason if this worker never consumes, because the others use another database.
    var databaseConflict: String? { consumer.hasConflict ? databaseID?.conflict : nil }

    var brokerHealth: HealthCheck {
        // While a queue refuses messages, the publisher reconnects from time to time.
        if consumer.status.isOpen, refusedDeadLetters.withLock({ !$0.isEmpty }) {
            return .failing("waiting for room in \(service.deadLetters)")
        }
        return status.isOpen ? .ok : .failing("\(status)")
    }

    // MARK: - One delivery

    func process(_ delivery: Delivery) async {
        metrics.begin(delivery)
        inProgress.withLock { $0[delivery.tag] = (delivery, .now) }
        defer {
            metrics.end(delivery)
            inProgress.withLock { $0[delivery.tag] = nil }
        }
        metrics.countResubscriptions(consumer.resubscriptions)
        let event: EventEnvelope
        do throws(UndecodableEvent) {
            event = try EventEnvelope(delivery)
        } catch {
            await deadLetter(delivery, nil, .undecodable, error.description)
            return
        }
        if needsOriginCheck(delivery, event) {
            do {
                if let refusal = try await origins?.refusal(event.type, delivery.exchange) {
                    return await deadLetter(delivery, event, .permanent, refusal)
                }
            } catch {
                return consumer.settle(delivery.tag, .requeue)
            }
        }
        guard event.isTimer || settings.filter?.accepts(event) ?? true else {
            consumer.settle(delivery.tag, .acknowledge)
            metrics.count(.filtered)
            return report(event, .skipped)
        }
        // Otherwise, the events in the same commit would wait for it again.
        if delivery.headers[RetryHeaders.hung] != nil,
            PoisonMessages.returns(of: delivery) < PoisonMessages.suspiciousReturns
        {
            return await poisonMessages.runExclusively {
                await settle(delivery, event, after: runHandler(delivery, event))
            }
        }
        if PoisonMessages.isSuspect(delivery) { return await processPossiblePoisonMessage(delivery, event) }
        await poisonMessages.beginConcurrentRun()
        let run: HandlerRun = await runHandler(delivery, event)
        await settle(delivery, event, after: run)
        poisonMessages.endConcurrentRun()
    }

    func needsOriginCheck(_ delivery: Delivery, _ event: EventEnvelope) -> Bool {
        origins?.applies(event.type, delivery.exchange) == true && handlers[event.type] != nil
    }

    enum HandlerRun {
        case returned(HandlerResult, CallNote? = nil)
        case undecodable(String)
        case unknownType
        /// A worker of another version may have the handler.
        case otherWorker
        /// The connection was lost while the event waited. The broker delivers it again.
        case stale
    }

    func runHandler(_ delivery: Delivery, _ event: EventEnvelope) async -> HandlerRun {
        guard !consumer.isStale(delivery.tag) else { return .stale }
        CrashPoint.reached(.deliveryReceived)
        guard let handler = handlers[event.type] ?? handlers[EventHandler.anyType] else {
            // During an upgrade, another instance may have the handler.
            if event.isTimer { return .returned(.retry("the worker has no handler for \(event.type)")) }
            return await isHandledElsewhere(event.type) == false ? .unknownType : .otherWorker
        }
        let start = ContinuousClock.now
        do throws(UndecodableEvent) {
            let report: HandlerReport = try await call(handler, EventContext(envelope: event))
            metrics.recordDuration(start.duration(to: .now))
            CrashPoint.reached(.outcomeDecided)
            return .returned(report.result, report.note)
        } catch {
            return .undecodable(error.description)
        }
    }

    /// Acks the message, or publishes a copy of it first.
    func settle(_ delivery: Delivery, _ event: EventEnvelope, after run: HandlerRun) async {
        var delivery = delivery
        if case .returned(_, let note?) = run { note.history.write(to: &delivery.properties.headers) }
        switch run {
        case .returned(.done(let detail), _): acknowledge(delivery, event, .done, detail)
        case .returned(.rejected(let detail), _): acknowledge(delivery, event, .rejected, detail)
        case .returned(.retry(let error, var delay), let note):
            // A server's `Retry-After` only extends the delay, whereas a handler may shorten it.
            if note?.failure?.isDeclaredOutage == false, let requested = delay {
                delay = max(requested, settings.retry.delay(afterAttempts: event.attempts + 1) ?? .zero)
            }
            await retry(delivery, event, error, after: delay)
        case .returned(.postpone(let reason, let delay), let note):
            await postpone(delivery, event, reason, after: delay, note)
        case .returned(.deadLetter(let error), _): await deadLetter(delivery, event, .permanent, error)
        case .returned(.release, _) where Task.isShuttingDownGracefully: await returnToQueue([delivery])
        case .returned(.release, let note?) where !Task.isCancelled:
            guard await replace(delivery, event, with: freshCopy(of: delivery)) else { return }
            metrics.count(.requeued)
            guard let outage = note.outage else { return }
            report(event, .retrying, after: .zero, detail: Outcome.detail(waitingForServer: outage))
        case .returned(.release, _):
            consumer.settle(delivery.tag, .requeue)
            metrics.count(.requeued)
        case .undecodable(let error): await deadLetter(delivery, event, .undecodable, error)
        case .unknownType:
            consumer.settle(delivery.tag, .acknowledge)
            metrics.count(.unknownType)
        case .otherWorker: await passOn(delivery, event)
        case .stale: break
        }
    }

    /// Calls the handler in a span that continues the trace of the event.
    private func call(_ handler: EventHandler, _ context: EventContext) async throws(UndecodableEvent) -> HandlerReport
    {
        let event: EventEnvelope = context.envelope
        // The outcomes that the order service receives do not belong to an order's trace.
        guard OTLPTracer.isEnabled, reporter != nil else { return try await handler.handle(context) }
        let result = await OTLPTracer.withSpan(
            "process \(service.queue)",
            ofKind: .consumer,
            in: event.traceContext
        ) { span -> Result<HandlerReport, UndecodableEvent> in
            if let span { event.describe(span, queue: service.queue) }
            do throws(UndecodableEvent) {
                let report: HandlerReport = try await handler.handle(context)
                var error: String? = report.result.error
                // A failed call is an error even if it does not count as an attempt.
                if case .postpone(let reason, _) = report.result, report.note?.failure != nil { error = reason }
                if let error { span?.setStatus(SpanStatus(code: .error, message: error)) }
                return .success(report)
            } catch {
                span?.setStatus(SpanStatus(code: .error, message: error.description))
                return .failure(error)
            }
        }
        return try result.get()
    }

    private func acknowledge(_ delivery: Delivery, _ event: EventEnvelope, _ state: JobState, _ detail: String?) {
        consumer.settle(delivery.tag, .acknowledge)
        CrashPoint.reached(.settlementHandedOver)
        metrics.count(state == .rejected ? .rejected : .done)
        metrics.recordAge(delivery)
        report(event, state, detail: detail)
    }

    /// It reports no outcome, because none would follow if the handler has been removed.
    private func passOn(_ delivery: Delivery, _ event: EventEnvelope) async {
        let delay: Duration? = settings.retry.delay(roundingUp: .zero)
        // Without a retry queue, the event would circulate as fast as the broker delivers it.
        if delay == nil { try? await Task.sleep(for: .milliseconds(100)) }
        let copy: OutgoingMessage = delivery.copy(
            exchange: service.failures,
            routingKey: ServiceTopology.retryKey(delay)
        )
        if await replace(delivery, event, with: copy, dueIn: delay) { metrics.count(.postponed) }
    }

    // MARK: - Failures

    func retry(
        _ delivery: Delivery,
        _ event: EventEnvelope,
        _ error: String,
        after requested: Duration?
    ) async {
        let attempts = event.attempts + 1
        guard let delay = settings.retry.delay(afterAttempts: attempts, requested: requested) else {
            await deadLetter(delivery, event, .exhausted, error)
            return
        }
        guard await scheduleRetry(delivery, event, error, after: delay) else { return }
        metrics.count(.retried)
        var metadata = metadata(event.id, attempts, error)
        metadata["delay"] = "\(delay.text)"
        logger.warning("Event scheduled for retry", metadata: metadata)
    }

    /// Replaces the message with a copy that records the failed attempt; returns whether that succeeded.
    func scheduleRetry(
        _ delivery: Delivery,
        _ event: EventEnvelope,
        _ error: String,
        after delay: Duration?
    ) async -> Bool {
        let now = Timestamp.now
        let copy = delivery.failedCopy(
            exchange: service.failures,
            routingKey: ServiceTopology.retryKey(delay),
            attempts: event.attempts + 1,
            error: error,
            at: now.text
        )
        guard await replace(delivery, event, with: copy, dueIn: delay) else { return false }
        report(event, .retrying, at: now, after: delay ?? .zero, detail: error)
        return true
    }

    /// Retries without counting the attempt. Without a retry queue, the copy goes to the end of the service's queue.
    private func postpone(
        _ delivery: Delivery,
        _ event: EventEnvelope,
        _ reason: String,
        after requested: Duration,
        _ note: CallNote?
    ) async {
        let delay = settings.retry.delay(roundingUp: requested)
        // Without a retry queue that is long enough, the event would circulate as fast as the broker delivers it.
        let minimum = min(max(requested, .milliseconds(10)), delay == nil ? .seconds(5) : .seconds(1))
        // After a single failure, the pause would only occupy a handler.
        let isFirst: Bool =
            note?.history.failures == 1 && note?.failure?.kind == .server && note?.failure?.retryAfter == nil
        if case let pause = minimum - (delay ?? .zero), pause > .zero, !isFirst {
            try? await cancelWhenGracefulShutdown { try await Task.sleep(for: pause) }
        }
        let copy = delivery.copy(exchange: service.failures, routingKey: ServiceTopology.retryKey(delay))
        guard await replace(delivery, event, with: copy, dueIn: delay) else { return }
        metrics.count(.postponed)
        report(
            event,
            .retrying,
            after: delay ?? .zero,
            detail: note == nil ? reason : Outcome.detail(waitingForServer: reason)
        )
        // At debug level, because an outage postpones every event and is logged once.
        logger.debug("Event postponed", metadata: metadata(event.id, event.attempts, reason))
    }

    func deadLetter(
        _ delivery: Delivery,
        _ event: EventEnvelope?,
        _ reason: DeadLetterReason,
        _ error: String
    ) async {
        let attempts = (event?.attempts ?? 0) + (reason == .undecodable ? 0 : 1)
        var error = error
        // Workers do not decompress.
        if reason == .undecodable, let encoding = delivery.properties.contentEncoding,
            !["", "identity", "utf-8", "utf8"].contains(encoding.lowercased())
        {
            error += "; its content_encoding is \"\(encoding)\": publish the body as plain JSON"
        }
        let now = Timestamp.now
        let copy: OutgoingMessage = service.deadLetter(delivery, reason, attempts: attempts, error: error, at: now)
        guard await replace(delivery, event, with: copy) else { return }
        if let event, let timers { await Timers.remove(event, from: timers.database) }
        metrics.count(.deadLettered)
        if let event { report(event, .deadLettered, at: now, detail: error) }
        let id = event?.id ?? delivery.properties.event(body: delivery.body).id
        var metadata = metadata(id ?? "none", attempts, error)
        metadata["reason"] = "\(reason.rawValue)"
        logger.error("Event dead-lettered", metadata: metadata)
    }

    /// A copy for the end of the service's queue, which the broker has never returned.
    func freshCopy(of delivery: Delivery) -> OutgoingMessage {
        var copy: OutgoingMessage = delivery.copy(exchange: service.failures, routingKey: ServiceTopology.retryKey)
        // With this header, the copy remains a possible poison message. Otherwise, copies that crash the worker while
        // they are handled together would use up the returns of the messages behind them.
        if PoisonMessages.isSuspect(delivery) {
            copy.properties.headers[RetryHeaders.crashes] = .int64(Int64(RetryHeaders.crashes(in: delivery.headers)))
        }
        return copy
    }

    /// Publishes a copy until the broker confirms it, then acks the original.
    ///
    /// A full queue refuses the copy, and only this service's handlers can make room in it. So if the copy is still refused
    /// when it is due, the worker keeps the message, and handles it again as if it were the copy. A dead letter has to wait.
    ///
    /// - Parameter delay: That of the copy's retry queue.
    /// - Returns: False if the original returns to the queue because the connection was lost or the worker is stopping,
    ///   or if the copy cannot be sent and the broker dead-letters the original.
    func replace(
        _ delivery: Delivery,
        _ event: EventEnvelope?,
        with copy: OutgoingMessage,
        dueIn delay: Duration? = nil
    ) async -> Bool {
        let due: ContinuousClock.Instant = .now + max(delay ?? .zero, .seconds(1))
        var attempt = 0
        defer { refusedDeadLetters.withLock { _ = $0.remove(delivery.tag) } }
        while !Task.isCancelled, !consumer.isStale(delivery.tag) {
            let outcome = await publisher.publish(copy, within: .seconds(10))
            switch outcome {
            case .confirmed:
                copyFailures.succeeded()
                CrashPoint.reached(.copyConfirmed)
                consumer.settle(delivery.tag, .acknowledge)
                CrashPoint.reached(.settlementHandedOver)
                return true
            case .unsendable:
                // The original fits into a frame, but the copy with the failure headers does not.
                consumer.settle(delivery.tag, .reject)
                metrics.count(.deadLettered)
                if let event { report(event, .deadLettered, detail: "\(outcome)") }
                logger.error(
                    "Event dead-lettered without failure headers",
                    metadata: ["event": "\(event?.id ?? "none")", "outcome": "\(outcome)"]
                )
                return false
            case .unroutable: publisher.redeclareTopology()
            case .refused where .now >= due && copy.routingKey != ServiceTopology.deadKey:
                var kept: Delivery = delivery
                kept.properties = copy.properties
                keptEvents.withLock { [kept] in $0[delivery.tag] = kept }
                return true
            case .refused where .now >= due: refusedDeadLetters.withLock { _ = $0.insert(delivery.tag) }
            case .refused, .unknown, .notSent: break
            }
            attempt += 1
            copyFailures.failed(["key": "\(copy.routingKey)", "outcome": "\(outcome)"])
            try? await Task.sleep(for: Self.copyBackoff.delay(attempt: attempt))
        }
        metrics.count(.requeued)
        return false
    }

    // MARK: - Reports

    private func report(
        _ event: EventEnvelope,
        _ state: JobState,
        at now: Timestamp = .now,
        after delay: Duration? = nil,
        detail: String? = nil
    ) {
        guard let reporter else { return }
        reporter.report(
            Outcome(
                eventID: event.id,
                eventType: event.type,
                subject: event.subject,
                state: state,
                attempt: event.attempts + 1,
                at: now,
                nextAt: delay.map { Timestamp(milliseconds: now.milliseconds + $0.milliseconds) },
                detail: detail
            )
        )
    }

    func metadata(_ event: String, _ attempts: Int, _ error: String) -> Logger.Metadata {
        ["event": "\(event)", "attempts": "\(attempts)", "error": "\(error.singleLine(limit: 1_024))"]
    }
}
