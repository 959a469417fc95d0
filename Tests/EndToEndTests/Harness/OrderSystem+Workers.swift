import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport

extension OrderSystem {
    /// The arguments of `up` that add `Tests/Programs/JobWorker`.
    static let withJobs = ["--program", "\(PackageLayout.programs)/JobWorker"]
    /// The arguments of `up` for a system whose only worker is that one.
    static let onlyJobs = withJobs + ["inventory", "notification", "analytics"].map { "--\($0)-workers=0" }

    /// The number of events per outcome that all workers of a service have counted since they started.
    func outcomes(of service: String) async throws -> [String: Int] {
        var sums: [String: Int] = [:]
        for admin in try admins(of: service) { sums.merge(try await outcomes(at: admin)) { $0 + $1 } }
        return sums
    }

    /// Waits until the order service has recorded the broker's confirms, which can be later than the workers' effects.
    func published() async throws {
        try await eventually("the outbox is empty") { try await count("outbox", of: "order-service") == 0 }
    }

    /// Waits until the running services have handled every event. The queue of a service without workers stays full.
    func waitUntilIdle(within timeout: Duration = .seconds(60)) async throws {
        let running: [String] = try state().processes.compactMap { $0.name.wholeMatch(of: /(.+)-worker-[0-9]+/) }
            .map { String($0.1) }
        let stopped: [String] = ["inventory", "notification", "analytics"].filter { !running.contains($0) }
        try await waitUntilIdle(["order-service"] + Set(running), ignoring: stopped, within: timeout)
    }

    /// Places an order for one item, and returns its id.
    @discardableResult
    func order(sku: String = "8") async throws -> String {
        try await place(#"{"email":"ann@example.com","items":[{"sku":"\#(sku)","quantity":1,"price":2}]}"#).accepted()
    }

    /// Runs `orderctl` until it prints a text.
    @discardableResult
    func prints(
        _ text: String,
        _ arguments: String...,
        within timeout: Duration = .seconds(60)
    ) async throws -> FinishedProgram {
        var printed = ""
        return try await eventualValue(within: timeout, "orderctl \(arguments) prints \(text):\n\(printed)") {
            let result = try await ProgramUnderTest.run(
                "orderctl",
                arguments,
                environment: ["UP_DIRECTORY": directory.text]
            )
            printed = result.output + result.error
            return printed.contains(text) ? result : nil
        }
    }

    func scale(_ counts: String) async throws {
        let result = try await orderctl("scale", counts)
        guard result.exit == .code(0) else { throw TestFailure(description: result.error) }
    }

    /// Waits until the journey of an order has entries of a service with this state.
    func journey(of order: String, has service: String, _ state: String, count: Int = 1) async throws {
        try await eventually(within: .seconds(60), "\(service) reports \(state)") {
            let response = try await send(to: "\(self.state().order_service)/orders/\(order)")
            let entries = try JSONValue(response.body).object?["journey"]?.array?.compactMap(\.object) ?? []
            return entries.count { $0["service"]?.string == service && $0["state"]?.string == state } >= count
        }
    }

    /// The emails of the transport `file`.
    func mails() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory.text(of: "mail/new"))
            .map { try String(contentsOfFile: directory.text(of: "mail/new/\($0)"), encoding: .utf8) }
    }

    /// Publishes the event of an order once more to all services.
    func publishAgain(_ order: RecordedOrder) async throws {
        let properties = [
            "message_id": order.eventID, "type": "order.created", "content_type": "application/json",
            "correlation_id": order.facts.id,
        ]
        try await host.publish(String(decoding: order.facts.json(), as: UTF8.self), properties: properties)
    }
}
