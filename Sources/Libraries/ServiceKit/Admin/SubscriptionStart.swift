import OrderEvents
import RabbitMQ
import ServiceLifecycle

/// Moves the start of a new service's ``Subscriptions`` to the time at which its first worker has created the queue.
///
/// That worker stores its types first, and then needs about a second for the queues. The service never receives the events of
/// that second, so `orderctl` must not report them as missing. If the queue existed, it has those events, and the start stays.
/// It also stays if a connection fails first, because the gap can then have any length, and is a loss that must be reported.
struct SubscriptionStart: Service {
    let types: [String]
    /// When this worker has stored the types.
    let stored: ClosedRange<Timestamp>
    let creation: QueueCreation
    let database: Database

    func run() async {
        await cancelWhenGracefulShutdown {
            // After an error, the start stays, which can only cause a warning. The health check reports the database.
            while (try? await update()) == false, (try? await Task.sleep(for: .milliseconds(100))) != nil {}
        }
        try? await gracefulShutdown()
    }

    /// Returns false if it has to be repeated.
    private func update() async throws -> Bool {
        guard let result = creation.result else { return false }
        guard case .created(let instant) = result else { return true }
        let start: Timestamp = .now + (instant - .now)
        let update: SQLStatement = """
            UPDATE event_subscriptions SET since_ms = \(start)
            WHERE type \(in: types) AND since_ms BETWEEN \(stored.lowerBound) AND \(stored.upperBound)
            """
        return try await database.writeUnlessBusy { try $0.execute(sql: update) } != nil
    }
}
