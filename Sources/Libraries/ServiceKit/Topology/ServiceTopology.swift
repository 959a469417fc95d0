import OrderEvents
package import RabbitMQ

/// The exchanges and queues of one service.
///
///     orders.events ──▶ inventory ──▶ worker
///                          ▲            │ a copy of each failed message
///          key retry       │            ▼
///     inventory.retry.5s ──┴── inventory.failures ── key dead ──▶ inventory.dead
///                        ◀──────── key retry.5s
///
/// A retry queue returns its messages after its TTL. They pass only through the service's own exchange, so no other
/// service sees a retry, and the service's login needs no permission for the default exchange.
package struct ServiceTopology: Hashable, Sendable {
    package let name: String

    package init(_ name: String) {
        self.name = name
    }

    package var queue: String { name }
    package var failures: String { "\(name).failures" }
    package var deadLetters: String { "\(name).dead" }
    /// The exchange that records the id of the service's database.
    package var databaseID: String { "\(name).database-id" }
    /// The headers exchange that selects the events by their type. Only HTTP services and the order service have one.
    package var filter: String { "\(name).filter" }
    /// The alternate exchange of an HTTP service's ``filter``.
    package var untyped: String { "\(name).untyped" }
    /// Begins the name of an empty queue that each worker of an HTTP service has while it is connected.
    package var markerQueuePrefix: String { "\(name).worker-" }

    /// The delivery limit of retry and dead-letter queues.
    ///
    /// It is very high, because `orderctl` can list a queue only by receiving its messages and requeuing them. With the default
    /// limit, RabbitMQ 4 would drop them after 20 listings.
    /// RabbitMQ 3.10 has no value for "unlimited".
    package static let unlimitedDeliveries: FieldValue = 2_000_000_000

    package static let deadKey = "dead"
    /// Routes a message back to the service's queue without a delay.
    package static let retryKey = "retry"
    package static func retryKey(_ delay: Duration?) -> String { delay.map { "retry.\($0.text)" } ?? retryKey }
    package func retryQueue(_ delay: Duration) -> String { "\(name).\(Self.retryKey(delay))" }

    /// - Parameter types: The queue receives only these types; nil for all.
    package func topology(
        exchange: String = OrderEvents.exchange,
        retry: RetrySchedule,
        types: [String]? = nil
    ) -> Topology {
        // The route from the exchange is declared last, because events arrive as soon as it exists.
        let all = Topology(bindings: [Binding(exchange: exchange, queue: queue)])
        return queues(retry: retry) + (types.map { filteredRoute(from: exchange, types: $0) } ?? all)
    }

    ///     orders.events ──▶ invoices.filter ── cloudEvents_type is one of the types ──────▶ invoices
    ///                              └────────── no such header ──▶ invoices.untyped ───────▶
    ///
    /// An event without that header has its type in a property or in its body, so only the worker can select it. The alternate
    /// exchange takes the events that match no binding. To keep the other types out of it, a binding for any value of the
    /// header leads back to the filter, where the broker ends the cycle.
    func filteredRoute(from exchange: String, types: some Sequence<String>) -> Topology {
        Topology(
            exchanges: [
                ExchangeDeclaration(untyped, kind: .fanout),
                ExchangeDeclaration(filter, kind: .headers, arguments: ["alternate-exchange": .string(untyped)]),
            ],
            exchangeBindings: [
                ExchangeBinding(source: filter, destination: filter, arguments: Self.matching(type: .void)),
                ExchangeBinding(source: exchange, destination: filter),
            ],
            bindings: [Binding(exchange: untyped, queue: queue)] + types.sorted().map(binding(of:))
        )
    }

    func binding(of type: String) -> Binding {
        Binding(exchange: filter, queue: queue, arguments: Self.matching(type: .string(type)))
    }

    private static func matching(type: FieldValue) -> FieldTable { ["x-match": "all", "cloudEvents_type": type] }

    /// Every argument is explicit, because defaults differ between RabbitMQ 3.10 and 4.
    private func queues(retry: RetrySchedule) -> Topology {
        let delays = retry.queueDelays
        let deadLetterQueue = QueueDeclaration(
            deadLetters,
            arguments: ["x-queue-type": "quorum", "x-delivery-limit": Self.unlimitedDeliveries]
        )
        let serviceQueue = QueueDeclaration(
            queue,
            arguments: [
                "x-queue-type": "quorum",
                "x-delivery-limit": 20,
                "x-dead-letter-exchange": .string(failures),
                "x-dead-letter-routing-key": .string(Self.deadKey),
                "x-dead-letter-strategy": "at-least-once",
                "x-overflow": "reject-publish",
            ]
        )
        let retryQueues = delays.map { delay in
            QueueDeclaration(
                retryQueue(delay),
                arguments: [
                    "x-queue-type": "quorum",
                    "x-message-ttl": .int64(delay.milliseconds),
                    "x-dead-letter-exchange": .string(failures),
                    "x-dead-letter-routing-key": .string(Self.retryKey),
                    "x-dead-letter-strategy": "at-least-once",
                    "x-overflow": "reject-publish",
                    "x-delivery-limit": Self.unlimitedDeliveries,
                ]
            )
        }
        return Topology(
            exchanges: [ExchangeDeclaration(failures, kind: .direct)],
            queues: [deadLetterQueue, serviceQueue] + retryQueues,
            bindings: [
                Binding(exchange: failures, queue: deadLetters, routingKey: Self.deadKey),
                Binding(exchange: failures, queue: queue, routingKey: Self.retryKey),
            ]
                + delays.map {
                    Binding(exchange: failures, queue: retryQueue($0), routingKey: Self.retryKey($0))
                }
        )
    }

    /// The permissions of the service's login: its own objects, and the exchanges that it shares with others.
    package func permissions(
        writing: [String] = [OrderEvents.outcomesExchange],
        reading: [String] = [OrderEvents.exchange],
        configuring: [String] = []
    ) -> (configure: String, write: String, read: String) {
        func pattern(_ exchanges: [String]) -> String {
            let own = #"\#(name)(\..*)?"#
            let shared = exchanges.map { $0.replacing(".", with: #"\."#) }
            return shared.isEmpty ? "^\(own)$" : "^(\(([own] + shared).joined(separator: "|")))$"
        }
        return (pattern(configuring), pattern(writing), pattern(reading))
    }
}
