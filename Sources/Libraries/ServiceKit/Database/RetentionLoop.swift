package import Logging
package import OrderEvents
internal import ServiceLifecycle

/// The loop of `data.retention` and `event.retention`.
package enum RetentionLoop {
    private static let interval: Duration = .seconds(10)

    /// Calls `prune` regularly until the program stops, and logs when it begins to fail and when it works again.
    ///
    /// - Parameters:
    ///   - subject: What is deleted, for the log.
    ///   - period: Nil keeps everything.
    ///   - prune: Deletes what is older than the time.
    package static func run(
        deleting subject: String,
        after period: Duration?,
        logger: Logger,
        prune: @escaping @Sendable (Timestamp) async throws -> Void
    ) async {
        guard let period else {
            try? await gracefulShutdown()
            return
        }
        let log = OutageLog(
            began: "Deleting old \(subject) failed; retrying",
            ended: "Deleting old \(subject) again",
            logger: logger
        )
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                do {
                    try await prune(Timestamp(milliseconds: Timestamp.now.milliseconds - period.milliseconds))
                    log.succeeded()
                } catch {
                    if !Task.isCancelled { log.failed(["error": "\(error)"]) }
                }
                try? await Task.sleep(for: interval)
            }
        }
    }
}
