import Hummingbird
import Metrics
import ServiceKit
import ServiceLifecycle
import Synchronization

/// Streams the journeys of orders to HTTP clients as Server-Sent Events
/// (https://html.spec.whatwg.org/multipage/server-sent-events.html).
///
/// One loop reads the new entries for all clients from the table, and so also finds those that another process has
/// written. The id of each event is the entry's number: a client that reconnects with `Last-Event-ID` receives the
/// entries that it missed.
///
/// Start it after the HTTP server. It then stops first and ends the streams, for which the server would otherwise wait.
final class JourneyStreams: Service {
    private struct Client {
        let order: String
        /// The last entry that was sent.
        var lastNumber: Int64
        /// When the client last took a message.
        var lastSent = ContinuousClock.now
        let messages: AsyncStream<ByteBuffer>.Continuation
        let disconnect: @Sendable () -> Void
    }

    private struct State {
        var clients: [Int: Client] = [:]
        var lastID = 0
        var isStopping = false
    }

    private let database: Database
    private let state = Mutex(State())
    private let arrivals = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let limit: Int
    /// The maximum time without a message. A client that reads nothing for four times as long is disconnected.
    private let heartbeat: Duration
    private let openStreams: Meter
    private let disconnected: Counter

    init(_ database: Database, limit: Int = 1_000, heartbeat: Duration = .seconds(15), metrics: PrometheusRegistry) {
        self.database = database
        self.limit = limit
        self.heartbeat = heartbeat
        openStreams = metrics.gauge("journey_streams", help: "Clients that follow an order.")
        disconnected = metrics.counter(
            "journey_streams_cut_total",
            help: "Clients disconnected because they did not read."
        )
    }

    var count: Int { state.withLock { $0.clients.count } }

    /// Responds with the entries of an order that have a higher number, and then with new ones until the client
    /// disconnects.
    func response(
        to request: Request,
        _ context: ServiceRequestContext,
        order: String,
        after lastNumber: Int64
    ) throws(HTTPProblem) -> Response {
        // A message waits until the client has taken the previous one. Until then, it gets no further entries.
        let (messages, continuation) = AsyncStream.makeStream(
            of: ByteBuffer.self,
            bufferingPolicy: .bufferingOldest(1)
        )
        let client = Client(order: order, lastNumber: lastNumber, messages: continuation) {
            [channel = context.channel] in
            channel?.close(mode: .all, promise: nil)
        }
        guard let id = add(client) else {
            throw .unavailable("Too many event streams are open.", retryAfter: 5)
        }
        // Also runs if the response is never sent.
        continuation.onTermination = { [weak self] _ in self?.remove(id) }
        return Response(
            status: .ok,
            headers: .eventStream,
            body: ResponseBody { writer in
                try await request.whileConnected { try await Self.write(messages, to: &writer) }
                try await writer.finish(nil)
            }
        )
    }

    @concurrent private static func write(
        _ messages: AsyncStream<ByteBuffer>,
        to writer: inout any ResponseBodyWriter
    ) async throws {
        // A client that is disconnected tries again after 2 s.
        try await writer.write(ByteBuffer(string: "retry: 2000\n\n"))
        for await message in messages { try await writer.write(message) }
    }

    private func add(_ client: Client) -> Int? {
        let id: Int? = state.withLock { state in
            guard !state.isStopping, state.clients.count < limit else { return nil }
            state.lastID += 1
            state.clients[state.lastID] = client
            openStreams.set(state.clients.count)
            return state.lastID
        }
        arrivals.continuation.yield()
        return id
    }

    private func remove(_ id: Int) {
        state.withLock { state in
            state.clients[id] = nil
            openStreams.set(state.clients.count)
        }
    }

    // MARK: - The loop

    func run() async throws {
        await cancelWhenGracefulShutdown { [self] in
            for await _ in arrivals.stream {
                while count > 0 {
                    await sendNewEntries()
                    guard (try? await Task.sleep(for: min(.milliseconds(250), heartbeat))) != nil else {
                        return
                    }
                }
            }
        }
        let clients = state.withLock { state in
            state.isStopping = true
            return state.clients.values.map { $0 }
        }
        guard !clients.isEmpty else { return }
        for client in clients { client.messages.finish() }
        // Clients that read can receive the end of the stream. The others would delay the shutdown.
        try? await Task.sleep(for: .milliseconds(500))
        for client in clients { client.disconnect() }
    }

    private func sendNewEntries() async {
        let clients = state.withLock { $0.clients }
        // If the database is unavailable, the clients get heartbeats, and the entries later.
        let entries = try? await database.read(timeout: .seconds(5)) { transaction in
            try clients.mapValues {
                try JourneyStore.entries(of: $0.order, after: $0.lastNumber, limit: 100, in: transaction)
            }
        }
        let now = ContinuousClock.now
        for (id, client) in clients {
            let new = entries?[id] ?? []
            let silence = client.lastSent.duration(to: now)
            guard !new.isEmpty || silence >= heartbeat else { continue }
            if case .enqueued = client.messages.yield(Self.message(new)) {
                state.withLock { state in
                    state.clients[id]?.lastNumber = new.last?.number ?? client.lastNumber
                    state.clients[id]?.lastSent = now
                }
            } else if silence > heartbeat * 4 {
                disconnected.increment()
                client.messages.finish()
                client.disconnect()
            }
        }
    }

    /// One event for each entry, or a comment as the heartbeat.
    private static func message(_ entries: [JourneyEntry]) -> ByteBuffer {
        guard !entries.isEmpty else { return ByteBuffer(string: ": \n\n") }
        var buffer = ByteBuffer()
        for entry in entries {
            buffer.writeString("id: \(entry.number)\nevent: journey\ndata: ")
            buffer.writeBytes(entry.json)
            buffer.writeString("\n\n")
        }
        return buffer
    }
}
