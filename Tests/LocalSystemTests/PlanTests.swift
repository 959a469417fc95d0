import BrokerNode
import FoundationEssentials
import RabbitMQ
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@testable import LocalSystem
@testable import Operations
@testable import OrderCtl

@Suite("The plan of orderctl up")
struct PlanTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func create(_ names: String..., isExecutable: Bool = true) {
        let mode = [FileAttributeKey.posixPermissions: isExecutable ? 0o700 : 0o600]
        for name in names {
            #expect(
                FileManager.default.createFile(
                    atPath: directory.text(of: name),
                    contents: nil,
                    attributes: mode
                )
            )
        }
    }

    /// A plan with four programs that are empty files.
    private func plan(_ environment: [String: String] = [:]) throws -> UpPlan {
        create("order-service", "inventory-worker", "notification-worker", "orderctl")
        return try UpPlan(
            in: directory.path.appending("run"),
            workers: ["inventory": 1, "notification": 1],
            programs: ProgramFolder(path: directory.path),
            environment: environment,
            current: PackageLayout.root
        )
    }

    private func environment(of name: String, in plan: UpPlan) throws -> [String: String] {
        try #require(plan.programs.first { $0.name == name }).environment
    }

    @Test("one worker per service that has settings, unless a count is given")
    func workerNames() throws {
        func names(_ counts: [String: Int]) throws -> [String] {
            let built = ["analytics", "inventory", "loyalty", "notification"]
            return
                try UpPlan.workers(
                    counts,
                    configured: ["analytics", "inventory", "notification"],
                    built: built
                )
                .map(\.name)
        }
        let three = ["inventory-worker-1", "inventory-worker-2", "inventory-worker-3"]
        #expect(try names([:]) == ["analytics-worker-1", "inventory-worker-1", "notification-worker-1"])
        #expect(try names(["inventory": 3, "analytics": 0]) == three + ["notification-worker-1"])
        #expect(try names(["loyalty": 2]).contains("loyalty-worker-2"))
        let error = #expect(throws: CommandError.self) { try names(["shipping": 2]) }
        #expect(error?.code == 64)
    }

    @Test(
        "counts are written service=N",
        arguments: ["inventory", "inventory=", "=2", "a=-1", "a=65", "a=1=2", "a=b"]
    )
    func badCounts(text: String) {
        #expect(WorkerCount(argument: text) == nil)
        #expect(WorkerCount(argument: "loyalty=2")?.count == 2)
    }

    @Test("a worker without settings is known but not started; settings without a worker are ignored")
    func services() {
        create("b-worker", "a-worker", "worker", "-worker")
        create("b-worker.yaml", "c-worker.yaml", isExecutable: false)
        let folder = ProgramFolder(path: directory.path)
        #expect(folder.builtServices() == ["a", "b"])
        #expect(folder.services(configuredIn: directory.path) == ["b"])
        let built = ProgramFolder(path: PackageLayout.programs)
        #expect(built.builtServices().contains("loyalty"))
        #expect(
            built.services(configuredIn: PackageLayout.configuration) == [
                "analytics", "inventory", "notification",
            ]
        )
    }

    @Test("built-in settings start a worker, unless the user has deleted them from a full copy")
    func builtInSettings() throws {
        create("inventory-worker", "loyalty-worker")
        let folder = ProgramFolder(path: directory.path)
        #expect(folder.services(configuredIn: directory.path) == ["inventory"])
        create("rabbitmq", "dashboard")
        #expect(folder.services(configuredIn: directory.path).isEmpty)
    }

    @Test("webhooks-worker runs and has a queue only if it has an endpoint")
    func webhooks() throws {
        create("webhooks-worker")
        func runs(_ environment: [String: String]) throws -> Bool {
            let plan = try plan(environment.merging(["CONFIG_DIRECTORY": directory.text]) { $1 })
            let runs = plan.programs.contains { $0.name == "webhooks-worker-1" }
            #expect(plan.topology.queues.contains { $0.name == "webhooks" } == runs)
            return runs
        }
        #expect(try !runs([:]) && !runs(["ENDPOINT_URL": "none"]))
        #expect(try runs(["ENDPOINT_URL": "http://127.0.0.1:1/"]) && runs(["ENDPOINT_URL_FILE": "missing"]))
        let file = URL(filePath: directory.text(of: "webhooks-worker.yaml"))
        try Data("log.level: debug".utf8).write(to: file)
        #expect(try !runs([:]))
        try Data("endpoint: {url: 'http://127.0.0.1:1/'}".utf8).write(to: file)
        #expect(try runs([:]))
    }

    @Test("a worker that calls the order service gets its address and a key for orders, unless its file has others")
    func clients() throws {
        create("client-worker", "own-worker", "other-worker")
        try Data("order.service.url: http://127.0.0.1:1".utf8)
            .write(to: URL(filePath: directory.text(of: "own-worker.yaml")))
        var plan = try plan([
            "CONFIG_DIRECTORY": directory.text, "HTTP_KEYS": APIKeys.entry(name: "shop", scopes: "admin", key: "k"),
            "CARRIER_URL_FILE": "carrier", "UNRELATED": "secret", "ADMIN_PORT": "9",
        ])
        let read: Set = ["ORDER_SERVICE_URL", "ORDER_SERVICE_KEY", "CARRIER_URL", "ADMIN_PORT"]
        plan.connectClients(reading: ["client": read, "own": read, "other": []])

        let shared = try #require(plan.sharedEnvironments["client"])
        #expect(shared["ORDER_SERVICE_URL"] == plan.location.orderService && shared["CARRIER_URL_FILE"] == "carrier")
        #expect(shared["UNRELATED"] == nil && shared["ADMIN_PORT"] == nil)
        let key = try #require(shared["ORDER_SERVICE_KEY"])
        #expect(try plan.worker(of: "client", named: "client-worker-1").environment["ORDER_SERVICE_KEY"] == key)
        let keys = try APIKeys(try #require(environment(of: "order-service", in: plan)["HTTP_KEYS"]))
        #expect(keys.admission == nil && keys.key(key)?.scopes == [.writeOrders] && keys.key("k") != nil)
        for service in ["own", "other", "inventory"] {
            let variables = try plan.worker(of: service, named: "a").environment
            #expect(variables["ORDER_SERVICE_URL"] == nil && variables["ORDER_SERVICE_KEY"] == nil)
        }
    }

    @Test("the usual ports are used, or a note names another port")
    func ports() throws {
        let plan = try plan()
        func port(_ usual: Int, _ user: String) -> String {
            let words = "Port \(usual) is taken; \(user) uses "
            let note = plan.notes.first { $0.hasPrefix(words) }
            return note.map { String($0.dropFirst(words.count).dropLast()) } ?? "\(usual)"
        }
        #expect(plan.rabbitmq.hasSuffix("@127.0.0.1:\(port(5_672, "RabbitMQ"))"))
        #expect(plan.location.management.hasSuffix(":\(port(15_672, "the management UI"))"))
        let orderService = port(8_001, "the order service")
        #expect(plan.location.orderService.hasSuffix(":\(orderService)"))
        #expect(try environment(of: "order-service", in: plan)["HTTP_PORT"] == orderService)
        #expect(Set(plan.programs.map(\.port)).count == 4)
    }

    @Test("each service has its own database, unless all share a PostgreSQL server")
    func databases() throws {
        let own = try plan(["PATH": "/bin", "DATABASE_URL": "sqlite:elsewhere.db"])
        let run = directory.text(of: "run")
        #expect(
            try environment(of: "inventory-worker-1", in: own)["DATABASE_URL"] == "sqlite:\(run)/inventory.db"
        )
        #expect(
            try environment(of: "order-service", in: own)["DATABASE_URL"] == "sqlite:\(run)/order-service.db"
        )
        #expect(try environment(of: "order-service", in: own)["PATH"] == "/bin")
        let shared = try plan(["DATABASE_URL": "postgres://somewhere/orders"])
        #expect(
            try environment(of: "inventory-worker-1", in: shared)["DATABASE_URL"]
                == "postgres://somewhere/orders"
        )
    }

    @Test("a note names each setting in a file that up replaces, without its value")
    func replacedSettings() throws {
        let files = [
            "order-service": """
            database.url: postgres://shop:secret@db/shop
            http: {port: 9, rate: 5, keys: open}
            log: {format: json, level: debug}
            rabbitmq.url: amqp://shop:secret@broker
            """,
            "notification-worker": "admin.port: 9\nnotification.directory: mails\nlog.format: pretty",
            "orderctl": "dashboard: {database: 'sqlite:own.db', port: 0}",
        ]
        for (name, text) in files { try Data(text.utf8).write(to: URL(filePath: directory.text(of: "\(name).yaml"))) }
        func notes(_ environment: [String: String]) throws -> [String] {
            try plan(environment.merging(["CONFIG_DIRECTORY": directory.text]) { $1 }).notes
                .filter { $0.contains("is ignored") }
        }
        let all = try notes([:])
        #expect(
            all.map { $0.prefix { $0 != " " } }.sorted() == [
                "admin.port", "dashboard.database", "database.url", "http.port", "log.format",
                "notification.directory", "rabbitmq.url",
            ]
        )
        let database = all.first { $0.hasPrefix("database.url") } ?? ""
        #expect(database.contains("line 1 of \(directory.text(of: "order-service.yaml"))"))
        #expect(database.contains("DATABASE_URL") && !all.joined().contains("secret"))
        // A variable that the user has set always has priority over the file.
        #expect(try notes(["DATABASE_URL": "postgres://db/shop", "HTTP_PORT": "0"]).count == all.count - 2)
    }

    @Test("the user's settings for logs, emails and admin addresses are kept if they suit all programs")
    func inherited() throws {
        let usual = try environment(of: "notification-worker-1", in: plan())
        #expect(usual["LOG_FORMAT"] == "pretty")
        #expect(usual["NOTIFICATION_DIRECTORY"] == directory.text(of: "run/mail"))
        let chosen = try plan([
            "LOG_FORMAT": "json", "NOTIFICATION_DIRECTORY": "/mails", "ADMIN_PORT": "9000",
            "ADMIN_HOST": "10.0.0.1",
        ])
        let notification = try environment(of: "notification-worker-1", in: chosen)
        #expect(notification["LOG_FORMAT"] == "json")
        #expect(notification["NOTIFICATION_DIRECTORY"] == "/mails")
        #expect(notification["ADMIN_PORT"] != "9000", "several workers cannot use one port")
        #expect(notification["ADMIN_HOST"] == nil, "up uses 127.0.0.1")
        let everywhere = try plan(["ADMIN_HOST": "0.0.0.0"])
        #expect(try environment(of: "notification-worker-1", in: everywhere)["ADMIN_HOST"] == "0.0.0.0")
    }

    @Test("each program has its own login for a private broker; all programs use the login of RABBITMQ_URL")
    func brokerLogins() throws {
        let own = try plan()
        let url = try #require(try environment(of: "inventory-worker-1", in: own)["RABBITMQ_URL"])
        let endpoint = try Endpoint(url: url)
        #expect(
            endpoint.user == "inventory" && endpoint.password == own.node?.logins.password(of: "inventory")
        )
        #expect(try Endpoint(url: own.rabbitmq).user == "operator")
        #expect(own.location.broker.endpoints.first?.user == "operator")
        let given = try plan(["RABBITMQ_URL": "amqp://x:y@z", "MANAGEMENT_URL": "http://a:b@z:1/"])
        #expect(given.node == nil && given.rabbitmq == "amqp://x:y@z")
        #expect(given.location.management == "http://z:1")
        #expect(try environment(of: "inventory-worker-1", in: given)["RABBITMQ_URL"] == "amqp://x:y@z")
        let error = #expect(throws: SettingsError.self) {
            try plan(["RABBITMQ_URL": "amqp://x:topsecret@[/"])
        }
        #expect(error?.explanation.contains("topsecret") == false)
    }

    @Test("every program accepts the operator's key, in addition to the keys of the user")
    func apiKeys() throws {
        func keys(_ environment: [String: String], of name: String = "order-service") throws -> String? {
            try self.environment(of: name, in: plan(environment))["HTTP_KEYS"]
        }
        let first = try plan()
        let key = try #require(first.location.key)
        let entry = "operator/admin/\(Hex.text(Digest.sha256(Array(key.utf8))))"
        #expect(try keys([:]) == "local,\(entry)")
        #expect(try keys(["HTTP_KEYS": "open"]) == "open,\(entry)")
        #expect(try keys([:], of: "inventory-worker-1") == "local,\(entry)")
        #expect(try keys(["HTTP_KEYS": "shop/admin/12"]) == "shop/admin/12,\(entry)")
        #expect(try keys(["HTTP_KEYS": "operator/admin/12"]) == "operator/admin/12,up-\(entry)")
        // With `local`, the order service refuses to start on this address.
        #expect(try keys(["HTTP_HOST": "0.0.0.0"]) == "local,\(entry)")
        #expect(try keys(["HTTP_HOST": "0.0.0.0", "HTTP_KEYS": "open"]) == "open,\(entry)")
    }

    @Test(
        "the announcement contains no secret of the user, and the management UI only if it responds"
    )
    func banner() throws {
        let plan = try plan(["RABBITMQ_URL": "amqp://x:s3cret@z", "MANAGEMENT_URL": "http://a:s3cret@z:1"])
        for hasUI in [true, false] {
            let text = UpCommand.banner(plan, missing: [], hasManagementUI: hasUI)
            #expect(text.contains("Everything is ready."))
            #expect(text.contains("Management UI   http://z:1\n") == hasUI, "\(text)")
            #expect(!text.contains("s3cret"))
        }
        #expect(UpCommand.banner(plan, missing: ["a"], hasManagementUI: false).contains("Not ready yet: a;"))
    }

    @Test("the delay before a restart doubles up to 30 s, and is short again after a healthy run")
    func restarts() {
        var delay = RestartDelay()
        let delays = (0..<9).map { _ in delay.next(after: .seconds(1), jitter: 1) }
        #expect(delays.prefix(4) == [.milliseconds(500), .seconds(1), .seconds(2), .seconds(4)])
        #expect(delays.last == .seconds(30))
        #expect(delay.next(after: .seconds(31), jitter: 1) == .milliseconds(500))
        #expect(delay.next(after: .seconds(31), jitter: 0) == .milliseconds(250))
    }

    @Test("processes of a killed up are ended, and no others")
    func orphans() async throws {
        let (run, other) = (directory.path.appending("run"), directory.path.appending("run2"))
        try FileManager.default.createDirectory(atPath: run.string, withIntermediateDirectories: true)
        func start(in directory: FilePath) async throws -> ChildProcess {
            try await ChildProcess.start(
                ChildCommand(
                    executable: "/bin/sleep",
                    arguments: ["60"],
                    environment: OrphanedProcesses.mark("order-service", in: directory)
                )
            )
        }
        let (orphan, bystander) = (try await start(in: run), try await start(in: other))
        #expect(await OrphanedProcesses.end(in: run) == ["order-service"])
        #expect(await orphan.waitForExit(within: .seconds(5)) == .signal(15))
        #expect(bystander.isRunning)
        #expect(await OrphanedProcesses.end(in: run).isEmpty)
        await bystander.kill()
    }

    @Test("a broker and a database whose URLs are in files are used")
    func secretFiles() throws {
        let urls = ["RABBITMQ_URL": "amqp://shop:madeup@127.0.0.1:1/", "DATABASE_URL": "postgres://127.0.0.1:1/shop"]
        var files: [String: String] = [:]
        for (variable, url) in urls {
            try Data("\(url)\n".utf8).write(to: URL(filePath: directory.text(of: variable)))
            files["\(variable)_FILE"] = directory.text(of: variable)
        }
        let plan = try plan(files)
        #expect(plan.node == nil)
        #expect(try environment(of: "order-service", in: plan).filter { urls[$0.key] != nil } == urls)
    }
}
