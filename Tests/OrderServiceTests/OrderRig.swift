import Hummingbird
import Logging
import OrderEvents
import RabbitMQ
import ServiceLifecycle
import Synchronization
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

/// The order service with its own database and without a broker.
struct OrderRig {
    static let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    let directory: TemporaryDirectory
    let database: Database
    let databaseHealth: DatabaseHealth
    let outbox: Outbox
    let store: OrderStore
    let eventTypes: EventTypes
    let journeys: JourneyStore
    let log: EventLog
    let streams: JourneyStreams
    /// Creates a router with all routes of the order service.
    let makeRouter: @Sendable () -> Router<ServiceRequestContext>
    private let responder: RouterResponder<ServiceRequestContext>

    init(
        outboxLimit: Int = 100_000,
        bodyTimeout: Duration = .seconds(30),
        streams: (Database) -> JourneyStreams = { JourneyStreams($0, metrics: PrometheusRegistry()) },
        currency: String = "USD",
        keys: APIKeys = .open,
        rate: Double? = nil,
        types: [String] = [],
        logger: Logger = quiet,
        in directory: TemporaryDirectory? = nil
    ) async throws {
        let directory = try directory ?? TemporaryDirectory("orders")
        self.directory = directory
        database = try Database.open(
            TestDatabase.location("\(directory.path)/orders.db"),
            migrations: OrderSchema.migrations
        )
        databaseHealth = DatabaseHealth(logger: logger)
        // It does not run, so all events stay in it.
        let outbox = Outbox(
            database,
            broker: BrokerSettings(endpoints: [Endpoint(host: "127.0.0.1", port: 1)], connectionName: "test"),
            limit: outboxLimit,
            keepsHistory: true,
            metrics: PrometheusRegistry(),
            logger: logger
        )
        try await outbox.refresh()
        self.outbox = outbox
        eventTypes = EventTypes(types)
        store = OrderStore(database, outbox: outbox, health: databaseHealth)
        journeys = JourneyStore(database, metrics: PrometheusRegistry())
        log = EventLog(database: database)
        self.streams = streams(database)
        var routes = OrderRoutes(
            store: store,
            journeys: journeys,
            streams: self.streams,
            defaultCurrency: currency,
            eventTypes: eventTypes,
            metrics: PrometheusRegistry()
        )
        routes.bodyTimeout = bodyTimeout
        makeRouter = { [routes, database] in
            Router.orderService(
                orders: routes,
                database: database,
                outbox: outbox,
                keys: keys,
                rate: rate,
                retry: .standard,
                health: HealthRegistry(),
                metrics: PrometheusRegistry()
            )
        }
        let router = makeRouter()
        router.add(middleware: UnroutedRequests(router))
        responder = router.buildResponder()
    }

    /// Serves all routes on a free port.
    func serving(
        idleTimeout: Duration = .seconds(60),
        shutdownTimeout: Duration = .seconds(10),
        _ body: (UInt16) async throws -> Void
    ) async throws {
        var limits = HTTPLimits()
        limits.idleTimeout = idleTimeout
        limits.shutdownTimeout = shutdownTimeout
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let server = HTTPServer(
            router: makeRouter(),
            host: "127.0.0.1",
            port: 0,
            portKey: "http.port",
            limits: limits,
            logger: Self.quiet
        ) { port.yield($0) }
        let group = ServiceGroup(services: [server, streams], logger: Self.quiet)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await group.run() }
            defer { tasks.cancelAll() }
            var iterator = ports.makeAsyncIterator()
            try await body(UInt16(try #require(await iterator.next())))
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }

    // MARK: - Requests without a socket

    static let json: HTTPFields = [.contentType: "application/json"]
    static let good = #"{"user_id":123,"product_id":1,"quantity":2,"price":999.99}"#

    func send(
        _ method: HTTPRequest.Method,
        _ path: String,
        headers: HTTPFields = [:],
        body: [UInt8] = [],
        chunks: Int = 1
    ) async throws -> TestResponse {
        let size = max(1, (body.count + chunks - 1) / chunks)
        let pieces = stride(from: 0, to: body.count, by: size)
            .map { ByteBuffer(bytes: body[$0..<min($0 + size, body.count)]) }
        let request = Request(
            head: HTTPRequest(
                method: method,
                scheme: "http",
                authority: "test",
                path: path,
                headerFields: headers
            ),
            body: RequestBody(
                asyncSequence: AsyncStream { continuation in
                    for piece in pieces { continuation.yield(piece) }
                    continuation.finish()
                }
            )
        )
        let response = try await responder.respond(
            to: request,
            context: ServiceRequestContext(logger: Self.quiet)
        )
        let collected = CollectedBody()
        try await response.body.write(BodyCollector(collected: collected))
        return TestResponse(status: response.status.code, headers: response.headers, body: collected.text)
    }

    func post(_ body: String, headers: HTTPFields = [:], path: String = "/orders") async throws -> TestResponse {
        var all = Self.json
        for field in headers { all.append(field) }
        return try await send(.post, path, headers: all, body: Array(body.utf8))
    }

    // MARK: - The database

    /// Places orders one after the other.
    func place(_ count: Int) async throws -> [StoredOrder] {
        var orders: [StoredOrder] = []
        for index in 0..<count {
            let json = try JSONValue(Array(#"{"user_id":1,"product_id":1,"quantity":\#(index + 1),"price":1}"#.utf8))
            var errors: [HTTPProblem.InvalidField] = []
            let parsed = OrderDraft(json, defaultCurrency: "USD", errors: &errors)
            let draft = try #require(parsed)
            if case .accepted(let order) = try await store.place(draft, key: nil, traceParent: nil) {
                orders.append(order)
            }
        }
        return orders
    }

    @discardableResult
    func record(_ batch: OutcomeBatch) async throws -> JourneyStore.Summary {
        let reservations = eventTypes.publishesReservations ? outbox : nil
        return try await database.write { [journeys] in
            try InventoryDecisions.record(batch, announcingIn: reservations, in: $0)
            return try journeys.record([batch], in: $0)
        }
    }

    func count(_ table: String) async throws -> Int64? {
        try await database.read {
            try $0.queryOne(unsafeSQL: "SELECT COUNT(*) AS count FROM \(table)")?.integer("count")
        }
    }

    /// Does what the outbox does when the broker has confirmed all events.
    func confirmEvents() async throws {
        _ = try await database.write { try $0.execute(sql: "DELETE FROM outbox") }
    }
}

/// A response as a client sees it.
struct TestResponse {
    let status: Int
    let headers: HTTPFields
    let body: String

    /// The `id` of the order in a response to `POST /orders`.
    var orderID: String {
        body.firstMatch(of: /"order":\{"id":"([^"]+)"/).map { String($0.1) } ?? ""
    }

    /// Status, content type and body, with placeholders for ids and times.
    var transcript: String {
        let text =
            body
            .replacing(/[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}/, with: "<id>")
            .replacing(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/, with: "<time>")
        return "\(status) \(headers[.contentType] ?? "-") \(text)"
    }
}

private final class CollectedBody: Sendable {
    private let bytes = Mutex<[UInt8]>([])
    func append(_ buffer: ByteBuffer) { bytes.withLock { $0.append(contentsOf: buffer.readableBytesView) } }
    var text: String { String(decoding: bytes.withLock { $0 }, as: UTF8.self) }
}

private struct BodyCollector: ResponseBodyWriter {
    let collected: CollectedBody
    mutating func write(_ buffer: ByteBuffer) async throws { collected.append(buffer) }
    consuming func finish(_ trailingHeaders: HTTPFields?) async throws {}
}
