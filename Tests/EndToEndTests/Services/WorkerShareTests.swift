import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Workers that join a backlog", .serialized, .broker, .tags(.core))
struct WorkerShareTests {
    @Test("with a rate, each of three notification workers sends about a third of the rest")
    func rate() async throws {
        try await Terminals.run { shop in
            let settings = ["NOTIFICATION_RATE": "5"]
            try await shop.startReady("order-service")
            let first = try await shop.startReady("notification-worker", settings)
            _ = try await concurrently(120, limit: 8) { _ in try await shop.order() }
            let others = try await concurrently(2) { _ in try await shop.startReady("notification-worker", settings) }
            let workers = [first] + others
            let before = workers.map { $0.count("Sending email") }
            try await eventually(within: .seconds(60), "all are sent") {
                workers.reduce(0) { $0 + $1.count("Sending email") } == 120
            }
            let rest = 120 - before.reduce(0, +)
            for (worker, earlier) in zip(workers, before) {
                #expect(worker.count("Sending email") - earlier > rest / 5)
            }
        }
    }

    @Test("three workers with a concurrency of 2 run six long jobs at the same time")
    func longJobs() async throws {
        try await Terminals.run { shop in
            let settings = ["WORKER_CONCURRENCY": "2"]
            try await shop.startReady("order-service")
            var workers = [try await shop.startReady("JobWorker", settings)]
            for _ in 1...6 { try await shop.order("sleep", 150_000) }
            try await eventually("two jobs run") { workers[0].count("job begins") == 2 }
            for _ in 1...2 { workers.append(try await shop.startReady("JobWorker", settings)) }
            try await eventually("six jobs run") { workers.map { $0.count("job begins") } == [2, 2, 2] }
        }
    }

    private static let smtp = [
        "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example", "SMTP_URL": "smtp://127.0.0.1:1",
    ]
    private static let endpoint = [
        "ENDPOINT_URL": "http://127.0.0.1:1/", "ENDPOINT_SECRET": "whsec_" + String(repeating: "A", count: 32),
    ]
    private static let defaults: [(String, [String: String], prefetch: Int, concurrency: Int)] = [
        ("JobWorker", [:], 64, 64),
        ("JobWorker", ["WORKER_PREFETCH": "100"], 100, 64),
        ("JobWorker", ["JOBS_HANDLER": "limited", "JOBS_SECONDS": "10"], 14, 14),
        ("JobWorker", ["JOBS_HANDLER": "limited"], 64, 64),
        ("JobWorker", ["JOBS_HANDLER": "database"], 256, 64),
        ("JobWorker", ["JOBS_HANDLER": "batch"], 256, 128),
        ("notification-worker", [:], 256, 128),
        ("notification-worker", smtp, 8, 8),
        ("webhooks-worker", endpoint, 12, 12),
        // Its database handlers are not limited by the carrier.
        ("fulfillment-worker", ["CARRIER_URL": "http://127.0.0.1:1/"], 64, 64),
        (
            "Examples", ["EXAMPLE": "daily-sales", "SMTP_FROM": "shop@x.example", "SMTP_URL": "smtp://127.0.0.1:1"], 1,
            1
        ),
    ]

    @Test("the handlers and their limits decide how many events a worker takes")
    func prefetch() async throws {
        struct Consumer: Decodable {
            var consumer_tag: String
            var prefetch_count: Int
        }
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            var workers: [ProgramUnderTest] = []
            for (name, settings, _, _) in Self.defaults { workers.append(try await shop.startReady(name, settings)) }
            let consumers = try await eventualValue("the broker lists all consumers") {
                let all = try await decode([Consumer].self, shop.host.manage("GET", "consumers/{vhost}"))
                return all.count == workers.count ? all : nil
            }
            for (worker, (name, settings, prefetch, concurrency)) in zip(workers, Self.defaults) {
                let consumer = consumers.first { $0.consumer_tag.hasSuffix(":\(worker.process.pid)") }
                let metrics = try await shop.get("/metrics", of: worker).text
                let handlers = metrics.firstMatch(of: /\nworker_concurrency\S+ ([0-9]+)/).flatMap { Int($0.1) }
                #expect([consumer?.prefetch_count, handlers] == [prefetch, concurrency], "\(name) \(settings)")
            }
        }
    }
}
