package import Logging
package import OrderEvents
import RabbitMQ
package import ServiceKit
import ServiceKitTesting
import Synchronization
import SystemPackage

/// A `TestWorker` on the engine of this test run, with its terminal output.
package struct WorkerFixture {
    package let directory: TemporaryDirectory
    package let screen = Screen()
    private let worker: TestWorker

    package var database: Database { worker.database }
    package var metrics: PrometheusRegistry { worker.worker.context.metrics }
    package var expiringTables: [DataRetention.Table] { worker.worker.expiringTables }

    /// - Parameter directory: The directory of another worker, to use its database as a second instance.
    package init(
        _ service: String,
        migrations: [Migration],
        in directory: TemporaryDirectory? = nil,
        repeatsWrites: Bool = true,
        setUp: @escaping @Sendable (WorkerSetup) async throws -> Void
    ) async throws {
        self.directory = try directory ?? TemporaryDirectory("worker")
        worker = try await TestWorker(
            WorkerProgram(service: service, summary: "", migrations: migrations, setUp: setUp),
            settings: [:],
            repeatsWrites: repeatsWrites,
            location: TestDatabase.location(self.directory.text(of: "worker.db")),
            logger: screen.logger
        )
    }

    package func handle(
        _ event: some EventPayload,
        id: String,
        attempt: Int = 1,
        status: String? = nil
    ) async throws -> HandlerResult {
        try await handle(
            body: event.json(),
            type: type(of: event).eventType,
            version: event.encodedEventVersion,
            id: id,
            attempt: attempt,
            status: status
        )
    }

    package func handle(
        body: [UInt8],
        type: String,
        version: Int = 1,
        id: String,
        attempt: Int = 1,
        status: String? = nil
    ) async throws -> HandlerResult {
        var properties = MessageProperties(
            headers: ["event-version": .int64(Int64(version))],
            messageID: id,
            type: type
        )
        properties.headers["order-status"] = status.map { .string($0) }
        return try await worker.worker.handle(properties, body: body, attempt: attempt)
    }

    package func advance(by seconds: Int) async throws -> [HandlerResult] {
        try await worker.advance(by: .seconds(seconds))
    }

    package func request(_ path: String, json: String? = nil) async throws -> String {
        try await worker.request(path, method: json == nil ? "GET" : "POST", json: json).body
    }

    /// The events that wait for the broker.
    package func published() async throws -> [StoredEvent] { try await worker.worker.published() }

    package func number(_ sql: String) async throws -> Int64? {
        try await database.read { try $0.queryOne(unsafeSQL: "SELECT (\(sql)) AS number")?.integerIfPresent("number") }
    }
}

/// Starts the work for all elements while the databases are busy, and returns the results in the same order.
package func together<Element: Sendable, Result: Sendable>(
    _ elements: [Element],
    waitingFor databases: [Database],
    _ work: @escaping @Sendable (Element) async throws -> Result
) async throws -> [Result] {
    let latch = Latch()
    return try await withThrowingTaskGroup(of: (Int, Result)?.self) { group in
        for database in databases {
            group.addImmediateTask {
                try await database.write { _ in latch.wait() }
                return nil
            }
        }
        for (index, element) in elements.enumerated() { group.addImmediateTask { (index, try await work(element)) } }
        latch.open()
        var results: [(Int, Result)] = []
        for try await case let result? in group { results.append(result) }
        return results.sorted { $0.0 < $1.0 }.map(\.1)
    }
}

/// The order of the README's example, or a variation of it.
package func order(
    id: String = "0190a8c0-0000-7000-8000-000000000001",
    product: Int64 = 1,
    quantity: Int = 2,
    currency: String = "USD",
    email: String? = nil
) -> ShortOrderCreated {
    ShortOrderCreated(
        id: id,
        userID: 123,
        productID: product,
        quantity: quantity,
        price: Money(minorUnits: 99_999),
        total: Money(minorUnits: 99_999 * Int64(quantity)),
        currency: currency,
        createdAt: "2026-01-02T03:04:05.678Z",
        email: email
    )
}

/// Records the output that the terminal would show.
package final class Screen: Sendable {
    private let records = Mutex<[String]>([])

    package init() {}

    package var logger: Logger {
        let output = LogOutput { bytes in
            self.records.withLock { $0.append(String(decoding: bytes, as: UTF8.self)) }
        }
        return Logger(label: "test") { _ in ProgramLogHandler(label: "test", format: .pretty, output: output) }
    }

    package var shown: [String] { records.withLock { $0 } }
}
