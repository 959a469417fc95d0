import ArgumentParser
import FoundationEssentials
import NIOCore
import NIOHTTP1
import NIOPosix
import OrderEvents
import RabbitMQ
import ServiceKit
import Synchronization

struct Flow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract:
            "Places orders at a constant rate and prints how long it takes until both effects are stored.",
        discussion: """
            The time begins when an order is due, and ends when the inventory and the notification worker have both \
            stored its effect, by the workers' clocks. The order service responds before that.
            """
    )

    @Option(help: "The base URL of the order service.") var orderService: String
    @Option(help: "Orders per second.") var rate = 500
    @Option var seconds = 20
    @Option var connections = 32

    func run() async throws {
        guard let url = URL(string: orderService), let host = url.host(), let port = url.port else {
            throw ValidationError("--order-service must be a URL with a port.")
        }
        let address = try SocketAddress(ipAddress: host, port: port)
        let queue = temporaryName()
        let topology = Topology(
            queues: [QueueDeclaration(queue, arguments: ["x-queue-type": "classic"])],
            bindings: [Binding(exchange: "orders.outcomes", queue: queue)]
        )
        let latencies = try await withTopology(topology) { _ in
            let load = OrderLoad(count: rate * seconds, rate: rate, connections: connections)
            return try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await readOutcomes(queue, load) }
                defer { group.cancelAll() }
                try await load.run(address)
                return try await load.latencies()
            }
        }
        let (p50, p99) = (latencies[latencies.count / 2], latencies[latencies.count * 99 / 100])
        print(#"{"orders":\#(latencies.count),"p50_ms":\#(p50),"p99_ms":\#(p99)}"#)
    }

    private func readOutcomes(_ queue: String, _ load: OrderLoad) async throws {
        let consumer = Consumer(
            settings: try brokerSettings(),
            queue: queue,
            prefetch: 500,
            topology: Topology(),
            logger: silentLogger
        )
        async let running: Void = consumer.run()
        for await delivery in consumer.deliveries {
            consumer.settle(delivery.tag, .acknowledge)
            let batch = try OutcomeBatch(json: delivery.body, version: 1)
            guard ["inventory", "notification"].contains(batch.service) else { continue }
            for outcome in batch.outcomes where outcome.eventType == "order.created" {
                guard let order = outcome.subject, [.done, .rejected].contains(outcome.state) else {
                    continue
                }
                load.update(order) { $0.effects[batch.service] = outcome.at.milliseconds }
            }
        }
        try await running
    }
}

/// Places order n when n / rate seconds have passed, even if the service has not responded to earlier orders.
///
/// Therefore a pause of the service increases the latency of each order that was due in the meantime.
private final class OrderLoad: Sendable {
    struct Order {
        /// All times are milliseconds since 1970.
        var due: Double?
        var effects: [String: Int64] = [:]
    }

    private struct State {
        /// Orders that lack a response or an effect.
        ///
        /// An effect can be reported before the response arrives.
        var pending: [String: Order] = [:]
        var latencies: [Double] = []
    }

    let count: Int
    let connections: Int
    private let rate: Int
    /// The connections are opened before the start.
    private let start = NIODeadline.now() + .seconds(2)
    private let startTime = Date.now.timeIntervalSince1970 * 1_000 + 2_000
    private let state = Mutex(State())

    init(count: Int, rate: Int, connections: Int) {
        self.count = count
        self.rate = rate
        self.connections = connections
    }

    /// When to send an order.
    ///
    /// Orders that are due in the same millisecond are sent together, because a timer for each of some thousand orders
    /// per second would slow down the system.
    func deadline(of order: Int) -> NIODeadline {
        start + .milliseconds(Int64((order * 1_000 + rate - 1) / rate))
    }

    func accepted(_ order: Int, id: String) {
        update(id) { $0.due = startTime + Double(order) * 1_000 / Double(rate) }
    }

    func update(_ id: String, _ change: (inout Order) -> Void) {
        state.withLock { state in
            change(&state.pending[id, default: Order()])
            guard let order = state.pending[id], let due = order.due, order.effects.count == 2,
                let last = order.effects.values.max()
            else { return }
            state.pending[id] = nil
            // The workers' times are whole milliseconds, rounded down.
            state.latencies.append(max(Double(last + 1) - due, 0))
        }
    }

    func run(_ address: SocketAddress) async throws {
        // One thread for all connections, because the system under test uses the same processors.
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        var channels: [any Channel] = []
        for number in 0..<connections {
            let bootstrap = ClientBootstrap(group: loop)
                .channelInitializer { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try channel.pipeline.syncOperations.addHTTPClientHandlers()
                        try channel.pipeline.syncOperations.addHandler(OrderSender(self, first: number))
                    }
                }
            channels.append(try await bootstrap.connect(to: address).get())
        }
        for channel in channels { try await channel.closeFuture.get() }
    }

    /// Waits until both effects of all orders are stored.
    func latencies() async throws -> [Double] {
        for _ in 0..<1_500 {
            let latencies = state.withLock { $0.latencies }
            if latencies.count >= count { return latencies.sorted() }
            try await Task.sleep(for: .milliseconds(20))
        }
        throw Failure("\(state.withLock { count - $0.latencies.count }) of \(count) orders lack an effect")
    }
}

/// Sends every n-th order over one of n connections, each after the response to the previous one.
private final class OrderSender: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    private let load: OrderLoad
    private var order: Int
    private var response: HTTPResponseHead?

    init(_ load: OrderLoad, first: Int) {
        self.load = load
        order = first
    }

    func channelActive(context: ChannelHandlerContext) {
        sendNext(context)
        // Ends the measurement if the service no longer responds.
        context.eventLoop.assumeIsolated()
            .scheduleTask(deadline: load.deadline(of: load.count) + .seconds(10)) {
                context.close(promise: nil)
            }
    }

    private func sendNext(_ context: ChannelHandlerContext) {
        guard order < load.count else { return context.close(promise: nil) }
        context.eventLoop.assumeIsolated()
            .scheduleTask(deadline: load.deadline(of: order)) { [self] in
                let price = "\(1 + order % 9).25"
                let body =
                    #"{"user_id":\#(1 + order % 10_000),"product_id":1,"quantity":1,"price":\#(price)}"#
                var head = HTTPRequestHead(version: .http1_1, method: .POST, uri: "/orders")
                head.headers = [
                    "Host": "127.0.0.1", "Content-Type": "application/json",
                    "Content-Length": "\(body.utf8.count)",
                ]
                context.write(wrapOutboundOut(.head(head)), promise: nil)
                context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: body)))), promise: nil)
                context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
            }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): response = head
        case .body: break
        case .end:
            if response?.status == .created, let location = response?.headers.first(name: "Location") {
                load.accepted(order, id: String(location.suffix(36)))
            }
            order += load.connections
            sendNext(context)
        }
    }
}
