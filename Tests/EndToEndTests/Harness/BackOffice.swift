import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

/// A system whose only service has the jobs of `Tests/Programs/JobWorker/BackOffice.swift`. They fail until ``repair()``.
struct BackOffice {
    /// A row of `orderctl jobs list --json`.
    struct Job: Decodable {
        struct Result: Decodable {
            var state: String
            var detail: String?
        }
        var id: String
        var type: String
        var subject: String?
        var attempt: Int
        var worker: String?
        var waits_for: String?
        var error: String?
        var due_at: String?
        var last_result: Result?
    }

    let system: OrderSystem

    static func run(
        delays: String = "10m,10m",
        environment: [String: String] = [:],
        withStandardWorkers: Bool = false,
        _ body: (BackOffice) async throws -> Void
    ) async throws {
        let directory = try TemporaryDirectory("back-office")
        try Data().write(to: URL(filePath: directory.text(of: "outage")))
        let settings = environment.merging(["JOBS_BACK_OFFICE": directory.text(of: "outage"), "RETRY_DELAYS": delays]) {
            $1
        }
        let arguments = withStandardWorkers ? OrderSystem.withJobs : OrderSystem.onlyJobs
        try await OrderSystem.run(arguments, environment: settings, in: directory) {
            try await body(BackOffice(system: $0))
        }
    }

    func repair() throws {
        try FileManager.default.removeItem(atPath: system.directory.text(of: "outage"))
    }

    /// Posts an event, and returns its id.
    @discardableResult
    func post(
        _ action: String,
        type: String = "export.requested",
        subject: String = "",
        _ members: String = ""
    ) async throws -> String {
        let body = #"{"type":"\#(type)","subject":"\#(subject)","data":{"action":"\#(action)"\#(members)}}"#
        let response = try await system.send(
            to: "\(system.state().order_service)/events",
            body,
            key: "\(UUIDv7.next())"
        )
        return String(try #require(response.header("Location"), "\(response.text)").suffix(36))
    }

    /// Waits until the list has this many jobs.
    @discardableResult
    func jobs(_ state: String, count: Int) async throws -> [Job] {
        var output = ""
        return try await eventualValue(within: .seconds(60), "\(count) jobs are \(state): \(output)") {
            output = try await system.orderctl("jobs", "list", "jobs", "--state", state, "--json", "--limit=500").output
            let jobs = try decode([Job].self, output)
            return jobs.count == count ? jobs : nil
        }
    }

    /// Waits until the last entry in the event's journey has a state, and returns its detail.
    @discardableResult
    func result(of id: String, is state: String, within timeout: Duration = .seconds(60)) async throws -> String? {
        struct Event: Decodable { var journey: [Job.Result]? }
        var text = ""
        let last: Job.Result = try await eventualValue(within: timeout, "\(id) is \(state): \(text)") {
            text = try await system.send(to: "\(system.state().order_service)/events/\(id)").text
            return try decode(Event.self, text).journey?.last.flatMap { $0.state == state ? $0 : nil }
        }
        return last.detail
    }

    /// Leaves a job that is done and one that waits for a retry, and returns the response of `/events/{id}` for each.
    func leaveResults() async throws -> [String: String] {
        var results: [String: String] = [:]
        for (action, state) in [("quick", "done"), ("fail", "retrying")] {
            let id = try await post(action)
            try await result(of: id, is: state)
            results[id] = try await system.send(to: "\(system.state().order_service)/events/\(id)").text
        }
        return results
    }

    /// Places an order, and leaves a timer that has the order as its subject.
    func timerOfOrder() async throws -> (timer: String, order: String) {
        let order = try await system.order()
        try await post("remind")
        let timer = try #require(try await jobs("scheduled", count: 2).first { $0.type == "jobs.reminder" })
        try await system.change("jobs", "UPDATE event_timers SET subject = '\(order)' WHERE id = '\(timer.id)'")
        return (timer.id, order)
    }

    /// Runs `orderctl jobs <action> jobs --id <id>`, which must succeed, and returns what it has printed.
    @discardableResult
    func perform(_ action: String, _ id: String) async throws -> String {
        let command = try await system.orderctl("jobs", action, "jobs", "--id", id)
        #expect(command.exit == .code(0), "\(command.error)")
        return command.output
    }

    func refuses(_ action: String, _ id: String, because state: String) async throws {
        let command = try await system.orderctl("jobs", action, "jobs", "--id", id)
        #expect(command.exit == .code(1) && command.error.contains(state), "\(command.output) \(command.error)")
    }
}
