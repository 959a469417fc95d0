import RabbitMQ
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
    /// - Throws: ``DeadLettersInUse`` after the timeout, `QueueReader.Unavailable`, ``CommandError`` if reading would delete messages, or the error
    ///   of the body.
    package static func withLock<Value: Sendable>(
        of service: String,
        at location: SystemLocation,
        timeout: Duration = .seconds(60),
        _ body: (DeadLetterQueue, QueueReader) async throws -> Value
    ) async throws -> Value {
        let start: ContinuousClock.Instant = .now
        var deadline: ContinuousClock.Instant = start + timeout
        repeat {
            let value = try await QueueReader.with(location) { reader -> Value? in
                do {
                    // First, because a cluster without a majority does not declare the lock.
                    _ = try await reader.counts(of: "\(service).dead")
                    guard try await lock(service, reader), try await waitForReturns(service, reader) else {
                        // RabbitMQ 4.3 keeps the messages of a reader whose node is down for a minute.
                        if !reader.offlineNodes.isEmpty { deadline = start + timeout * 1.5 }
                        return nil
                    }
                    return .some(try await body(checked(service, reader, at: location), reader))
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
        throw DeadLettersInUse(service: service, timeout: deadline - start)
    }

    private static func checked(
        _ service: String,
        _ reader: QueueReader,
        at location: SystemLocation
    ) async throws -> DeadLetterQueue {
        var queue: DeadLetterQueue = DeadLetterQueue(service: service, reader: reader)
        guard let count = try await queue.count() else { return queue }
        guard count > 0 else {
            // Without the management API, only a `get` distinguishes an empty queue from one without a leader.
            guard reader.error != nil else { return queue }
            do throws(RabbitMQError) {
                let message: Delivery? = try await reader.broker.get(from: "\(service).dead", within: .seconds(10))
                if let message { reader.broker.settle(message.tag, .requeue) }
                return queue
            } catch {
                if error.kind == .refused(.accessRefused) { return queue }
                throw QueueReader.Unavailable(queue: "\(service).dead", reason: "\(error)")
            }
        }
        switch await DeliveryLimit.of("\(service).dead", at: location) {
        case .harmless: break
        case .unknown: queue.hasUnknownLimit = true
        case .deletes(let cause, let remedy):
            throw CommandError(
                .deliveryLimit,
                "\(service).dead was not read: \(cause), so reading would delete dead letters. \(remedy)"
            )
        }
        return queue
    }

    /// Returns false if another connection holds the lock.
    private static func lock(_ service: String, _ reader: QueueReader) async throws -> Bool {
        // RabbitMQ 4 keeps an exclusive queue until its node returns, so the next name takes its place.
        var name: String = "\(service).lock"
        while reader.entries[name]?.outage != nil { name += ".lock" }
        let queue = QueueDeclaration(name, lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
        do {
            try await reader.broker.apply(Topology(queues: [queue]), within: .seconds(10))
            return true
        } catch {
            guard case .refused(let code) = error.kind else {
                throw QueueReader.Unavailable(queue: "\(service).dead", reason: "\(error)")
            }
            // A login without the configure permission, or a virtual host at its queue limit, can still read.
            return code == .accessRefused || code == .preconditionFailed
        }
    }

    /// Waits up to a second until no client holds a message. The broker requeues the messages of the previous reader
    /// shortly after its connection has ended, and counts it as a consumer until then, or until its node returns.
    private static func waitForReturns(_ service: String, _ reader: QueueReader) async throws -> Bool {
        for _ in 0..<20 {
            guard let counts = try await reader.counts(of: "\(service).dead"), counts.consumers > 0 else { return true }
            if counts.workers == 0, counts.total ?? .max <= counts.ready { return true }
            try await Task.sleep(for: .milliseconds(50))
        }
        return false
    }
}
