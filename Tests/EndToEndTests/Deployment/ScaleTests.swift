import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import ServiceKit
import TestSupport
import Testing

@Suite("More workers for a running system", .serialized, .brokerInstalled)
struct ScaleTests {
    private static let environment: [String: String] = ["HTTP_PORT": "0", "DASHBOARD_PORT": "0"]

    @Test("orderctl expects the retry queues of the running system", .broker)
    func retryDelays() async throws {
        let environment = Self.environment.merging(["RETRY_DELAYS": "3s,7s"]) { $1 }
        try await OrderSystem.run([], environment: environment) { system in
            let check = try await system.orderctl("topology", "check")
            #expect(check.exit == .code(0), "\(check.output)")
        }
    }

    @Test("orderctl scale adds and drains workers under load, and every order takes effect once", .broker)
    func scale() async throws {
        try await OrderSystem.run(["--notification-workers", "0"], environment: Self.environment) { system in
            #expect(try await system.orderctl("stock", "3", "--set", "1000").exit == .code(0))
            let first = try system.pid(of: "inventory-worker-1")
            let more = try await system.orderctl("scale", "inventory=3", "notification=1", "--json")
            #expect(more.output.contains(#"{"service":"inventory","started_by_hand":0,"workers":3}"#), "\(more.error)")
            let doctor = try await system.orderctl("doctor")
            #expect(doctor.output.contains("analytics 1, inventory 3, notification 1"), "\(doctor.output)")
            try await system.killAndAwaitRestart("inventory-worker-3")

            let surplus = try ["inventory-worker-2", "inventory-worker-3"].map(system.pid)
            async let load = system.orderctl(
                "submit",
                "--user=1",
                "--product=3",
                "--quantity=1",
                "--price=2",
                "--count=600"
            )
            try await eventually("some orders are done") { try await system.stock(of: 3) < 1_000 }
            #expect(try await system.orderctl("scale", "inventory=1", "notification=0").exit == .code(0))
            #expect(!surplus.contains(where: isRunning))
            #expect(try system.state().processes.filter { $0.admin != nil }.count == 2)
            #expect(try system.pid(of: "inventory-worker-1") == first)
            _ = try await system.up.line(containing: "inventory-worker-2 has stopped.")
            #expect(system.up.lines.contains { $0.hasPrefix("inventory-worker-2 |") && $0.hasSuffix("Stopped") })
            #expect(try await load.exit == .code(0))
            try await eventually(within: .seconds(60), "all orders are done") { try await system.stock(of: 3) == 400 }

            #expect(try await system.orderctl("scale", "inventory=0").exit == .code(0))
            #expect(try await system.orderctl("stock").error.contains("orderctl scale inventory=1"))
            #expect(try await system.orderctl("scale", "inventory=1", "loyalty=1").exit == .code(0))
            #expect(try await system.stock(of: 3) == 400)

            let unknown = try await system.orderctl("scale", "inventory=2", "nowhere=1")
            #expect(unknown.exit == .code(64) && unknown.error.contains("unknown service nowhere"))
            #expect(try await system.orderctl("scale").output.contains(/inventory +1 +0/))

            // A frozen worker cannot drain.
            let frozen = try system.pid(of: "loyalty-worker-1")
            kill(frozen, SIGSTOP)
            let late = try await system.orderctl("scale", "loyalty=0", "--timeout", "1")
            let again = try await system.orderctl("scale", "loyalty=1", "--timeout", "1")
            #expect(again.exit == .code(69) && again.error.contains("loyalty-worker-1 is not ready"))
            _ = try await system.orderctl("scale", "loyalty=0", "--timeout", "1")
            kill(frozen, SIGCONT)
            #expect(late.exit == .code(69) && late.error.contains("loyalty-worker-1 has not ended"))
            _ = try await system.up.line(containing: "loyalty-worker-1 has stopped.")
        }
    }

    @Test("a worker without a broker uses the logins and the database of the running system, and orderctl finds it")
    func startedByHand() async throws {
        try await OrderSystem.run(["--inventory-workers", "0"], environment: Self.environment) { system in
            let environment = ["UP_DIRECTORY": system.directory.text, "LOG_FORMAT": "pretty"]
            // Keys of its own do not replace the operator's key.
            let keys = ["--http-keys", APIKeys.entry(name: "shop", scopes: "orders:read", key: "secret")]
            try await ProgramUnderTest.with("inventory-worker", keys, environment: environment) { worker in
                #expect(try await worker.line(containing: "using the running").contains("login=inventory"))
                try await eventually("orderctl changes the stock through this worker") {
                    try await system.orderctl("stock", "1", "--set", "10").exit == .code(0)
                }
                #expect(try await system.place(#"{"user_id":1,"product_id":1,"quantity":2,"price":5}"#).status == 201)
                _ = try await worker.line(containing: "Remaining stock: 8")
                #expect(try await system.orderctl("scale", "inventory=1").output.contains(/inventory +1 +1/))
                let doctor = try await system.orderctl("doctor")
                #expect(doctor.exit == .code(0) && doctor.output.contains("inventory 2"), "\(doctor.output)")
                #expect(doctor.output.contains(/workers +4 ready/))
                let logins = try #require(try BrokerLogins.read(system.directory.appending("logins.json")))
                for secret in logins.users.compactMap(logins.password) + [logins.operatorKey] {
                    #expect(!(worker.lines + worker.errorLines).contains { $0.contains(secret) })
                }
                await worker.process.kill()
            }
            #expect(try await system.stock(of: 1) == 8)
            #expect(try await system.orderctl("scale").output.contains(/inventory +1 +0/))

            // `up` knows the first of these services, but not the second.
            for (program, login) in [("loyalty-worker", "loyalty"), ("Examples", "operator")] {
                let environment = environment.merging(["EXAMPLE": "retry"]) { $1 }
                try await ProgramUnderTest.with(program, environment: environment) { worker in
                    let line = try await worker.line(containing: "using the running")
                    #expect(line.contains("login=\(login)"))
                    #expect(line.contains(TestDatabase.isPostgreSQL ? "postgres" : "sqlite:\(system.directory.text)/"))
                    _ = try await worker.line(containing: "Broker connection established")
                }
            }

            try await system.host.forgetDatabases()
            let own = "sqlite:\(system.directory.text(of: "own.db"))"
            try await ProgramUnderTest.with("loyalty-worker", ["--database-url", own], environment: environment) {
                worker in
                let line = try await worker.line(containing: "using the running")
                #expect(line.contains("own.db"))
            }
            let explicit = ["--database-url", own, "--rabbitmq-url", try system.state().rabbitmq]
            try await ProgramUnderTest.with("loyalty-worker", explicit, environment: environment) { worker in
                _ = try await worker.line(containing: "Broker connection established")
                #expect(!worker.transcript.contains("using the running"))
            }
        }
    }

    @Test("an audit and an erasure include a service that up does not know", .broker)
    func unknownService() async throws {
        try await OrderSystem.run([], environment: Self.environment) { system in
            let environment = ["UP_DIRECTORY": system.directory.text, "EXAMPLE": "routes"]
            try await ProgramUnderTest.with("Examples", environment: environment) { worker in
                _ = try await worker.line(containing: "established", "spending-worker consume")
                try await system.place(#"{"customer_id":"a@b.example","items":[{"sku":"1","quantity":1,"price":5}]}"#)
                    .accepted()
                let route = "/spending/a@b.example"
                try await eventually("the order is added") { try await system.get(route, of: worker).status == 200 }
                let audit = try await system.orderctl("audit")
                #expect(audit.exit == .code(0) && audit.output.contains(/\nspending\s+1\s/), "\(audit.output)")
                #expect(try await system.orderctl("erase", "--email", "a@b.example").exit == .code(0))
                #expect(try await system.get(route, of: worker).status == 404)
            }
        }
    }

    @Test("an erasure names a service on another machine, and reaches it with other.services", .broker)
    func remoteService() async throws {
        try await OrderSystem.run([], environment: Self.environment) { system in
            let environment = [
                "RABBITMQ_URL": try system.host.url, "ADMIN_PORT": "0", "EXAMPLE": "routes",
                "DATABASE_URL": "sqlite:\(system.directory.text(of: "remote.db"))",
                "HTTP_KEYS": "open,\(try system.logins().operatorKeyEntry)",
            ]
            try await ProgramUnderTest.with("Examples", environment: environment) { worker in
                _ = try await worker.line(containing: "established", "spending-worker consume")
                try await system.place(#"{"customer_id":"a@b.example","items":[{"sku":"1","quantity":1,"price":5}]}"#)
                    .accepted()
                let route = "/spending/a@b.example"
                try await eventually("the order is added") { try await system.get(route, of: worker).status == 200 }
                let partial = try await system.orderctl("erase", "--email", "a@b.example")
                #expect(partial.output.contains("The database of spending, because no worker of it is known."))

                let settings = [
                    "UP_DIRECTORY": system.directory.text, "OTHER_SERVICES": "billing, spending",
                    "SPENDING_URL": try await worker.address(),
                ]
                let audit = try await ProgramUnderTest.run("orderctl", ["audit"], environment: settings)
                #expect(audit.exit == .code(0) && audit.output.contains(/\nspending\s+1\s/), "\(audit.output)")
                let erase = ["erase", "--email", "a@b.example"]
                let whole = try await ProgramUnderTest.run("orderctl", erase, environment: settings)
                #expect(whole.exit == .code(0) && !whole.output.contains("spending"), "\(whole.output)")
                #expect(try await system.get(route, of: worker).status == 404)

                await worker.stop(within: .seconds(30))
                let stopped = try await ProgramUnderTest.run("orderctl", ["audit"], environment: settings)
                #expect(stopped.exit == .code(69) && stopped.output.contains("Left out: spending"), "\(stopped.exit)")
            }
        }
    }

    @Test("a worker that is started by hand sends its messages like the workers of the system", .broker)
    func sameSettings() async throws {
        let environment = Self.environment.merging(["NOTIFICATION_TRANSPORT": "file", "OTHER_TOKEN": "topsecret"]) {
            $1
        }
        try await OrderSystem.run(["--notification-workers", "0"], environment: environment) { system in
            try await ProgramUnderTest.with("notification-worker", environment: ["UP_DIRECTORY": system.directory.text])
            { _ in
                #expect(try await system.place(#"{"user_id":1,"product_id":1,"quantity":2,"price":5}"#).status == 201)
                try await eventually("the email is in the maildir of the system") {
                    (try? FileManager.default.contentsOfDirectory(atPath: system.directory.text(of: "mail/new")))?.count
                        == 1
                }
            }
            #expect(
                try !String(contentsOfFile: system.directory.text(of: "up.json"), encoding: .utf8).contains("topsecret")
            )
        }
    }

    @Test(
        "orderctl scale explains what is wrong",
        arguments: [
            (["inventory=many"], 64, "a number from 0 to 64"), (["inventory=65"], 64, "a number from 0 to 64"),
            (["inventory"], 64, "such as inventory=3"), (["inventory=1", "inventory=2"], 64, "more than once"),
            (["inventory=2"], 69, "No system is running in .run"),
        ]
    )
    func errors(arguments: [String], code: Int32, message: String) async throws {
        let finished = try await ProgramUnderTest.runOrderctl(["scale"] + arguments)
        #expect(finished.exit == .code(code))
        #expect(finished.error.contains(message), "\(finished.error)")
    }

    @Test("in a container, orderctl scale shows the command of Docker Compose")
    func container() async throws {
        let container = ["ORDER_EVENTS_CONTAINER": "1"]
        let finished = try await ProgramUnderTest.runOrderctl(["scale", "analytics=2"], environment: container)
        #expect(finished.exit == .code(69))
        #expect(finished.error.contains("docker compose up --detach --scale analytics-worker=2"))
    }
}
