import OrderEvents
package import RabbitMQ

extension Topology {
    /// The exchanges that all services share. The order service declares them.
    ///
    /// The outcomes exchange is declared first, so that a worker that can bind its queue to the events can also publish
    /// outcomes.
    package static let sharedExchanges = Topology(
        exchanges: [
            ExchangeDeclaration(OrderEvents.outcomesExchange, kind: .fanout),
            ExchangeDeclaration(OrderEvents.exchange, kind: .fanout),
        ]
    )

    /// The topology of the order service, which consumes the outcomes of all services and the events that other
    /// services publish.
    ///
    /// The headers exchange `order-service.filter` selects the event types of other services, so that the order service
    /// does not receive its own events.
    ///
    /// - Parameter types: The setting `event.types`.
    package static func orderService(retry: RetrySchedule, types: [String] = []) -> Topology {
        let own = OrderEvents.builtInTypes + [Order.Reserved.eventType]
        let service = ServiceTopology(OrderEvents.orderService)
        return sharedExchanges
            + service.topology(exchange: OrderEvents.outcomesExchange, retry: retry)
            + Topology(
                exchanges: [ExchangeDeclaration(service.filter, kind: .headers)],
                exchangeBindings: [ExchangeBinding(source: OrderEvents.exchange, destination: service.filter)],
                bindings: (OrderEvents.typesFromWorkers + types.filter { !own.contains($0) }).map(service.binding(of:))
            )
    }
}
