import Dispatch
import Logging
import OrderEvents
import RabbitMQ
import Synchronization

/// What a worker does differently if `endpoint.mode` is `jobs`. Retries, the breaker and poison messages are those of every worker.
///
/// Most jobs take less time than a round trip to the broker and a commit, so a job pays for neither by itself:
///
/// * ``TypeBindings`` keeps the events of other types out of the queue.
/// * ``AdaptivePrefetch`` fetches short jobs in advance.
/// * ``ReceiptLookahead`` finds out for many jobs at once that they have no receipt yet.
/// * Each of the `worker.concurrency` *slots* is a thread that takes a job, and blocks in its call.
/// * ``PendingReceipts`` stores the receipts of many jobs in one commit, and only then acks them.
///
/// `Config/bench jobs` measures the result.
package final class HTTPJobs: Sendable {
    /// The most jobs that a worker holds beyond its concurrency, unless `endpoint.prefetch` is set. Also the most finished
    /// jobs that have left their slots without a receipt. A crash repeats those, and the jobs in the slots.
    static let maxExtraJobs: Int = 64

    package let recentCalls = RecentCalls()
    package let supersession: Supersession
    /// Set by ``TypeBindings``. Until then, the worker is not ready, and does not announce its types.
    let hasBoundTypes: Atomic<Bool> = Atomic(false)

    var isBound: Bool { hasBoundTypes.load(ordering: .relaxed) }

    private let timeout: Duration
    private let hasFixedPrefetch: Bool
    private let lookahead: ReceiptLookahead
    private let receipts: PendingReceipts

    /// Adds the schedule to the worker.
    ///
    /// - Parameter timeout: The longest time of a call, which the handler must enforce.
    package init(
        timeout: Duration,
        hasFixedPrefetch: Bool,
        schedule: EndpointSchedule,
        breaker: CircuitBreaker,
        in worker: WorkerSetup
    ) {
        self.timeout = timeout
        self.hasFixedPrefetch = hasFixedPrefetch
        worker.schedule(schedule)
        supersession = Supersession(timers: worker.repeatingTimers, breaker: breaker, database: worker.database)
        lookahead = ReceiptLookahead(database: worker.database, attempts: worker.attempts)
        receipts = PendingReceipts(database: worker.database, databaseGuard: worker.databaseGuard)
    }

    /// Handles the worker's deliveries until its consumer has ended and all receipts are stored, or until it is canceled.
    func run(in worker: Worker) async {
        let prefetch: AdaptivePrefetch? = hasFixedPrefetch ? nil : AdaptivePrefetch(of: worker)
        await withTaskGroup { group in
            group.addTask { await self.receipts.run { worker.consumer.hasPrefetched } }
            await withTaskGroup { watching in
                watching.addTask { await prefetch?.watch() }
                await runSlots(of: worker, prefetch)
                watching.cancelAll()
            }
            receipts.finish()
        }
    }

    private func runSlots(of worker: Worker, _ prefetch: AdaptivePrefetch?) async {
        await withTaskGroup { group in
            for _ in 0..<worker.settings.concurrency {
                let slot = Slot(consumer: worker.consumer)
                group.addTask(executorPreference: slot) {
                    await Slot.$current.withValue(slot) {
                        // After the drain timeout, the consumer still has jobs that were prefetched.
                        while !Task.isCancelled, let delivery = await worker.consumer.next() {
                            await self.handle(worker.begin(delivery), in: worker, prefetch)
                        }
                    }
                }
            }
        }
    }

    private func handle(_ delivery: Delivery, in worker: Worker, _ prefetch: AdaptivePrefetch?) async {
        let start: ContinuousClock.Instant = .now
        // The broker allows 30 minutes for an ack. A job can also wait 5 minutes for its server, and 5 more are spare.
        if let arrival = delivery.arrival, start > arrival + .seconds(1_200) - timeout,
            let event = try? EventEnvelope(delivery), worker.definition.handler(for: event.type) != nil
        {
            return await moveToEndOfQueue(delivery, event, of: worker)
        }
        await worker.process([delivery])
        if !worker.pause.isActive { prefetch?.record(start..<ContinuousClock.now) }
    }

    private func moveToEndOfQueue(_ delivery: Delivery, _ event: EventEnvelope, of worker: Worker) async {
        await worker.copies.returnToQueue([delivery])
        worker.end(delivery)
        worker.logger.warning(
            "A job has waited too long in this worker, and moves to the end of the queue",
            metadata: ["event": "\(event.id)"]
        )
    }

    /// For `GET /live-jobs/running`.
    func writeMembers(to json: inout JSONWriter) {
        json.member("job_timeout_ms", timeout.milliseconds)
        recentCalls.writeMembers(to: &json)
    }
}

extension HTTPJobs: CallShortcuts {
    var executor: (any TaskExecutor)? { Slot.current }

    func isKnownAsNew(_ eventID: String) async -> Bool {
        await lookahead.isNew(eventID) { Slot.current?.consumer.firstPrefetched($0) ?? [] }
    }

    func supersedingResult(of event: EventEnvelope) async -> HandlerResult? { await supersession.result(of: event) }

    func deferReceipt(_ result: HandlerResult, of attempt: RunningAttempts.Attempt) -> HandlerReport.Commit? {
        receipts.reserve(result, of: attempt)
    }
}

/// Runs all steps of a job on one thread, which may block.
private final class Slot: TaskExecutor {
    @TaskLocal static var current: Slot?

    let consumer: Consumer
    private let queue = DispatchQueue(label: "job-slot")

    init(consumer: Consumer) {
        self.consumer = consumer
    }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
