import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("orderctl jobs cancel", .serialized, .broker, .tags(.core, .postgreSQL))
struct JobCancellationTests {
    private struct Report: Decodable {
        var count: Int
        var finished: Int
        var dead: Int
        var running: [String]
        var database: String?
        var notes: [String]
    }

    private static let canceled = "event_receipts WHERE state = 'rejected' AND detail = 'Canceled by an operator'"
    private static let settings = ["JOBS_MORE_TYPES": "1", "WORKER_CONCURRENCY": "4"]

    private func command(
        _ arguments: [String],
        _ system: OrderSystem,
        _ settings: [String: String] = [:]
    ) async throws -> FinishedProgram {
        let environment = settings.merging(["UP_DIRECTORY": system.directory.text]) { $1 }
        return try await ProgramUnderTest.run("orderctl", ["jobs", "cancel"] + arguments, environment: environment)
    }

    @discardableResult
    private func cancel(_ arguments: String..., in system: OrderSystem) async throws -> Report {
        let result = try await command(arguments + ["--yes", "--json"], system)
        try #require(result.exit == .code(0), "\(result)")
        return try decode(Report.self, result.output)
    }

    private func refuses(
        _ arguments: String...,
        with code: Int32 = 1,
        because text: String,
        in system: OrderSystem
    ) async throws {
        let result = try await command(arguments, system)
        #expect(result.exit == .code(code) && result.error.contains(text), "\(result)")
    }

    private func expectClean(_ system: OrderSystem, _ flags: String...) async throws {
        try await system.waitUntilIdle()
        try await system.waitForStatistics()
        for arguments in [["audit"] + flags, ["doctor"]] {
            let result = try await ProgramUnderTest.run(
                "orderctl",
                arguments,
                environment: ["UP_DIRECTORY": system.directory.text]
            )
            #expect(result.exit == .code(0), "\(result)")
        }
    }

    @Test("with the workers stopped, 200 jobs never run, not even after a replay, and ten others of their type do")
    func stopped() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let system = office.system
            try await system.scale("jobs=0")
            let ids = try await concurrently(210) {
                try await office.post("quick", subject: $0 < 200 ? "mistake" : "wanted")
            }
            let selection = ["jobs", "--type", "export.requested", "--subject", "mistake"]
            let unconfirmed = try await command(selection, system)
            #expect(
                unconfirmed.exit == .code(64) && unconfirmed.output.hasPrefix("Would cancel 200 jobs"),
                "\(unconfirmed)"
            )
            let elsewhere = system.directory.text(of: "none/jobs.db")
            let failed = try await command(selection + ["--yes"], system, ["JOBS_DATABASE": "sqlite:\(elsewhere)"])
            #expect(failed.exit == .code(69) && failed.error.contains("JOBS_DATABASE"), "\(failed)")
            #expect(!FileManager.default.fileExists(atPath: elsewhere))
            #expect(try await system.count("event_receipts", of: "jobs") == 0)

            for expected in [[200, 0], [0, 200]] {
                let report = try await cancel("jobs", "--type", "export.requested", "--subject", "mistake", in: system)
                #expect([report.count, report.finished] == expected && report.database != nil)
                #expect(report.notes.count == 1 && report.notes[0].contains("onExternalWithoutReceipt"))
            }
            let first = try #require(
                try await system.rows("SELECT event_id AS x FROM event_receipts", of: "jobs").first
            )
            #expect(try await office.result(of: first, is: "rejected", within: .zero) == "Canceled by an operator")
            let history =
                try await system.send(to: #require(try system.state().dashboard).replacing("/?", with: "/failures?"))
                .text
            #expect(history.ranges(of: "cancel 200 jobs of the type export.requested").count == 1)

            try await system.scale("jobs=1")
            #expect(try await system.orderctl("events", "replay", "--to", "jobs").exit == .code(0))
            try await expectClean(system)
            #expect(try await system.count("jobs", of: "jobs") == ids.count - 200)
        }
    }

    @Test(
        "while a worker is working them off, the counts agree with the effects",
        arguments: ["entry.requested", "export.requested"]
    )
    func working(type: String) async throws {
        try await BackOffice.run(environment: Self.settings, withStandardWorkers: true) { office in
            let system = office.system
            try await system.scale("jobs=0")
            _ = try await concurrently(210) {
                try await office.post("call", type: type, subject: $0 < 200 ? "mistake" : "wanted")
            }
            try await system.scale("jobs=1")
            try await eventually("the worker has begun") { try await system.count("jobs", of: "jobs") > 0 }
            let report = try await cancel("jobs", "--type", type, "--subject", "mistake", in: system)
            #expect(report.count > 0 && report.count + report.finished + report.running.count == 200)
            #expect(report.database == nil && report.notes.contains { $0.contains("may still happen") })
            try await expectClean(system)
            #expect(try await system.count(Self.canceled, of: "jobs") == report.count)
            #expect(try await system.count("jobs", of: "jobs") == 210 - report.count)
            #expect(system.up.count("job calls") <= 210 - report.count + 4)
        }
    }

    @Test("for a job that is canceled already, a real run reports the outcome again, but a dry run publishes nothing")
    func dryRunOfCanceledJob() async throws {
        try await BackOffice.run { office in
            let system = office.system
            try await system.scale("jobs=0")
            let id = try await office.post("quick")
            try await cancel("jobs", "--id", id, in: system)
            _ = try await system.management("PUT", "queues/{vhost}/watcher", #"{"durable":true}"#)
            _ = try await system.management("POST", "bindings/{vhost}/e/orders.outcomes/q/watcher", "{}")
            // The command waits for the broker's confirm, so its outcome is in the queue when it ends.
            for (flag, expected) in [("--dry-run", 0), ("--yes", 1)] {
                try await refuses("jobs", "--id", id, flag, because: "canceled already", in: system)
                let request = #"{"count":100,"ackmode":"ack_requeue_false","encoding":"auto"}"#
                let response = try await system.management("POST", "queues/{vhost}/watcher/get", request)
                let outcomes = response.text.ranges(of: "Canceled by an operator").count
                #expect(response.status == 200 && outcomes == expected, "\(flag)")
            }
        }
    }

    @Test("a retry and a timer are canceled; running, finished and dead jobs are left alone; others are refused")
    func states() async throws {
        try await BackOffice.run(environment: Self.settings, withStandardWorkers: true) { office in
            let system = office.system
            let (timer, order) = try await office.timerOfOrder()
            let running = try await office.post("sleep")
            let done = try await office.post("quick")
            let dead = try await office.post("fail")
            let retrying = try await office.post("fail")
            try await office.jobs("retrying", count: 2)
            try await office.perform("fail", dead)
            try await refuses("jobs", "--id", running, because: "orderctl jobs fail jobs --id \(running)", in: system)
            try await refuses("jobs", "--id", done, because: "is done", in: system)
            try await refuses("jobs", "--id", dead, because: "is dead-lettered", in: system)
            try await refuses("jobs", "--id", "7", because: "not among the stored timers and events", in: system)
            try await refuses("jobs", "--type", "jobs.report", "--yes", because: "periodic job", in: system)
            try await refuses(
                "jobs",
                "--type",
                "ping.requested",
                "--yes",
                because: "onExternalWithoutReceipt",
                in: system
            )
            try await refuses("jobs", "--type", "order.shipped", "--yes", because: "does not handle", in: system)
            for service in ["inventory", "analytics", "order-service", "fulfillment"] {
                try await refuses(service, "--type", "order.created", "--yes", because: "orderctl cancel", in: system)
            }
            #expect(try await system.orderctl("topology", "apply", "shipping").exit == .code(0))
            try await refuses("shipping", "--type", "order.created", "--yes", because: "keeps no receipts", in: system)
            #expect(try await system.orderctl("services", "retire", "shipping", "--force").exit == .code(0))

            let report = try await cancel("jobs", "--type", "export.requested", in: system)
            #expect([report.count, report.finished, report.dead] == [1, 2, 1] && report.running == [running])
            #expect(try await cancel("jobs", "--id", timer, in: system).count == 1)
            #expect(try await system.orderctl("show", order).output.contains("Canceled by an operator"))
            let list = try await system.orderctl("jobs", "list", "jobs").output
            #expect(!list.contains(retrying) && !list.contains(timer), "\(list)")

            try office.repair()
            try await office.perform("fail", running)
            #expect(try await system.orderctl("jobs", "run", "jobs", "--all").exit == .code(0))
            try await expectClean(system)
            #expect(try await !system.rows("SELECT id AS x FROM jobs", of: "jobs").contains(retrying))
        }
    }

    @Test(
        "a confirmation is not sent, whichever event is canceled, and no event is missing",
        arguments: ["created", "reserved"]
    )
    func confirmation(trigger: String) async throws {
        let directory = try TemporaryDirectory("confirmation")
        let settings = [
            "NOTIFICATION_CONFIRM": trigger, "EVENT_TYPES": "order.reserved", "NOTIFICATION_TRANSPORT": "file",
            "NOTIFICATION_DIRECTORY": directory.text(of: "mail"),
        ]
        try await OrderSystem.run(environment: settings, in: directory) { system in
            try await system.scale("notification=0")
            for type in ["order.created", "order.reserved"] {
                let order = try await system.order()
                try await system.prints(order, "events", "list", "--type", "order.reserved")
                #expect(try await cancel("notification", "--type", type, "--subject", order, in: system).count == 1)
            }
            // This order is reserved only after the cancellation.
            try await system.scale("inventory=0")
            #expect(
                try await cancel("notification", "--type", "order.created", "--subject", system.order(), in: system)
                    .count == 1
            )
            try await system.order()
            for service in ["inventory", "notification"] { try await system.scale("\(service)=1") }
            try await eventually("each event has a receipt") {
                try await system.count("event_receipts", of: "notification") == 8
            }
            try await expectClean(system, "--mails", directory.text(of: "mail"))
            #expect(try system.mails().count == 1)
        }
    }

    @Test("a webhook is not sent, and a payment deadline does not cancel its order")
    func shippedWorkers() async throws {
        try await PythonServer.runEndpoint { endpoint in
            let settings = endpoint.endpointSettings.merging(["SHIPPING_MANUAL": "false"]) { $1 }
            try await OrderSystem.run(["--workers", "fulfillment=1"], environment: settings) { system in
                try await system.scale("webhooks=0")
                let order = try await system.order()
                try await system.prints("fulfillment.deadline", "jobs", "list", "fulfillment", "--state", "scheduled")
                #expect(
                    try await cancel("fulfillment", "--type", "fulfillment.deadline", "--subject", order, in: system)
                        .count == 1
                )
                #expect(try await system.count("event_timers", of: "fulfillment") == 0)
                #expect(try await cancel("webhooks", "--type", "order.created", in: system).count == 1)
                try await system.scale("webhooks=1")
                let other = try await system.order()
                try await expectClean(system)
                #expect(try endpoint.deliveries().filter { $0.type == "order.created" }.map(\.subject) == [other])
            }
        }
    }

    @Test("a command that is killed halfway can be repeated, and then each job has its outcome")
    func killed() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let system = office.system
            try await system.scale("jobs=0")
            _ = try await concurrently(1_200) { _ in try await office.post("quick") }
            let arguments = ["jobs", "cancel", "jobs", "--type", "export.requested", "--yes"]
            let database = try system.database(of: "jobs")
            defer { database.close() }
            let first = try await ProgramUnderTest.start(
                "orderctl",
                arguments,
                environment: ["UP_DIRECTORY": system.directory.text]
            )
            try await eventually(every: .milliseconds(1), "the first receipts are stored") {
                try await database.read { try $0.queryOne(sql: "SELECT 1 FROM event_receipts LIMIT 1") != nil }
            }
            _ = await first.process.kill()
            let report = try await cancel("jobs", "--type", "export.requested", in: system)
            #expect(report.count + report.finished == 1_200)
            try await eventually("each job has its outcome") {
                try await system.count("job_outcomes WHERE state = 'rejected'", of: "order-service") == 1_200
            }
            try await system.scale("jobs=1")
            try await expectClean(system)
            #expect(try await system.count("jobs", of: "jobs") == 0)
        }
    }

    @Test("after an intended purge, the command that doctor names makes the check clean")
    func purge() async throws {
        try await OrderSystem.run { system in
            try await system.scale("notification=0")
            try await system.order()
            try await eventually("the event is queued") { try await system.messages(in: "notification") == 1 }
            try await system.host.manage("DELETE", "queues/{vhost}/notification/contents")
            try await system.scale("notification=1")
            let doctor = try await system.prints("orderctl jobs cancel", "doctor", within: .seconds(120))
            let arguments = try #require(doctor.output.firstMatch(of: /orderctl jobs cancel (.*)/)).1
            let result = try await command(arguments.split(separator: " ").map(String.init) + ["--yes"], system)
            #expect(result.output.hasPrefix("Canceled 1 job"), "\(result)")
            try await expectClean(system)
        }
    }
}
