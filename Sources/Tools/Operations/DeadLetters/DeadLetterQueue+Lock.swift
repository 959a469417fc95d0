package import RabbitMQ
package import ServiceKit

/// Another client is reading the dead letters of a service.
package struct DeadLettersInUse: ExplainedError {
    let service: String
    let timeout: Duration
    package let exitCode: ExitCode = .unavailable

    package var explanation: String {
        "Another client has been using \(service).dead for more than \(timeout.text): a replay, another command or a "
            + "consumer. Try again when it has finished."
    }
}

extension DeadLetterQueue {
    /// Runs the body while no other command or dashboard reads the dead letters of the service.
    ///
    /// The broker hides the messages that one reader holds from all others. The lock is the exclusive queue
    /// `<service>.lock`, which the broker deletes when the connection ends, also after a crash. Messages that the body
    /// takes but does not settle return to the queue at the same time.
    ///
    /// - Throws: ``DeadLettersInUse`` after the timeout, ``CommandError`` if reading would delete messages, or the error
    ///   of the body.
    package static func withLock<Value: Sendable>(
        of service: String,
        at location: SystemLocation,
        timeout: Duration = .seconds(60),
        _ body: (DeadLetterQueue, BrokerAdmin) async throws -> Value
    ) async throws -> Value {
        let deadline = ContinuousClock.now + timeout
        repeat {
            let value = try await BrokerSession.withAdmin(location.broker) { broker -> Value? in
                do {
                    guard try await lock(service, broker), try await waitForReturns(service, broker, until: deadline)
                    else { return nil }
                    return .some(try await body(checked(service, broker, at: location), broker))
                } catch let error as RabbitMQError
                    where error.kind == .refused(.accessRefused) && error.detail.contains("'\(service).dead'")
                {
                    let user: String = location.broker.endpoints[0].user
                    let detail: String =
                        "the login \(user) lacks the read permission for \(service).dead (\(error.detail))"
                    throw RabbitMQError(error.kind, during: error.operation, detail)
                }
            }
            if let value { return value }
            try await Task.sleep(for: .milliseconds(250))
        } while .now < deadline
        throw DeadLettersInUse(service: service, timeout: timeout)
    }

    private static func checked(
        _ service: String,
        _ broker: BrokerAdmin,
        at location: SystemLocation
    ) async throws -> DeadLetterQueue {
        var queue: DeadLetterQueue = DeadLetterQueue(service: service, broker: broker)
        guard try await queue.count() ?? 0 > 0 else { return queue }
        switch await DeliveryLimit.of("\(service).dead", at: location) {
        case .harmless: break
        case .unknown: queue.hasUnknownLimit = true
        case .deletes(let cause, let remedy):
            throw CommandError.settings(
                "\(service).dead was not read: \(cause), so reading would delete dead letters. \(remedy)"
            )
        }
        return queue
    }

    /// Returns false if another connection holds the lock.
    private static func lock(_ service: String, _ broker: BrokerAdmin) async throws -> Bool {
        let queue = QueueDeclaration("\(service).lock", lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
        do {
            try await broker.apply(Topology(queues: [queue]), within: .seconds(10))
            return true
        } catch {
            guard case .refused(let code) = error.kind else { throw error }
            // A login without the configure permission, or a virtual host at its queue limit, can still read.
            return code == .accessRefused || code == .preconditionFailed
        }
    }

    /// Waits until no client holds a message. The broker requeues the messages of the previous reader shortly after
    /// its connection has ended, and counts it as a consumer until then.
    private static func waitForReturns(
        _ service: String,
        _ broker: BrokerAdmin,
        until deadline: ContinuousClock.Instant
    ) async throws -> Bool {
        while try await broker.queue(ServiceTopology(service).deadLetters, within: .seconds(10))?.consumers ?? 0 > 0 {
            guard .now < deadline else { return false }
            try await Task.sleep(for: .milliseconds(50))
        }
        return true
    }
}
