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
            var clock = RetentionClock()
            while !Task.isCancelled {
                let now: Timestamp? = clock.time(onJump: { gain in
                    logger.warning(
                        "The clock has jumped ahead; deleting old \(subject) pauses for a day",
                        metadata: [
                            "jump": "\(gain.text)",
                            "remedy": "check the time, and correct it before you restart this program",
                        ]
                    )
                })
                do {
                    if let now { try await prune(Timestamp(milliseconds: now.milliseconds - period.milliseconds)) }
                    log.succeeded()
                } catch {
                    if !Task.isCancelled { log.failed(["error": "\(error)"]) }
                }
                try? await Task.sleep(for: interval)
            }
        }
    }
}
