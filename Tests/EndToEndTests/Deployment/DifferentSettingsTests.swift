import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite("Workers of one service with different settings", .serialized, .broker, .tags(.core, .postgreSQL))
struct DifferentSettingsTests {
    private static let webhook = ["WEBHOOK_URL": "http://127.0.0.1:1/sms", "WEBHOOK_SECRET": "secret"]

    @Test("a second worker that would only log the emails is refused, so ten orders give ten emails")
    func forgottenTransport() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try await shop.startReady("order-service")
                let first = try await shop.startReady("notification-worker", server.mailSettings)
                let second = try await shop.launch("notification-worker")
                #expect(try await second.exit(within: .seconds(20)) == .code(78))
                _ = try await second.line(
                    containing: "notification.transport",
                    "PID \(first.process.pid)",
                    "NOTIFICATION_TRANSPORT=log"
                )
                try await shop.startReady("notification-worker", server.mailSettings)
                for _ in 1...10 { try await shop.order() }
                try await eventually("ten emails have arrived") { try server.mails().count == 10 }
                #expect(try await !shop.orderctl("doctor").output.contains("differ in"))
            }
        }
    }

    @Test("only a channel that is logged by default, beside a responding worker with the same database, is refused")
    func permitted() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let first = try await shop.startReady(
                "notification-worker",
                Self.webhook.merging(["NOTIFICATION_TRANSPORT": "sms"]) { $1 }
            )
            let refused = try await shop.launch("notification-worker", ["NOTIFICATION_TRANSPORT": "file"])
            #expect(try await refused.exit(within: .seconds(20)) == .code(78))
            #expect(refused.count("NOTIFICATION_SMS_TRANSPORT=log") == 1)
            for settings in [
                Self.webhook.merging(["NOTIFICATION_TRANSPORT": "webhook"]) { $1 }, ["NOTIFICATION_TRANSPORT": "log"],
                ["ORDER_EVENTS_DEBIAN": "1"], ["ORDER_EVENTS_CONTAINER": "1"],
            ] {
                try await shop.startReady("notification-worker", settings).stop()
            }
            let other = try await shop.launch("notification-worker", ["DATABASE_URL": "sqlite:other.db"])
            #expect(try await other.exit() == .code(78) && other.count("another database") == 1)
            first.process.send(SIGSTOP)
            try await shop.startReady("notification-worker")
        }
    }

    @Test("the sending worker, doctor and the dashboard name each difference, and the broker gets no URL or filter")
    func warnings() async throws {
        try await Terminals.run { shop in
            try await shop.startReady(
                "order-service",
                ["EVENT_TYPES": "order.reserved,payment.completed,payment.refunded"]
            )
            let logging = try await shop.startReady("notification-worker")
            let settings = [
                "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example",
                "SMTP_URL": "smtp://127.0.0.1:1/hidden",
                "NOTIFICATION_CONFIRM": "reserved",
                "WORKER_FILTER": #"currency != "hidden""#,
            ]
            let sending = try await shop.startReady("notification-worker", settings)
            _ = try await sending.line(containing: "only logs", "pid=\(logging.process.pid)", within: .seconds(5))
            for url in ["http://127.0.0.1:1/hidden-a", "http://127.0.0.1:1/hidden-b"] {
                try await shop.start(
                    "webhooks-worker",
                    ["ENDPOINT_URL": url, "ENDPOINT_SECRET": PythonServer.endpointSecret]
                )
                try await shop.start(
                    "fulfillment-worker",
                    ["CARRIER_URL": url, "ORDER_SERVICE_URL": "http://127.0.0.1:1"]
                )
            }
            let page = HTTPRequest("GET", try await shop.startDashboard().url)
            for key in [
                "carrier.url", "endpoint.url", "notification.confirm", "notification.transport", "worker.filter",
            ] {
                let finding = try await shop.finding("differ in \(key),")
                #expect(finding.state == "warning")
                try await eventually("the dashboard names \(key)") {
                    try await shop.http.send(page).text.contains(finding.detail)
                }
            }
            let differences = try await shop.doctor().map(\.detail).filter { $0.contains("differ in") }
            try #require(differences.count == 5)
            #expect(
                differences[1].contains(":\(logging.process.pid)") && differences[1].contains(":\(sending.process.pid)")
            )
            let connections = try await shop.host.manage("GET", "vhosts/{vhost}/connections")
            #expect(connections.contains("setting.endpoint.url") && !connections.contains("hidden"))
        }
    }
}
