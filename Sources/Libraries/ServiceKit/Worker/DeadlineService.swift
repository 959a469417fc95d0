import Glibc
import Logging
import ServiceLifecycle

/// Ends the process if a database handler exceeds `worker.deadline`. Swift cannot end a thread, and a graceful shutdown
/// would wait for it.
struct DeadlineService: Service {
    let watchdog: HandlerWatchdog
    let deadline: Duration?
    let worker: Worker
    let logger: Logger

    func run() async throws {
        let hang: HandlerWatchdog.Run? = await cancelWhenGracefulShutdown {
            await watchdog.waitForHang(deadline: deadline, logger: logger)
        }
        guard let hang, let deadline else { return }
        logger.error("A handler has exceeded worker.deadline; exiting", metadata: hang.metadata)
        // Without the broker, the event is delivered again, and the attempt does not count.
        _ = await withTimeout(.seconds(15)) { await worker.abandon(hang.events, after: deadline) }
        LineWriter.standardOutput.flush(timeout: .seconds(2))
        // `exit` would wait for locks that the handler may hold, such as that of standard output.
        _exit(ExitCode.failure.rawValue)
    }
}
