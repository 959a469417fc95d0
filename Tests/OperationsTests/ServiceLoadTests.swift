import ServiceKit
import Testing

@testable import Operations

@Suite("Whether a service keeps up")
struct ServiceLoadTests {
    /// A worker with four jobs and two prefetched events, of which the oldest is five minutes old.
    struct Facts {
        var ready: Int? = 54
        var youngest: Int64? = 108
        var running: Int64 = 0
        var waitsFor: String?
        var stalled = 0
        var unavailable: String?
        var overdue = 0
        var limit = "smtp"
        var refused = 0
        var timeout: Int64?

        var load: ServiceLoad {
            var job = Job(service: "mail", state: .running, id: "1", type: "a", attempt: 1)
            job.runningMs = running * 1_000
            job.waitsFor = waitsFor
            job.rateLimit = limit
            var worker = RunningJobs.Worker(worker: "w", jobs: [job, job, job, job], prefetched: ["2", "3"])
            worker.youngestAgeMs = youngest.map { $0 * 1_000 }
            worker.refusedDeadLetters = refused
            worker.jobTimeoutMs = timeout.map { $0 * 1_000 }
            worker.stalledJobs = stalled
            let jobs = RunningJobs(workers: [worker])
            let breaker = unavailable.map { "circuit_breaker_open{transport=\"\($0)\"} 1" } ?? ""
            let metrics = MetricSamples(
                "worker_oldest_event_seconds 300\nworker_timers_overdue_seconds \(overdue)\n\(breaker)"
            )
            return ServiceLoad(of: "mail", ready: ready, running: jobs, metrics: metrics)
        }
    }

    @Test("a job is long after a minute, or after the timeout of its service")
    func longJob() {
        #expect(Facts(running: 61).load.hasLongJob)
        #expect(!Facts(running: 299, timeout: 300).load.hasLongJob)
        #expect(Facts(running: 301, timeout: 300).load.hasLongJob)
    }

    private static let backlogs: [(Facts, String?)] = [
        (Facts(), "108 s"), (Facts(ready: 0), nil), (Facts(ready: nil), nil), (Facts(youngest: 60), nil),
        (Facts(youngest: nil), "5 min"), (Facts(running: 50), nil), (Facts(running: 50, waitsFor: "server"), "108 s"),
        (Facts(waitsFor: "rate-limit"), "108 s, because it is at a rate limit (smtp)"),
        (Facts(stalled: 4, unavailable: "smtp"), "108 s, because smtp is unavailable"),
        (Facts(unavailable: "webhook"), "108 s"),
    ]

    @Test("a backlog needs ready messages and an old youngest job", arguments: backlogs)
    func backlog(facts: Facts, ending: String?) {
        let warning = facts.load.backlogWarning(addWorker: "orderctl scale mail=3")
        #expect(
            warning?.detail
                == ending.map { "a backlog of 54 events; the oldest event has been waiting for at least \($0)" }
        )
        #expect((warning?.remedy == "orderctl scale mail=3") == (ending?.contains("because") == false))
    }

    @Test(
        "the advice fits the cause",
        arguments: [
            (Facts(stalled: 4, unavailable: "smtp"), "repair the server"), (Facts(refused: 1), "replay or discard"),
            (Facts(waitsFor: "rate-limit", unavailable: "webhook", limit: "notification.rate"), "add a worker"),
        ]
    )
    func advice(facts: Facts, text: String) {
        #expect(facts.load.backlogWarning(addWorker: "")?.remedy?.contains(text) == true)
    }

    @Test("timers that wait in the database are a backlog, although the queue is empty")
    func timers() {
        #expect(Facts(ready: 0, overdue: 60).load.backlog == nil)
        #expect(Facts(ready: nil, overdue: 82).load.backlog == nil)
        let text = Facts(ready: 0, waitsFor: "rate-limit", overdue: 82).load.backlog
        #expect(text?.contains(/due timers.*82 s, because it is at a rate limit/) == true)
    }

    private static let waits: [(Facts, String?)] = [
        (Facts(stalled: 4), nil), (Facts(unavailable: "smtp"), nil),
        (Facts(stalled: 4, unavailable: "smtp"), "60 events wait for smtp"),
        (Facts(stalled: 1, unavailable: "smtp"), "1 event waits for smtp"),
        (Facts(ready: nil, stalled: 4, unavailable: "smtp"), "at least 6 events wait for smtp"),
        (Facts(ready: 0, stalled: 4, unavailable: "carrier", overdue: 5), "at least 6 events wait for carrier"),
        (Facts(unavailable: "database"), "60 events wait for database"),
    ]

    @Test("the queue waits for a server only if most jobs do", arguments: waits)
    func wait(facts: Facts, text: String?) {
        #expect(facts.load.waitForServer == text)
    }
}
