package import Logging

/// Delays a worker's events while its database is full, read-only, locked or damaged.
public final class DatabaseGuard: Sendable {
    private let breaker: CircuitBreaker
    private let outage: OutageLog

    package init(
        _ policy: BreakerPolicy = BreakerPolicy(failures: 3, pause: .seconds(1), maxPause: .seconds(30)),
        logger: Logger,
        metrics: PrometheusRegistry
    ) {
        // `outage` logs instead of the breaker. A full disk accepts a small write now and then, which closes the
        // breaker briefly, so the breaker would log one outage many times.
        breaker = CircuitBreaker("database", policy, logger: nil, metrics: metrics)
        outage = OutageLog(
            began: "Database unavailable: events wait in the queue",
            ended: "Database available again",
            logger: logger
        )
    }

    package var health: HealthCheck {
        breaker.outage.map { .failing("events wait: \($0)") } ?? .ok
    }

    /// Runs work that uses the database, repeatedly while the database is unavailable.
    ///
    /// - Parameter work: May run several times. If it throws a ``DatabaseError`` that is an outage, the event waits.
    ///   Other errors are handled as in ``HandlerResult/failure(_:)``.
    /// - Returns: The result of the work; `postpone` if the database stays unavailable, `release` if the program stops.
    public func run(_ work: @Sendable () async throws -> HandlerResult) async -> HandlerResult {
        await value(of: work).result
    }

    /// Runs the write that records an external effect, such as a sent email. During an outage, repeats the write for up to 5
    /// minutes, even while the worker drains. If the event returned to its queue instead, the effect would be repeated.
    ///
    /// The breaker cannot show that outage, because the reads before the effects can still succeed, and close it.
    package func record<Value>(_ write: () async throws -> Value) async throws -> Value {
        let deadline: ContinuousClock.Instant = .now + .seconds(300)
        while true {
            do {
                let value: Value = try await write()
                outage.succeeded()
                breaker.report(nil, of: "receipts")
                return value
            } catch let error as DatabaseError where error.isOutage && .now < deadline {
                outage.failed(["error": "\(error)"])
                breaker.report("\(error)", of: "receipts")
                guard (try? await Task.sleep(for: .seconds(1))) != nil else { throw error }
            }
        }
    }

    /// Records the result of an attempt to send the due timers. If it cannot write, no event reaches a handler to show the outage.
    func reportTimers(_ error: DatabaseError?) {
        breaker.report(error.flatMap { $0.isOutage ? "\($0)" : nil }, of: "timers")
    }

    /// Like ``run(_:)``, for a batch of events. If the work throws, or during an outage, they all leave the batch, because the
    /// breaker counts and delays single events.
    package func reports(
        ofBatch count: Int,
        _ work: @Sendable () async throws -> [HandlerReport]
    ) async -> [HandlerReport] {
        guard count == 1 || breaker.outage == nil else { return Array(repeating: .leaveBatch, count: count) }
        return switch await value(mayWait: count == 1, of: work) {
        case .returned(let reports): reports
        case .gaveUp(let report): Array(repeating: report.unlessInBatch(of: count), count: count)
        }
    }

    /// Like ``run(_:)``, for work that returns something other than the result of its event.
    ///
    /// - Parameter mayWait: If false, the work does not run again after a failure.
    package func value<Value>(
        mayWait: Bool = true,
        of work: @Sendable () async throws -> Value
    ) async -> GuardedResult<Value> {
        let call: GuardedResult<Result<Value, any Error>> = await breaker.call(for: nil, limits: []) { _ in
            do {
                let value: Value = try await work()
                outage.succeeded()
                return .accepted(.success(value), isCertain: false)
            } catch let error as DatabaseError where error.isOutage {
                outage.failed(["error": "\(error)"])
                let result: HandlerResult = .postpone("\(error)", after: .seconds(1))
                return .failed(CallFailure(.declaredOutage(result, mayWait: mayWait), "\(error)"))
            } catch {
                return error is DatabaseError
                    ? .accepted(.failure(error), isCertain: false) : .inconclusive(.failure(error))
            }
        }
        return switch call {
        case .returned(.success(let value)): .returned(value)
        case .returned(.failure(let error)): .gaveUp(HandlerReport(.failure(error)))
        case .gaveUp(let report): .gaveUp(report)
        }
    }
}
