import Dispatch
import Operations
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@Suite("Reading dead letters", .serialized, .broker)
struct DeadLetterReadingTests {
    /// Resumes each task after a random delay, as a busy machine does.
    private final class DelayingExecutor: TaskExecutor {
        private let random = Mutex(SeededGenerator(seed: 1))

        func enqueue(_ job: consuming ExecutorJob) {
            let (job, delay) = (UnownedJob(job), random.withLock { Int.random(in: 0...100, using: &$0) })
            DispatchQueue.global()
                .asyncAfter(deadline: .now() + .milliseconds(delay)) {
                    unsafe job.runSynchronously(on: self.asUnownedTaskExecutor())
                }
        }
    }

    @Test("all messages are returned, in whichever order the tasks of the reader end")
    func anyOrder() async throws {
        let publisher = Publisher(settings: try .suite(), topology: .single("reading.dead"), logger: quiet)
        let inspector = BrokerAdmin(settings: try .suite(), logger: quiet)
        let (queue, executor) = (
            DeadLetterQueue(service: "reading", reader: QueueReader(inspector)), DelayingExecutor()
        )
        try await running(publisher, inspector) {
            for number in 0..<3 {
                // A new quorum queue rejects messages until it has elected a leader.
                try await eventually("the message is confirmed") {
                    await publisher.publish(message("reading.dead", id: "\(number)"), within: .seconds(20))
                        == .confirmed
                }
            }
            for _ in 0..<20 {
                try await eventually("the messages are in the queue") { try await queue.count() == 3 }
                let letters = try await withTaskExecutorPreference(executor) { try await queue.read(with: .suite()) }
                #expect(letters.count == 3)
            }
        }
    }
}
