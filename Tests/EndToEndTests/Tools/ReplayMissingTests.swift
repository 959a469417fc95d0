import BrokerNode
import Glibc
import TestSupport
import Testing

@Suite("Finding and repairing a loss in a busy system", .serialized, .broker, .tags(.postgreSQL, .rabbitMQ4, .long))
struct ReplayMissingTests {
    /// Places orders that the queue of a service loses, and then starts its worker.
    @discardableResult
    private func lose(
        _ count: Int,
        at service: String,
        _ settings: [String: String] = [:],
        in shop: Terminals
    ) async throws -> ProgramUnderTest {
        let first = try await shop.startReady("\(service)-worker", settings)
        try await shop.waitForOutcome("done", of: shop.order("8"), at: service)
        await first.stop()
        for _ in 0..<count { try await shop.order("8") }
        try await shop.purge(service)
        return try await shop.startReady("\(service)-worker", settings)
    }

    @Test("no printed command cancels the emails that wait for their server")
    func outage() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try await shop.startReady("order-service")
                try await lose(
                    5,
                    at: "notification",
                    server.mailSettings.merging(["BREAKER_LIMIT": "2s", "BREAKER_PAUSE": "1s"]) { $1 },
                    in: shop
                )
                try server.control(#"{"mode":"greet421"}"#)
                for _ in 1...30 { try await shop.order("8") }
                let remedy = try #require(try await shop.finding("notification: 5 events are missing").remedy)
                #expect(!remedy.contains("cancel"))
                #expect(try await shop.paste(remedy).error.contains("an external call can repeat"))
                try server.control("{}")
                try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory"], within: .seconds(120))
                #expect(try server.mails().count == 36)
            }
        }
    }

    @Test("new events that are running or prefetched do not hide a lost one")
    func steadyFlow() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try await shop.startReady("order-service")
                try await lose(
                    1,
                    at: "notification",
                    server.mailSettings.merging(["WORKER_PREFETCH": "256", "WORKER_CONCURRENCY": "2"]) { $1 },
                    in: shop
                )
                try server.control(#"{"delay":1}"#)
                async let _ = eventually(within: .seconds(150), every: .milliseconds(450), "the check ends") {
                    try await shop.order("8")
                    return false
                }
                let remedy = try #require(try await shop.finding("notification: 1 event is missing").remedy)
                #expect(try await shop.paste(remedy).output == "1 event replayed to notification.")
            }
        }
    }

    @Test("doctor warns of decisions that another consumer has taken, and its command repairs the statuses")
    func lostDecisions() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker").stop()
            for _ in 1...2 { try await shop.order() }
            try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory", "notification"])
            await orders.stop()
            try await shop.startReady("inventory-worker")
            try await eventually("inventory has decided") { try await shop.stock() == 48 }
            try await eventually("it has reported") {
                try await shop.count("unconfirmed_outcomes", of: "inventory") == 0
            }
            try await shop.host.manage(
                "POST",
                "queues/{vhost}/order-service/get",
                #"{"count":99,"ackmode":"ack_requeue_false","encoding":"auto"}"#
            )
            try await shop.startReady("order-service")

            let finding = try await shop.finding("2 orders still have the status accepted")
            #expect(finding.state == "warning")
            try await shop.paste(#require(finding.remedy))
            try await eventually("both are reserved") {
                try await shop.count("orders WHERE status = 'reserved'", of: "order-service") == 2
            }
            #expect(try await shop.stock() == 48)
        }
    }

    @Test("a replay of missing orders to fulfillment gives each open one its deadline")
    func fulfillment() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service", ["EVENT_TYPES": "order.reserved,payment.completed"])
            let settings = ["ORDER_SERVICE_URL": try await orders.address(), "SHIPPING_MANUAL": "false"]
            try await lose(1, at: "fulfillment", settings, in: shop)
            try await shop.startReady("inventory-worker")
            let canceled = try await shop.order("8")
            try await shop.paste("orderctl cancel \(canceled)")
            try await eventually("the others are reserved") {
                try await shop.count("orders WHERE status = 'reserved'", of: "order-service") == 2
            }
            let replay = try await shop.paste("orderctl events replay --to fulfillment --missing").output
            #expect(!replay.contains("deadline"), "\(replay)")
            let open = try await shop.rows("SELECT id AS x FROM orders WHERE id <> '\(canceled)'", of: "order-service")
            try await eventually("the open orders have a deadline") {
                try await shop.rows("SELECT key AS x FROM event_timers", of: "fulfillment").sorted() == open.sorted()
            }
        }
    }

    @Test("with a worker on another machine, the printed command repairs the loss, and says that a job can repeat")
    func unknownWorker() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            let known = try await lose(2, at: "notification", in: shop)
            try await shop.startReady("notification-worker")
            let finding = try await shop.finding("notification: 2 events are missing")
            #expect(finding.detail.contains("let a backlog drain"))
            let remedy = try #require(finding.remedy)
            let replay = try await ProgramUnderTest.runOrderctl(
                remedy.prefix { $0 != "#" }.split(separator: " ").dropFirst().map(String.init),
                environment: shop.addresses(of: ["ORDER_SERVICE_URL": orders, "NOTIFICATION_URL": known])
            )
            try #require(replay.exit == .code(0) && replay.error.contains(/no known address.*can repeat/), "\(replay)")
            try await eventually("all are sent") { try await shop.count("event_receipts", of: "notification") == 3 }
        }
    }

    @Test("--missing stops without a fact that it needs, waits for the rate limit, and resumes only with the same flag")
    func interrupted() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            try await lose(8, at: "inventory", in: shop)
            let frozen = try await shop.startReady("inventory-worker")
            frozen.process.send(SIGSTOP)
            let stopped = try await shop.orderctl("events", "replay", "--to", "inventory", "--missing", "--rate", "4")
            #expect(stopped.exit == .code(69) && stopped.error.contains("running jobs"), "\(stopped)")
            #expect(try await shop.count("replays", of: "order-service") == 0)
            frozen.process.send(SIGCONT)

            let slow = try await shop.launch(
                "orderctl",
                arguments: ["events", "replay", "--to", "inventory", "--missing", "--rate", "1"]
            )
            try await eventually("it has stored its position") {
                try await shop.count("replays", of: "order-service") == 1
            }
            await slow.stop()
            #expect(try await shop.orderctl("events", "replay", "--to", "inventory").exit == .code(1))
            #expect(
                try await shop.orderctl("events", "replay", "--to", "inventory", "--missing", "--again").exit
                    == .code(64)
            )
            await orders.stop()
            try await shop.startReady("order-service", ["HTTP_RATE": "3"])
            let resumed = try await shop.paste("orderctl events replay --to inventory --missing --rate 7")
            #expect(resumed.output == "8 events replayed to inventory.\nLeft alone: 1 finished.")
        }
    }

    @Test("--missing leaves alone the jobs that move between their queue and a retry queue")
    func movingRetries() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady(
                "JobWorker",
                ["RETRY_DELAYS": Array(repeating: "1s", count: 20).joined(separator: ",")]
            )
            for _ in 1...40 { try await shop.waitForOutcome("retrying", of: shop.order("retry"), at: "jobs") }
            for _ in 1...4 {
                #expect(try await shop.paste("orderctl events replay --to jobs --missing").output.hasPrefix("0 events"))
            }
        }
    }

    @Test(
        "--missing leaves alone types without receipts, and former dead letters unless it has found the system's directory"
    )
    func leftAlone() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            let inventory = try await shop.startReady("inventory-worker")
            try await shop.startReady("JobWorker", ["JOBS_HANDLER": "unrecorded"])
            try await shop.waitForOutcome("dead-lettered", of: shop.order("99"), at: "inventory")
            try await shop.purge("inventory.dead")
            #expect(
                try await shop.paste("orderctl events replay --to jobs --missing").output
                    .hasSuffix("1 of a type without receipts.")
            )

            let addresses = try await shop.addresses(of: ["ORDER_SERVICE_URL": orders, "INVENTORY_URL": inventory])
            let remote = try await ProgramUnderTest.runOrderctl(
                ["events", "replay", "--to", "inventory", "--missing"],
                environment: addresses
            )
            let event = try await shop.rows("SELECT id AS x FROM events", of: "order-service")[0]
            #expect(
                remote.exit == .code(0) && remote.output.hasPrefix("0 events") && remote.error.contains(event),
                "\(remote)"
            )
            #expect(try await shop.paste("orderctl events replay --to inventory --missing").output.hasPrefix("1 event"))
        }
    }
}
