import BrokerNode
import Glibc
import TestSupport
import Testing

@Suite("What orderctl reports about jobs", .serialized, .broker, .tags(.postgreSQL))
struct JobReportTests {
    @Test("a list can be limited to one subject, also to one that it masks")
    func subject() async throws {
        try await BackOffice.run { office in
            var wanted: [String] = []
            for action in ["sleep", "fail"] {
                try await office.post(action, subject: "kim@shop.example")
                wanted.append(try await office.post(action, subject: "pat+1@shop.example"))
            }
            let (timer, order) = try await office.timerOfOrder()
            try await office.jobs("running", count: 2)
            try await office.jobs("retrying", count: 2)
            for (subject, ids) in [("pat+1@shop.example", wanted), (order, [timer]), ("pat", [])] {
                let list = try await office.system.orderctl("jobs", "list", "--subject", subject, "--json")
                #expect(list.exit == .code(0) && list.error == "", "\(list)")
                #expect(try decode([BackOffice.Job].self, list.output).map(\.id) == ids)
            }
        }
    }

    @Test("a dry run says how early a timer would run")
    func earlyTimer() async throws {
        try await BackOffice.run { office in
            let timer = try await office.timerOfOrder().timer
            let dryRun = try await office.system.orderctl("jobs", "run", "jobs", "--id", timer, "--dry-run").output
            #expect(dryRun.hasSuffix("The timer would run 24 h early, and its handler acts as if the time had come."))
            try await office.jobs("scheduled", count: 2)
        }
    }

    @Test("events show finds the result of an order's timer")
    func timerOfOrder() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let system = office.system
            let timer = try await office.timerOfOrder().timer
            let early = try await system.orderctl("events", "show", timer)
            #expect(early.exit == .code(1) && early.error.contains("is scheduled at jobs"), "\(early)")
            try office.repair()
            try await office.perform("run", timer)
            try await system.prints("Reminded", "events", "show", timer)
            try await system.change("jobs", "UPDATE event_receipts SET detail = 'Reminded pat@shop.example'")
            #expect(try await system.orderctl("events", "show", timer).output.hasSuffix("Reminded …@…"))

            let other = try system.pid(of: "analytics-worker-1")
            kill(other, SIGSTOP)
            let unknown = try await system.orderctl("events", "show", "no-such-event")
            kill(other, SIGCONT)
            #expect(unknown.exit == .code(1) && !unknown.error.contains("did not respond"), "\(unknown)")

            try await system.scale("jobs=0")
            let stopped = try await system.orderctl("events", "show", timer)
            #expect(stopped.exit == .code(1) && stopped.error.contains("did not respond: jobs"), "\(stopped)")
        }
    }

    @Test("an error of over 256 bytes ends with an ellipsis, and events show prints all that is stored")
    func longError() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("fail", #","name":"\#(String(repeating: "é", count: 200))""#)
            let error = try #require(try await office.result(of: id, is: "retrying"))
            #expect(error == "no archive for " + String(repeating: "é", count: 119) + "…")
            #expect(try await office.system.orderctl("events", "show", id).output.contains(error))
        }
    }

    @Test("an action says that a worker did not respond")
    func frozenWorker() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("sleep")
            try await office.jobs("running", count: 1)
            try await office.system.scale("jobs=2")
            let worker = try office.system.pid(of: "jobs-worker-1")
            kill(worker, SIGSTOP)
            try await office.refuses("fail", id, because: "A worker did not respond")
            kill(worker, SIGCONT)
            try await office.perform("fail", id)
        }
    }

    @Test("emails that wait for notification.rate name it")
    func rateLimit() async throws {
        try await OrderSystem.run(environment: ["NOTIFICATION_RATE": "0.1"]) { system in
            for _ in 1...6 { _ = try await system.order() }
            let lines = try await eventualValue("several emails wait") {
                let output = try await system.orderctl("jobs", "list", "notification", "--state", "running").output
                let lines = output.split(separator: "\n").filter { $0.contains("waits for") }
                return lines.count >= 3 ? lines : nil
            }
            #expect(lines.allSatisfy { $0.hasSuffix("waits for a rate limit (notification.rate)") }, "\(lines)")
        }
    }
}
