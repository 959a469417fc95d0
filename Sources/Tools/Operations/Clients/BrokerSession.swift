package import Logging
package import RabbitMQ

/// An AMQP connection for the duration of one command.
package enum BrokerSession {
    /// Commands report failures themselves.
    package static let silent = Logger(label: "orderctl") { _ in SwiftLogNoOpLogHandler() }

    /// Runs the body with a connection for administration. All acks of the body have been sent when this returns.
    ///
    /// - Throws: ``CommandError`` if there is no connection within 10 s, or the error of the body.
    package static func withAdmin<Result: Sendable>(
        _ settings: BrokerSettings,
        _ body: (BrokerAdmin) async throws -> Result
    ) async throws -> Result {
        let broker = BrokerAdmin(settings: settings, logger: silent)
        return try await with(settings, run: broker.run, stop: broker.stop, status: { broker.status }) {
            try await body(broker)
        }
    }

    /// Runs the body with a connection for publishing.
    package static func withPublisher<Result: Sendable>(
        _ settings: BrokerSettings,
        _ body: (Publisher) async throws -> Result
    ) async throws -> Result {
        let publisher = Publisher(settings: settings, topology: Topology(), logger: silent)
        return try await with(
            settings,
            run: publisher.run,
            stop: publisher.stop,
            status: { publisher.status }
        ) {
            try await body(publisher)
        }
    }

    private static func with<Result: Sendable>(
        _ settings: BrokerSettings,
        run: @escaping @Sendable () async throws -> Void,
        stop: () -> Void,
        status: () -> ConnectionStatus,
        _ body: () async throws -> Result
    ) async throws -> Result {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await run() }
            let outcome: Swift.Result<Result, any Error>
            do {
                if let reason = await failure(of: settings, status) {
                    let address = settings.endpoints.map(\.description).joined(separator: ", ")
                    let isUnreachable = [.unreachable, .deadlineExceeded].contains(reason.kind)
                    let hint = isUnreachable ? "; is it running?" : "; check RABBITMQ_URL."
                    throw CommandError.unavailable(
                        "No connection to the broker at \(address)\(hint) (\(reason))"
                    )
                }
                outcome = .success(try await body())
            } catch {
                outcome = .failure(error)
            }
            stop()
            try await group.waitForAll()
            return try outcome.get()
        }
    }

    /// Waits until a connection is open.
    ///
    /// - Returns: Nil if a connection is open. Otherwise, the first error that a retry cannot fix, or the last error
    ///   after 10 s. A broker that was killed restarts within that time.
    static func failure(
        of settings: BrokerSettings,
        triesOnce: Bool = false,
        _ status: () -> ConnectionStatus
    ) async -> RabbitMQError? {
        let deadline = ContinuousClock.now.advanced(by: .seconds(10))
        var reason = RabbitMQError(.deadlineExceeded, during: .connect, "no response")
        while ContinuousClock.now < deadline, !Task.isCancelled {
            switch status() {
            case .open, .blocked: return nil
            case .waiting(let error):
                reason = error
                // Another endpoint may accept the login.
                if triesOnce || error.advice == .giveUp && settings.endpoints.count == 1 { return error }
            case .idle, .connecting, .stopped: break
            }
            try? await Task.sleep(for: .milliseconds(20))
        }
        return reason
    }
}
