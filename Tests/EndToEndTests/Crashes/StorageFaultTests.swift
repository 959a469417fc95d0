import BrokerNode
import Curl
import FoundationEssentials
import TestSupport
import Testing

@Suite(
    "Programs with an unavailable or damaged database",
    .serialized,
    .broker,
    .timeLimit(.minutes(4)),
    .tags(.core, .onDisk)
)
struct StorageFaultTests {
    @Test(
        "while a worker's database is read-only, its events wait in the queue, and then each takes effect once",
        .frozenFiles
    )
    func worker() async throws {
        let system = try await LooseSystem()
        let service = try await system.start("order-service")
        // Without the circuit breaker, all events would be dead letters after 100 ms.
        let worker = try await system.start("inventory-worker", ["RETRY_DELAYS": "50ms,50ms"])
        try await eventually("the worker is ready") {
            try await system.get("/health/ready", of: worker).status == 200
        }
        let address = try await service.address()
        try await FrozenFiles.with(database: system.databasePath(of: "inventory")) {
            for number in 0..<40 {
                #expect(
                    try await system.place(orderBody(product: 2), key: "order-\(number)", at: address).status == 201
                )
            }
            try await eventually("the breaker is open") {
                let ready = try await system.get("/health/ready", of: worker)
                return ready.status == 503 && ready.text.contains(#""database":"events wait: database "#)
            }
            let metrics = try await system.get("/metrics", of: worker).text
            #expect(metrics.contains(#"circuit_breaker_open{transport="database"} 1"#))
            #expect(
                metrics.contains(#"worker_events_total{outcome="retried",service="inventory",type="order.created"} 0"#)
            )
            #expect(try await system.messages(in: "inventory.dead") == 0)
        }
        try await eventually("all are sold") {
            try await system.number(
                "SELECT COUNT(*) AS x FROM event_receipts WHERE state = 'done'",
                of: "inventory"
            ) == 40
        }
        try await eventually("the worker is ready again") {
            try await system.get("/health/ready", of: worker).status == 200
        }
        try await system.waitUntilIdle(["order-service", "inventory"], ignoring: ["notification", "analytics"])
        #expect(try await system.messages(in: "inventory.dead") == 0)
        _ = try await worker.line(containing: "Database available again")
        #expect(worker.lines.count { $0.contains("Database unavailable") } == 1)
        #expect(!worker.lines.contains { $0.contains("postponed") || $0.contains("breaker") })
        await worker.stop()
        await service.stop()
    }

    @Test("an HTTP service's worker is not ready while it can read, but not write", .sqliteOnly)
    func httpService() async throws {
        try await Scenario.run("failing_writes", python: Scenario.pythonWithPackages)
    }

    @Test("while the order service cannot store outcomes, its metrics show that they wait", .frozenFiles)
    func outcomes() async throws {
        let system = try await LooseSystem()
        let service = try await system.start("order-service")
        try await system.runWorker(of: "inventory") { _ in }
        try await system.place(orderBody(), at: service.address()).accepted()
        try await eventually("the event is published") { try await system.messages(in: "inventory") == 1 }
        try await FrozenFiles.with(database: system.databasePath(of: "order-service")) {
            try await system.runWorker(of: "inventory") { _ in
                try await eventually("a handler is busy") {
                    try await system.get("/metrics", of: service).text
                        .contains(/worker_busy_handlers\{service="order-service"\} [1-9]/)
                }
            }
        }
        await service.stop()
    }

    @Test(
        "a program with a damaged database file exits with 70 and a clear error",
        arguments: ["order-service", "inventory-worker"]
    )
    func damaged(program: String) async throws {
        let directory = try TemporaryDirectory("damaged")
        let path = directory.text(of: "text.db")
        let garbage = Data(String(repeating: "not a database ", count: 500).utf8)
        #expect(FileManager.default.createFile(atPath: path, contents: garbage))
        let finished = try await ProgramUnderTest.run(
            program,
            environment: [
                "DATABASE_URL": "sqlite:\(path)", "RABBITMQ_URL": "amqp://shop:topsecret@127.0.0.1:1/",
            ]
        )
        #expect(finished.exit == .code(70))
        #expect(finished.error.contains("database.url: sqlite:\(path) cannot be used: database error (corrupt)"))
        #expect(finished.error.contains("restore it from a backup"))
        #expect(!(finished.error + finished.output).contains("topsecret"))
    }

    @Test(
        "a program waits until the directory of its database is writable, for example until a disk is mounted",
        .frozenFiles
    )
    func lateDirectory() async throws {
        let system = try await LooseSystem()
        var service: ProgramUnderTest?
        try await FrozenFiles.with([system.directory.text]) {
            let program = try await system.start("order-service")
            _ = try await program.line(containing: "The database is not available yet")
            service = program
        }
        let program = try #require(service)
        #expect(try await system.place(orderBody(), key: "first", at: try await program.address()).status == 201)
        await program.stop()
    }
}
