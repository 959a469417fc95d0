import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite("orderctl jobs", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct JobsTests {
    @Test("an operator finds running, retrying and scheduled jobs, changes them, and reads their results")
    func operate() async throws {
        try await BackOffice.run { office in
            try await office.system.scale("jobs=2")
            try await stopRunningJobs(office)
            try await changeTimers(office)
            try await changeRetries(office)
            try await editDeadLetter(office)
        }
    }

    private func stopRunningJobs(_ office: BackOffice) async throws {
        let system = office.system
        let long = try await office.post("sleep")
        let other = try await office.post("sleep")
        let running = try await office.jobs("running", count: 2)
        #expect(running.allSatisfy { $0.worker?.hasPrefix("jobs-worker-") == true && $0.waits_for == nil })
        try await office.refuses("run", long, because: "is running")
        #expect(try await system.orderctl("jobs", "fail", "jobs", "--id", long, "--dry-run").output.hasPrefix("Would"))
        #expect(try await office.perform("fail", long).contains("may still happen"))
        try await office.result(of: long, is: "dead-lettered")
        #expect(try await system.deadLetters(of: "jobs").map { [$0.id, $0.reason] } == [[long, "permanent"]])
        #expect(try await system.count("jobs", of: "jobs") == 0)
        #expect(try await office.jobs("running", count: 1).map(\.id) == [other])
        try await office.refuses("fail", long, because: "is dead-lettered")
        try await office.perform("fail", other)

        try await office.result(of: office.post("", type: "audit.requested"), is: "done")
        let limited = try await office.post("", type: "audit.requested")
        try await system.prints("waits for a rate limit", "jobs", "list")
        try await office.perform("fail", limited)
    }

    private func changeTimers(_ office: BackOffice) async throws {
        let report = try await office.jobs("scheduled", count: 1)[0]
        try await office.refuses("fail", report.id, because: "is scheduled")
        let extra = try #require(try await office.perform("run", report.id).firstMatch(of: /as job ([0-9a-f-]+)/)).1
        #expect(try await office.result(of: String(extra), is: "done") == "Report sent")
        #expect(try await office.system.orderctl("events", "show", String(extra)).output.contains("Report sent"))
        let regular = try await office.jobs("scheduled", count: 1)[0]
        #expect(
            [regular.id, regular.due_at, regular.last_result?.detail] == [report.id, report.due_at, "Report sent"]
        )

        try await office.post("remind")
        let reminder = try #require(try await office.jobs("scheduled", count: 2).first { $0.type == "jobs.reminder" })
        try await office.perform("run", reminder.id)
        #expect(try await office.jobs("retrying", count: 1).map(\.error) == ["no calendar"])
        // On PostgreSQL, the row stays claimed if the handler had locked it when the broker's confirm was recorded.
        try await office.system.change(
            "jobs",
            "UPDATE event_timers SET send_ms = due_ms + 600000 WHERE id = '\(reminder.id)'"
        )
        try await office.perform("fail", reminder.id)
        #expect(try await office.result(of: reminder.id, is: "dead-lettered")?.hasSuffix("no calendar") == true)
        #expect(try await office.system.count("event_timers", of: "jobs") == 1)
    }

    private func changeRetries(_ office: BackOffice) async throws {
        let system = office.system
        var ids: [String] = []
        for _ in 1...3 {
            ids.append(try await office.post("fail", subject: "pat@shop.example", #","email":"pat@shop.example""#))
        }
        let retries = try await office.jobs("retrying", count: 3)
        #expect(retries.allSatisfy { $0.subject == "…@…" && $0.error == "no archive for the shop at …@…" })
        #expect(try await system.orderctl("jobs", "list").output.contains("Retrying: 3 in the retry queues"))
        #expect(try await !system.orderctl("doctor").output.contains("jobs list"))
        let none = try await system.orderctl("dead-letters", "replay", "jobs", "--id", ids[1])
        #expect(none.exit == .code(0) && none.output == "0 replayed." && none.error.contains("orderctl jobs list"))

        try office.repair()
        try await office.perform("run", ids[1])
        #expect(try await office.result(of: ids[1], is: "done") == "Exported 3 rows")
        #expect(try await system.orderctl("events", "show", ids[1]).output.contains("Exported 3 rows"))
        #expect(Set(try await office.jobs("retrying", count: 2).map(\.id)) == [ids[0], ids[2]])
        try await office.refuses("run", ids[1], because: "is done")
        try await office.refuses("fail", "no-such-job", because: "unknown state")

        try await office.perform("fail", ids[2])
        #expect(try await office.jobs("retrying", count: 1).map(\.id) == [ids[0]])
        #expect(try await system.orderctl("dead-letters", "replay", "jobs", "--id", ids[2]).exit == .code(0))
        try await office.result(of: ids[2], is: "done")

        try await system.scale("jobs=0")
        try await office.perform("run", ids[0])
        #expect(try await system.orderctl("jobs", "list", "jobs").output.contains("Retrying: 0 in the retry queues"))
        try await office.refuses("run", ids[0], because: "queued")
        try await system.scale("jobs=1")
        try await office.result(of: ids[0], is: "done")
    }

    private func editDeadLetter(_ office: BackOffice) async throws {
        let id = try #require(try await office.system.deadLetters(of: "jobs").first?.id)
        let edit = try await ProgramUnderTest.run(
            "/bin/sh",
            [
                "-c", #"echo '{"action":"quick"}' | "$0" dead-letters edit jobs --id "$1""#,
                "\(PackageLayout.programs)/orderctl", id,
            ],
            environment: ["UP_DIRECTORY": office.system.directory.text]
        )
        try await office.result(of: String(edit.error.suffix(36)), is: "done")
        let audit = try await office.system.orderctl("audit")
        #expect(audit.exit == .code(0), "\(audit.output)")
    }

    @Test("lists and actions make no event a suspect, and a killed command loses none", .crashPoints)
    func harmless() async throws {
        try await BackOffice.run(delays: Array(repeating: "10m", count: 6).joined(separator: ",")) { office in
            let system = office.system
            _ = try await concurrently(120) { _ in try await office.post("fail") }
            let jobs = try await office.jobs("retrying", count: 120)
            let doctor = try await system.orderctl("doctor").output
            #expect(
                doctor.contains("no archive for the shop") && doctor.contains("orderctl jobs list jobs"),
                "\(doctor)"
            )
            for job in jobs.suffix(5) {
                try await office.perform("run", job.id)
                try await office.result(of: job.id, is: "retrying")
            }
            try office.repair()
            // It has sent its first copies, and has not acked their originals.
            let killed = try await ProgramUnderTest.run(
                "orderctl",
                ["jobs", "run", "jobs", "--all"],
                environment: ["UP_DIRECTORY": system.directory.text, "CRASH_AT": "publish-written"]
            )
            #expect(killed.exit == .signal(SIGKILL), "\(killed)")
            #expect(try await system.messages(in: "jobs.retry.10m") == 120)
            try await eventually(within: .seconds(60), "each job has run") {
                _ = try await system.orderctl("jobs", "run", "jobs", "--all")
                return try await system.count("event_receipts", of: "jobs") == 120
            }
            #expect(try await system.count("jobs", of: "jobs") == 120)
            #expect(system.up.count("poison") == 0, "\(system.up.transcript.suffix(3_000))")
        }
    }

    @Test(
        "if its worker is killed while a job is being stopped, the result is unknown, and the job is kept",
        .crashPoints
    )
    func killedWorker() async throws {
        let points = try TemporaryDirectory("crash-points")
        try await BackOffice.run(environment: ["CRASH_AT": "@\(points.text)/"]) { office in
            let system = office.system
            let id = try await office.post("sleep")
            try await office.jobs("running", count: 1)
            for (point, deadLetters) in [("outcome-decided", []), ("copy-confirmed", [id])] {
                try Data().write(to: URL(filePath: points.text(of: point)))
                let command = try await system.orderctl("jobs", "fail", "jobs", "--id", id)
                #expect(command.exit == .code(69) && command.error.contains("It is unknown whether"), "\(command)")
                #expect(!FileManager.default.fileExists(atPath: points.text(of: point)))
                #expect(try await office.jobs("running", count: 1).map(\.id) == [id])
                #expect(try await system.deadLetters(of: "jobs").map(\.id) == deadLetters)
            }
            try await office.perform("fail", id)
            try await office.result(of: id, is: "dead-lettered")
            #expect(try await system.messages(in: "jobs") == 0)
            #expect(try await system.count("jobs", of: "jobs") == 0)
        }
    }

    @Test("a postponed event becomes due although actions keep passing over it")
    func postponed() async throws {
        try await Scenario.run("repairs", "Retries", python: Scenario.pythonWithPackages)
    }

    @Test("a retry that actions have passed twice still runs by itself")
    func passedOver() async throws {
        try await BackOffice.run(delays: "1m") { office in
            var ids: [String] = []
            for _ in 1...4 {
                ids.append(try await office.post("fail"))
                try await office.result(of: ids[ids.count - 1], is: "retrying")
            }
            try office.repair()
            for id in ids.suffix(3).reversed() {
                try await office.perform("run", id)
                try await office.result(of: id, is: "done")
            }
            #expect(try await office.jobs("retrying", count: 1).map(\.id) == [ids[0]])
            // It can be late by up to its delay.
            try await office.result(of: ids[0], is: "done", within: .seconds(120))
            #expect(try await office.system.deadLetters(of: "jobs").isEmpty && office.system.up.count("poison") == 0)
        }
    }
}
