internal import CrashPoints
public import OrderEvents
internal import RabbitMQ
internal import Synchronization

/// Creates handlers whose effect is outside the database.
///
///     look for a receipt ▶ wait for the breaker and the rate limit ▶ run the handler ▶ store the receipt and its writes
struct ExternalHandlers: Sendable {
    let transactional: TransactionalHandlers
    let attempts: RunningAttempts
    var shortcuts: (any CallShortcuts)?

    func handler<Event: EventPayload>(
        _ type: Event.Type,
        timeout: Duration,
        server: ExternalServer,
        limit: RateLimit?,
        _ handle: @escaping @Sendable (Event, ExternalContext) async throws -> HandlerResult
    ) -> EventHandler {
        let rates: [RateLimit] = limit.map { [$0] } ?? []
        var handler = EventHandler(reporting: type) { event, context in
            // In a retry queue, the event occupies no handler.
            guard let attempt = await attempts.begin(context.eventID) else {
                return HandlerReport(.postpone("an earlier attempt is still running", after: .seconds(5)))
            }
            defer { withExtendedLifetime(attempt) {} }
            if await shortcuts?.isKnownAsNew(context.eventID) != true,
                let result = await resultWithoutRunning(event, context)
            {
                if result.keepsEffect { await Timers.remove(context.envelope, from: transactional.database) }
                return HandlerReport(result)
            }
            if let result = await shortcuts?.supersedingResult(of: context.envelope) {
                return HandlerReport(await store(result, of: event, ExternalContext(context)))
            }
            let executor: (any TaskExecutor)? = shortcuts?.executor
            let call: GuardedResult<(HandlerResult, ExternalContext)>? = await attempt.unlessStopped(on: executor) {
                await server.breaker.call(for: context, limits: rates) { hasWaited in
                    // Each call gets a new context, because an earlier call that exceeded its timeout may still add writes.
                    let external: ExternalContext = ExternalContext(context)
                    if Task.isStoppingOrPaused || Task.isCancelled { return .inconclusive((.release, external)) }
                    // The job may have been canceled during the wait.
                    if hasWaited || context.envelope.isTimer, let result = await resultWithoutRunning(event, context) {
                        return .inconclusive((result, external))
                    }
                    if hasWaited, let result = await shortcuts?.supersedingResult(of: context.envelope) {
                        return .inconclusive((result, external))
                    }
                    let outcome: CallOutcome<HandlerResult> = await server.run(
                        for: context,
                        within: timeout,
                        enforcesTimeout: executor == nil
                    ) {
                        attempt.enterHandler()
                        defer { withExtendedLifetime(attempt) {} }
                        if executor != nil { return try await handle(event, external) }
                        return try await BlockingExecutor.run { try await handle(event, external) }
                    }
                    return outcome.map { ($0, external) }
                }
            }
            switch call {
            case nil:
                // Another delivery of the event may have stored a receipt in the meantime.
                let earlier: HandlerResult? = await resultWithoutRunning(event, context)
                if let earlier, earlier.keepsEffect { return HandlerReport(earlier) }
                return HandlerReport(.deadLetter("stopped by an operator; its effect may still have happened"))
            case .returned(let (result, external)):
                var report = HandlerReport(result)
                report.isSnooze = external.state.withLock { $0.isSnooze }
                guard result.keepsEffect else { return report }
                // The next job must see changed timers, so a call that changes any keeps its handler until the commit.
                if context.mayDeferReceipt, !context.envelope.isTimer, !transactional.isRepeat(context),
                    external.state.withLock({ $0.writes.isEmpty })
                {
                    report.pendingCommit = shortcuts?.deferReceipt(result, of: attempt)
                }
                return report.pendingCommit == nil ? HandlerReport(await store(result, of: event, external)) : report
            case .gaveUp(let report): return await report.unlessCanceled(context, in: transactional.database)
            }
        }
        handler.server = server
        handler.limits = CallLimits(server.breaker, rates: rates, duration: timeout)
        return handler
    }

    /// The result in the event's receipt, or the reason why it cannot be read; nil if the handler must run.
    private func resultWithoutRunning(_ event: some EventPayload, _ context: EventContext) async -> HandlerResult? {
        let read: GuardedResult<HandlerResult?> = await transactional.databaseGuard.value {
            try await transactional.database.read { try transactional.settledResult(of: event, context, in: $0) }
        }
        return switch read {
        case .returned(let earlier): earlier
        case .gaveUp(let report): report.result
        }
    }

    /// Waits while the database is unavailable, so that the effect is not repeated.
    private func store(
        _ result: HandlerResult,
        of event: some EventPayload,
        _ external: ExternalContext
    ) async -> HandlerResult {
        let (writes, usesTables) = external.state.withLock { ($0.writes, $0.usesTables) }
        let context = external.event
        let lock: WriteLock = usesTables ? .exclusive : .keys([context.eventID])
        do {
            let stored: HandlerResult = try await transactional.databaseGuard.record {
                try await transactional.applyOnce(event, context, lock: lock) {
                    for write in writes { try write($0) }
                    return result
                }
            }
            CrashPoint.reached(.effectCommitted)
            guard stored == Timers.canceled, result != stored else { return stored }
            return await Timers.recordRun(
                ofCanceled: context.eventID,
                returning: result,
                hadWrites: !writes.isEmpty,
                in: transactional.database
            )
        } catch {
            return .failure(error)
        }
    }
}

/// What the handler of `WorkerSetup.onExternal(_:timeout:breaker:_:)` knows about its event, and can add to its receipt.
@dynamicMemberLookup
public final class ExternalContext: Sendable {
    fileprivate struct State {
        var writes: [@Sendable (Transaction) throws -> Void] = []
        var usesTables: Bool = false
        var isSnooze: Bool = false
    }

    fileprivate let event: EventContext
    fileprivate let state: Mutex<State> = Mutex(State())

    fileprivate init(_ event: EventContext) {
        self.event = event
    }

    /// A property of the ``EventContext``, such as `eventID` or `attempt`.
    public subscript<Value>(dynamicMember property: KeyPath<EventContext, Value>) -> Value { event[keyPath: property] }

    /// Records that the server works, whatever the handler returns. The breakers of the other workers then close, too.
    package func reportResponse() {
        HandlerCalls.current?.recordAcceptance()
    }

    /// The result for a job whose server has asked for a later call.
    package func snooze(_ reason: String, for delay: Duration) -> HandlerResult {
        guard !Snooze.isExhausted(event.envelope.properties.headers) else {
            return .deadLetter("postponed for \(Snooze.limit.text), which is the limit; \(reason)")
        }
        state.withLock { $0.isSnooze = true }
        return .postpone(reason, after: delay)
    }

    /// Publishes an event to all services, once, if the handler returns `done` or `rejected`.
    public func publish(_ event: some EventPayload) {
        state.withLock { $0.writes.append { try $0.publish(event) } }
    }

    /// Changes the service's database, once, if the handler returns `done` or `rejected`.
    ///
    /// - Parameter write: Runs in the transaction of the receipt. Must not block, and may run more than once before the
    ///   commit. If it throws, the event is handled again, or dead-lettered after a violated constraint.
    public func store(_ write: @escaping @Sendable (Transaction) throws -> Void) {
        state.withLock { state in
            state.writes.append(write)
            state.usesTables = true
        }
    }
}
