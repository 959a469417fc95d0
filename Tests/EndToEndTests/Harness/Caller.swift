import FoundationEssentials
import OrderEvents
import TestSupport

/// A real worker whose events each need one call to a real server.
struct Caller {
    enum Kind: String, CaseIterable {
        case email = "notification"
        case webhooks
        case carrier = "fulfillment"
        case billing
    }

    enum Behavior {
        case working
        /// Fails with `500` or `451`, for the ids that contain the text.
        case failing(only: String = "")
        /// Refuses the content with `400` or a bare `550`.
        case refusing
        /// Takes two calls at a time, for a second each. The worker recognizes the limit by several refusals in a row, so
        /// an accepted call must last much longer than a refusal with its commit, even on a slow disk.
        case limited
    }

    let kind: Kind
    let system: LooseSystem
    let server: PythonServer

    /// The status of a server that is `failing`, and of one that is `refusing`.
    var status: (failing: String, refusing: String) { kind == .email ? ("451", "550") : ("500", "400") }

    /// Runs the body for each kind, all at the same time.
    static func runAll(_ body: @escaping @Sendable (Caller) async throws -> Void) async throws {
        let system = try await LooseSystem()
        try await system.host.declareSharedExchanges()
        try await withThrowingDiscardingTaskGroup { group in
            for kind in Kind.allCases {
                group.addTask {
                    let run: (PythonServer) async throws -> Void = { server in
                        do {
                            try await body(Caller(kind: kind, system: system, server: server))
                        } catch {
                            throw TestFailure(description: "\(kind): \(error)")
                        }
                    }
                    try await kind == .email
                        ? PythonServer.run("smtp_server", [], run) : PythonServer.runEndpoint(port: 0, run)
                }
            }
        }
    }

    /// Ids that are valid for an order, with a mark of four hexadecimal digits.
    static func ids(_ numbers: Range<Int>, _ mark: String = "900d") -> [String] {
        numbers.map { "0190a8c0-\(mark)-7000-8000-\(100_000_000_000 + $0)" }
    }

    func set(_ behavior: Behavior) throws {
        switch behavior {
        case .working: try server.control("{}")
        case .failing(let only): try server.control(#"{"status": 500, "RCPT": "451 Local error", "only": "\#(only)"}"#)
        case .refusing: try server.control(#"{"status": 400, "RCPT": "550 Relay not permitted"}"#)
        case .limited: try server.control(#"{"concurrent": 2, "delay": 1}"#)
        }
    }

    /// Runs workers while the body runs.
    func workers(
        _ count: Int = 1,
        delays: String,
        _ body: ([ProgramUnderTest]) async throws -> Void
    ) async throws {
        guard count > 0 else { return try await body([]) }
        let address = "127.0.0.1:\(server.port)"
        let settings: [String: String] =
            switch kind {
            case .email:
                [
                    "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example",
                    "SMTP_URL": "smtp://\(address)", "SMTP_TLS": "none",
                ]
            case .webhooks: server.endpointSettings
            case .carrier:
                [
                    "CARRIER_URL": "http://\(address)/api", "CARRIER_RATE": "100",
                    "ORDER_SERVICE_URL": "http://\(address)",
                ]
            case .billing: ["EXAMPLE": "billing", "ACCOUNTING_URL": "http://\(address)/api"]
            }
        let common = ["RETRY_DELAYS": delays]
        let program = "\(kind.rawValue)-worker"
        let environment = system.environment(of: program, settings.merging(common) { $1 })
        try await ProgramUnderTest.with(kind == .billing ? "Examples" : program, environment: environment) { worker in
            _ = try await worker.line(containing: "established", "\(program) consume")
            try await workers(count - 1, delays: delays) { try await body([worker] + $0) }
        }
    }

    /// Publishes to this service only.
    func publish(_ ids: [String]) async throws {
        for id in ids {
            var order = NotificationRig.order(0, email: "\(id)@x.example")
            order.id = id
            try await system.host.publish(
                kind == .carrier ? #"{"orderID":"\#(id)"}"# : String(decoding: order.json(), as: UTF8.self),
                to: "\(kind.rawValue).failures",
                key: "retry",
                properties: ["message_id": id, "type": kind == .carrier ? "fulfillment.booking" : "order.created"]
            )
        }
    }

    /// The ids in the calls that the server has accepted, sorted.
    func accepted() throws -> [String] {
        guard kind == .email else { return try server.deliveries().filter { $0.status == 200 }.map(\.id).sorted() }
        return try server.events("mail").flatMap { $0.recipients ?? [] }.map { String($0.prefix(36)) }.sorted()
    }

    func refusals() throws -> Int {
        try kind == .email ? server.events("declined").count : server.deliveries().count { $0.status != 200 }
    }

    func deadLetters() async throws -> [DeadLetter] {
        let arguments = ["dead-letters", "list", kind.rawValue, "--json"]
        let finished = try await ProgramUnderTest.runOrderctl(arguments, environment: system.host.environment)
        return try decode([DeadLetter].self, finished.output)
    }

    /// Waits until the server has accepted these events, each once, and these others are the only dead letters.
    func expect(accepted ids: [String], dead: [String] = []) async throws {
        try await eventually(within: .seconds(90), "all are accepted") { try accepted().count >= ids.count }
        let found = try await (accepted: accepted(), dead: deadLetters().compactMap(\.id).sorted())
        guard found == (ids.sorted(), dead.sorted()) else { throw TestFailure(description: "\(found)") }
    }
}
