import RabbitMQ
import ServiceLifecycle
import Synchronization

/// Fetches about 100 ms of work in advance while the queue has a backlog of short jobs, and nothing otherwise.
///
/// A slow job can still come among short ones. When a prefetched job has waited for half a second, the prefetch drops to the
/// concurrency. The waiting jobs return to the queue only if another worker may be idle, so a single worker keeps their order.
final class AdaptivePrefetch: Sendable {
    private static let work: Duration = .milliseconds(100)
    private static let sampleSize: Int = 32
    private static let maxWait: Duration = .milliseconds(500)
    /// After this time without a finished job, the next ones may be of another kind.
    private static let maxPause: Duration = .seconds(2)

    /// The last deliveries, including those of ignored events.
    private struct Sample {
        var count: Int = 0
        var busy: Duration = .zero
        var start: ContinuousClock.Instant = .now
        var end: ContinuousClock.Instant = .now
    }

    private let consumer: Consumer
    private let copies: CopyPublisher
    private let concurrency: Int
    private let sample: Mutex<Sample> = Mutex(Sample())

    init(of worker: Worker) {
        consumer = worker.consumer
        copies = worker.copies
        concurrency = worker.settings.concurrency
    }

    /// Records the time for which a delivery has occupied its slot.
    func record(_ period: Range<ContinuousClock.Instant>) {
        let full: Sample? = sample.withLock { sample in
            if sample.count == 0 { sample.start = period.lowerBound }
            sample.count += 1
            sample.busy += period.upperBound - period.lowerBound
            sample.end = period.upperBound
            return sample.count == Self.sampleSize ? exchange(&sample, with: Sample()) : nil
        }
        guard let full else { return }
        // Without a backlog, the slots spend the time waiting for new jobs, which no prefetch shortens.
        let hasBacklog: Bool = full.end - full.start < full.busy + .seconds(1)
        let wanted: Int = hasBacklog ? prefetch(forJobsOf: full.busy / Self.sampleSize) : concurrency
        // Each change pauses the deliveries, so a small one is not worth it.
        let extra: Int = wanted - concurrency
        let currentExtra: Int = consumer.prefetch - concurrency
        if extra > currentExtra * 2 || extra * 2 < currentExtra { consumer.setPrefetch(wanted) }
    }

    private func prefetch(forJobsOf duration: Duration) -> Int {
        let jobsPerSlot = Int(Self.work / max(duration, .microseconds(1)))
        return concurrency + min(concurrency * max(0, jobsPerSlot - 1), HTTPJobs.maxExtraJobs)
    }

    /// Runs until it is canceled.
    func watch() async {
        while (try? await Task.sleep(for: Self.maxWait / 4)) != nil {
            let arrival: ContinuousClock.Instant? = consumer.firstPrefetched(1).first?.arrival
            let isStalled: Bool = arrival.map { $0 + Self.maxWait < .now } ?? false
            if consumer.prefetch > concurrency {
                guard isStalled || sample.withLock({ $0.end + Self.maxPause < .now }) else { continue }
                sample.withLock { $0 = Sample() }
                // The jobs are handed back in the next round, when this worker would not receive them again.
                consumer.setPrefetch(concurrency)
            } else if isStalled, await mayOtherWorkerBeIdle() {
                await handBack()
            }
        }
    }

    private func mayOtherWorkerBeIdle() async -> Bool {
        // A worker that stops starts none of its waiting jobs.
        if Task.isShuttingDownGracefully { return true }
        return await withTimeout(.seconds(5)) { await self.consumer.isOtherConsumerWaiting() } ?? false
    }

    /// Publishes copies. A `nack` would shuffle the jobs, and count like a crash.
    private func handBack() async {
        await copies.returnToQueue(consumer.takePrefetched().map { $0.restartingRetries() })
    }
}
