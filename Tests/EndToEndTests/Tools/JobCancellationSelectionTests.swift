import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite("What orderctl jobs cancel selects and says", .serialized, .broker, .tags(.postgreSQL))
struct JobCancellationSelectionTests {
    private func place(_ reference: String, in system: OrderSystem) async throws -> String {
        try await system.place(#"{"reference":"\#(reference)","items":[{"sku":"8","quantity":1,"price":2}]}"#)
            .accepted()
    }

    @Test("a subject can be the reference of one order, and a success without a worker reads like one")
    func reference() async throws {
        try await OrderSystem.run { system in
            func cancel(_ subject: String, _ flag: String = "--yes") async throws -> FinishedProgram {
                try await system.orderctl(
                    "jobs",
                    "cancel",
                    "notification",
                    "--type",
                    "order.created",
                    "--subject",
                    subject,
                    flag
                )
            }
            try await system.scale("notification=0")
            var orders: [String] = []
            for reference in ["WEB-1", "WEB-2", "WEB-2"] { orders.append(try await place(reference, in: system)) }
            let several = try await cancel("WEB-2")
            #expect(several.exit == .code(1) && several.error.contains(orders[1]) && several.error.contains(orders[2]))
            let none = try await cancel("WEB-3")
            #expect(none.exit == .code(0) && none.output.hasPrefix("No job matches"))
            #expect(try await cancel("WEB-3", "--json").exit == .code(64))
            #expect(try await cancel(orders[0], "--dry-run").output.contains("Some subjects: WEB-1"))
            let one = try await cancel("WEB-1").output
            #expect(one.hasPrefix("Canceled 1 job"))
            #expect(!one.contains("could") && !one.contains("onExternal"))
            #expect(try await system.count("event_receipts", of: "notification") == 1)
        }
    }

    @Test("a frozen worker beside a healthy one does not hold up a cancellation, and --missing names it as the cause")
    func frozenWorker() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try server.control(#"{"mode":"greet421"}"#)
                try await shop.startReady("order-service")
                var workers: [ProgramUnderTest] = []
                for _ in 1...2 { workers.append(try await shop.startReady("notification-worker", server.mailSettings)) }
                try await shop.order("8")
                // Either can be the first address.
                for worker in workers {
                    worker.process.send(SIGSTOP)
                    defer { worker.process.send(SIGCONT) }
                    let start = ContinuousClock.now
                    try await shop.paste("orderctl jobs cancel notification --type order.created --dry-run")
                    #expect(start.duration(to: .now) < .seconds(35), "a request has waited for its timeout")
                    let replay = try await shop.orderctl("events", "replay", "--to", "notification", "--missing")
                    #expect(replay.exit == .code(69) && replay.error.contains("frozen"), "\(replay)")
                }
            }
        }
    }

    @Test("the first line of a preview says that a type alone selects all waiting timers")
    func timers() async throws {
        try await OrderSystem.run(["--workers", "fulfillment=1"], environment: ["SHIPPING_MANUAL": "true"]) { system in
            for _ in 1...3 { try await system.order() }
            try await eventually("each has a deadline") {
                try await system.count("event_timers", of: "fulfillment") == 3
            }
            let preview = try await system.orderctl("jobs", "cancel", "fulfillment", "--type", "fulfillment.deadline")
            #expect(preview.output.hasPrefix("Would cancel 3 jobs of fulfillment: all 3 waiting timers, due from 20"))
        }
    }

    /// A job whose probe is under way is left alone, so this repeats the command until none is running.
    private func cancelDuringOutage(_ worker: ProgramUnderTest, of service: String, in shop: Terminals) async throws {
        for _ in 1...20 { try await shop.order("8") }
        _ = try await worker.line(containing: "Circuit breaker opened")
        var output = ""
        try await eventually(within: .seconds(15), "all are canceled: \(output)") {
            output += try await shop.paste("orderctl jobs cancel \(service) --type order.created --yes").output
            return output.contains(" 0 running")
        }
        #expect(output.contains("An earlier call may have arrived"))
    }

    @Test("the emails that wait in a worker for their server are canceled")
    func emails() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try server.control(#"{"mode":"greet421"}"#)
                try await shop.startReady("order-service")
                try await cancelDuringOutage(
                    shop.startReady("notification-worker", server.mailSettings),
                    of: "notification",
                    in: shop
                )
                try server.control("{}")
                try await shop.order("8")
                try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory"])
                #expect(try server.mails().count == 1)
            }
        }
    }

    @Test("the webhooks that wait in a worker are canceled, and only --again sends them")
    func webhooks() async throws {
        try await PythonServer.runEndpoint { server in
            try await Terminals.run { shop in
                func accepted() async throws -> Int {
                    try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory", "notification"])
                    return try server.deliveries().count { $0.status < 300 }
                }
                try server.control(#"{"status":503}"#)
                try await shop.startReady("order-service")
                try await cancelDuringOutage(
                    shop.startReady("webhooks-worker", server.endpointSettings),
                    of: "webhooks",
                    in: shop
                )
                try server.control("{}")
                #expect(try await accepted() == 0)
                try await shop.paste("orderctl events replay --to webhooks --again")
                #expect(try await accepted() == 20)
                #expect(try await shop.orderctl("events", "replay", "--help").output.contains(/Canceled\s+jobs/))
            }
        }
    }

    @Test("a canceled job that gives up its wait for a rate limit does not return to a queue")
    func rateLimit() async throws {
        try await BackOffice.run { office in
            try await office.result(of: office.post("", type: "audit.requested"), is: "done")
            let waiting = try await office.post("", type: "audit.requested")
            try await office.system.prints("waits for a rate limit", "jobs", "list", "jobs")
            try await office.perform("cancel", waiting)
            try await office.system.scale("jobs=0")
            #expect(try await office.system.messages(in: "jobs") == 0)
        }
    }
}
