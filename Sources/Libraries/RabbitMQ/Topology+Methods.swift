extension Topology {
    /// The methods that declare the topology, in the order that ``Topology`` describes.
    var declarations: [OutboundMethod] {
        declarations(renewingBindingsOf: [], renewalID: 0)
    }

    /// The declarations, which replace each binding of the named exchanges.
    ///
    /// If an exchange is deleted while a binding is declared, RabbitMQ 4.3 keeps that binding without the exchange. When
    /// the exchange exists again, the binding is listed but routes nothing, and declaring it again has no effect. See
    /// `WatchTests.exchangeDeletedWhileBinding`.
    ///
    /// Another instance may already have restored the binding, so a temporary one routes the messages while it is replaced.
    /// Its argument `x-renewal` does not affect routing. The value differs between clients, so that one client does not
    /// remove the temporary binding of another.
    func declarations(renewingBindingsOf deleted: Set<String>, renewalID: Int64) -> [OutboundMethod] {
        let renewal: FieldTable = ["x-renewal": .int64(renewalID)]
        var methods: [OutboundMethod] = exchanges.map { .exchangeDeclare($0, isPassive: false) }
        methods += queues.map { .queueDeclare($0, isPassive: false) }
        for binding in exchangeBindings {
            var temporary = binding
            temporary.arguments = binding.arguments.merging(renewal)
            methods +=
                deleted.contains(binding.source)
                ? [
                    .exchangeBind(temporary), .exchangeUnbind(binding), .exchangeBind(binding),
                    .exchangeUnbind(temporary),
                ]
                : [.exchangeBind(binding)]
        }
        for binding in bindings {
            var temporary = binding
            temporary.arguments = binding.arguments.merging(renewal)
            methods +=
                deleted.contains(binding.exchange)
                ? [.queueBind(temporary), .queueUnbind(binding), .queueBind(binding), .queueUnbind(temporary)]
                : [.queueBind(binding)]
        }
        return methods
    }

    /// Returns the name of the exchange if the error shows that it has been deleted.
    ///
    /// Before a connection is open, another program's exchange may simply not exist yet.
    func deletedExchange(reportedBy error: RabbitMQError, wasOpen: Bool) -> String? {
        guard error.kind == .refused(.notFound) else { return nil }
        return (wasOpen ? sources : exchanges.map(\.name)).first { error.detail.contains("no exchange '\($0)'") }
    }

    /// The methods with which a consumer checks the topology.
    ///
    /// Exchanges and queues are declared passively, because a queue that exists with different arguments would refuse
    /// the full declaration and close the channel. A missing one also closes the channel, and the next connection
    /// declares it. Bindings cannot be queried, so they are declared again, which has no effect on existing ones.
    ///
    /// The exchanges come last, so that a deletion that overlaps with a binding is noticed before another program declares
    /// the exchange again; see ``declarations(renewingBindingsOf:renewalID:)``.
    var checks: [OutboundMethod] {
        queues.map { .queueDeclare($0, isPassive: true) }
            + exchangeBindings.map(OutboundMethod.exchangeBind) + bindings.map(OutboundMethod.queueBind)
            + exchanges.map { .exchangeDeclare($0, isPassive: true) }
    }

    /// The methods that follow ``checks``, for exchanges that have a binding here but that another program declares.
    var foreignExchangeChecks: [OutboundMethod] {
        Set(sources).subtracting(exchanges.map(\.name)).sorted()
            .map { .exchangeDeclare(ExchangeDeclaration($0, kind: .direct), isPassive: true) }
    }

    private var sources: [String] { exchangeBindings.map(\.source) + bindings.map(\.exchange) }
}
