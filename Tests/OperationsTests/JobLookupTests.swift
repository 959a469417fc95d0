import OrderEvents
import ServiceKit
import Testing

@testable import Operations

@Suite("The state of a job")
struct JobLookupTests {
    private static let now = Timestamp(milliseconds: 1_767_322_800_000)
    private static let job = Job(service: "shop", state: .scheduled, id: "7", type: "shop.deadline", attempt: 1)
    private static let running = (job: job, worker: WorkerAddress(url: "http://127.0.0.1:1"))
    private static let nothing = StoredJobs(jobs: [])
    private static let timer = StoredJobs(jobs: [job])
    private static let receipt = StoredJobs(jobs: [], state: .rejected)

    private static func outcome(_ state: ReportedState, dueIn seconds: Int? = nil) -> Journey.Entry {
        Journey.Entry(service: "shop", state: state, attempt: 1, at: now, nextAt: seconds.map { now + .seconds($0) })
    }

    private static let silence = "A worker did not respond, so the job may be running there."
    private static let outage = CommandError.unavailable("No response.")

    private static let cases: [(JobLookup, String)] = [
        (.init(running: running, lastOutcome: outcome(.retrying, dueIn: 5)), "running"),
        (.init(running: running, lastOutcome: outcome(.deadLettered)), "running"),
        (.init(lastOutcome: outcome(.retrying, dueIn: 5), stored: timer), "retrying"),
        (.init(stored: timer), "scheduled"),
        (.init(outcomeError: outage, stored: timer), "scheduled"),
        (.init(stored: receipt), "rejected"),
        (.init(lastOutcome: outcome(.retrying, dueIn: -5), stored: receipt), "rejected"),
        (.init(lastOutcome: outcome(.deadLettered), stored: receipt), "rejected"),
        (.init(lastOutcome: outcome(.deadLettered), stored: nothing), "dead-lettered"),
        (.init(lastOutcome: outcome(.done)), "done"),
        (
            .init(lastOutcome: outcome(.retrying, dueIn: 0), stored: nothing),
            "1: It is due for its retry, so it is probably queued."
        ),
        (.init(hasSilentWorker: true, stored: receipt), "rejected"),
        (
            .init(hasSilentWorker: true, stored: nothing),
            "1: It is in an unknown state: it may be queued, or not exist. \(silence)"
        ),
        (
            .init(hasSilentWorker: true, lastOutcome: outcome(.retrying, dueIn: 0)),
            "1: It is due for its retry, so it is probably queued. \(silence)"
        ),
        (.init(outcomeError: outage, stored: nothing), "69: It is in an unknown state. No response."),
        (.init(stored: nothing), "1: It is in an unknown state: it may be queued, or not exist."),
        (
            .init(),
            "1: It is in an unknown state: it may be queued, or not exist. No worker has responded about its timers."
        ),
    ]

    @Test("it follows from what the workers and the order service report", arguments: cases)
    func status(facts: JobLookup, expected: String) {
        var facts = facts
        facts.time = Self.now
        let reason = facts.reasonForUnknownState(of: "It")
        let text = facts.state == .unknown ? "\(reason.code): \(reason.message)" : facts.state.rawValue
        #expect(text == expected)
    }

    @Test(
        "a canceled or superseded job is named so, and stays rejected in JSON",
        arguments: [
            (ReportedState.rejected, "Canceled by an operator", "canceled"),
            (.rejected, "Superseded by the next run, because the handler was unreachable", "superseded"),
            (.rejected, "Out of stock: 21", "rejected"), (.done, "Canceled by an operator", "done"),
        ]
    )
    func stateText(state: ReportedState, detail: String, expected: String) throws {
        var outcome = Self.outcome(state)
        outcome.detail = detail
        #expect(JobLookup(lastOutcome: outcome, stored: Self.nothing).stateText == expected)
        let receipt = StoredJobs(jobs: [], state: state, detail: detail)
        #expect(JobLookup(lastOutcome: Self.outcome(.deadLettered), stored: receipt).stateText == expected)
        #expect(try !outcome.snakeCaseJSON().contains(/canceled|superseded/))
    }
}
