import FoundationEssentials
import Hummingbird
package import Logging
import NIOCore
public import OrderEvents
public import ServiceKit
import Synchronization

/// Runs the handlers and routes of a worker in a test, on a database of its own and without a broker.
///
/// ```swift
/// let worker = try await TestWorker(LoyaltyWorker.program)
/// #expect(try await worker.deliver(Order.Created.example(quantity: 2)) == .done("Points: +2"))
/// ```
public final class TestWorker: Sendable {
    /// The response of a route.
    public struct Response: Equatable, Sendable {
        /// The HTTP status code.
        public let status: Int
        /// The whole body.
        public let body: String
    }

    package let worker: OfflineWorker
    private let directory: String

    /// The service's database, with all migrations applied.
    public var database: Database { worker.database }

    /// The emails that the service has sent through its `Mailer`, which needs no `smtp.url` in a test.
    public var emails: [Mailer.Email] { worker.mailer?.sent ?? [] }

    /// Runs the migrations and the `setUp` function of a program. Neither the environment nor a settings file is read.
    ///
    /// - Parameters:
    ///   - program: The service to test.
    ///   - settings: Values by key, such as `["carrier.url": "http://127.0.0.1:9000"]`. Without `database.url`, the
    ///     database is a SQLite file that is deleted with this object.
    ///   - repeatsWrites: Whether each transaction runs twice, with a rollback in between. That can happen in
    ///     production, and reveals side effects that belong in `Transaction.onCommit`.
    /// - Throws: The error that would prevent the start of the program.
    public convenience init<Settings>(
        _ program: WorkerProgram<Settings>,
        settings: [String: String] = [:],
        repeatsWrites: Bool = true
    ) async throws {
        try await self.init(program, settings: settings, repeatsWrites: repeatsWrites, location: nil, logger: nil)
    }

    package init<Settings>(
        _ program: WorkerProgram<Settings>,
        settings: [String: String],
        repeatsWrites: Bool,
        location: DatabaseLocation?,
        logger: Logger?
    ) async throws {
        let directory = FileManager.default.temporaryDirectory.appending(path: "test-worker-\(UUID().uuidString)").path
        let defaults = ["config.directory": directory, "database.url": "sqlite:\(directory)/worker.db"]
        self.directory = directory
        do {
            worker = try await OfflineWorker(
                program,
                settings: defaults.merging(settings) { $1 },
                location: location,
                repeatsWrites: repeatsWrites,
                logger: logger
            )
        } catch {
            try? FileManager.default.removeItem(atPath: directory)
            throw error
        }
    }

    deinit {
        worker.database.close()
        try? FileManager.default.removeItem(atPath: directory)
    }

    /// Encodes an event, passes it to its handler, and returns the result. Nothing is retried.
    ///
    /// - Parameters:
    ///   - event: The event to handle.
    ///   - id: Use the same id again to test a repeated delivery.
    ///   - attempt: What `EventContext.attempt` returns, from 1.
    /// - Throws: `UndecodableEvent` if the worker has no handler for the event, or cannot decode it.
    @discardableResult
    public func deliver(
        _ event: some EventPayload,
        id: String = UUIDv7.next().description,
        attempt: Int = 1
    ) async throws -> HandlerResult {
        try await deliver(event, subject: event.subject, id: id, attempt: attempt)
    }

    /// Like ``deliver(_:id:attempt:)``, with the subject of a posted event, such as the id of the order that a payment is for.
    @discardableResult
    public func deliver(
        _ event: some EventPayload,
        subject: String,
        id: String = UUIDv7.next().description,
        attempt: Int = 1
    ) async throws -> HandlerResult {
        let stored = StoredEvent(
            id: id,
            type: type(of: event).eventType,
            version: event.encodedEventVersion,
            source: "/test",
            subject: subject,
            at: .now,
            body: try event.json()
        )
        return try await worker.handle(stored, attempt: attempt)
    }

    /// Lets time pass for the timers, and handles those that become due, also new ones, in the order of their times.
    ///
    /// The timers move closer; `Timestamp.now` does not change. A timer whose result is neither `done`, `rejected` nor
    /// `deadLetter` is handled again by the next call. Rate limits never wait in a test.
    ///
    /// - Returns: The result of each timer.
    @discardableResult
    public func advance(by duration: Duration) async throws -> [HandlerResult] {
        try await worker.advance(by: duration)
    }

    /// The events of one type that the handlers have published, in the order of the ids of their causes.
    public func published<Event: EventPayload>(_ type: Event.Type) async throws -> [Event] {
        try await worker.published().filter { $0.type == type.eventType }
            .map { try Event(json: $0.body, version: $0.version) }
    }

    /// Runs a query that only reads, and returns each row as a value or a tuple.
    public func query<each Column: SQLConvertible>(
        sql: SQLStatement,
        as type: (repeat each Column).Type
    ) async throws -> [(repeat each Column)] {
        var results: [(repeat each Column)] = []
        for row in try await database.read({ try $0.query(sql: sql) }) {
            results.append(try row.decode(columns: repeat (each Column).self))
        }
        return results
    }

    /// Calls a route with the operator's API key. `/health/ready` has only the service's own checks, and `/metrics` only
    /// the metrics that it has created with `WorkerSetup.metrics`.
    ///
    /// `json` is the body of the request.
    public func request(_ path: String, method: String = "GET", json: String? = nil) async throws -> Response {
        guard let method = HTTPRequest.Method(method) else { throw HTTPProblem(.badRequest, "Invalid method.") }
        let headers: HTTPFields = json == nil ? [:] : [.contentType: "application/json"]
        let head = HTTPRequest(
            method: method,
            scheme: "http",
            authority: "localhost",
            path: path,
            headerFields: headers
        )
        let body = RequestBody(buffer: ByteBuffer(string: json ?? ""))
        let response = try await worker.respond(to: Request(head: head, body: body))
        let collector = BodyCollector()
        try await response.body.write(collector)
        return Response(status: response.status.code, body: collector.text)
    }
}

private final class BodyCollector: ResponseBodyWriter, Sendable {
    private let bytes: Mutex<[UInt8]> = Mutex([])

    var text: String { bytes.withLock { String(decoding: $0, as: UTF8.self) } }

    @concurrent func write(_ buffer: ByteBuffer) async { bytes.withLock { $0 += buffer.readableBytesView } }

    @concurrent func finish(_ trailingHeaders: HTTPFields?) async {}
}
