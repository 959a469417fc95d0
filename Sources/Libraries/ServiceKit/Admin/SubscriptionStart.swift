import OrderEvents
import RabbitMQ
import ServiceLifecycle

/// Moves the start of a new service's ``Subscriptions`` to the time at which its queue was bound.
///
/// The first worker stores its types before it creates the queue, which takes about a second. The service never receives the
/// events of that second, so `orderctl` must not report them as missing.
struct SubscriptionStart: Service {
    let types: [String]
    /// When this worker has stored the types; nil unless it is the first one.
    let stored: ClosedRange<Timestamp>?
    let consumer: Consumer
    let database: Database

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while await !update(), (try? await Task.sleep(for: .milliseconds(100))) != nil {}
        }
        try? await gracefulShutdown()
    }

    /// Returns false if it has to be repeated.
    private func update() async -> Bool {
        guard let stored else { return true }
        guard let opened = consumer.firstOpenedAt else { return false }
        let start: Timestamp = .now + (opened - .now)
        let update: SQLStatement = """
            UPDATE event_subscriptions SET since_ms = \(start)
            WHERE type \(in: types) AND since_ms BETWEEN \(stored.lowerBound) AND \(stored.upperBound)
            """
        return (try? await database.writeUnlessBusy { try $0.execute(sql: update) }) != nil
    }
}
