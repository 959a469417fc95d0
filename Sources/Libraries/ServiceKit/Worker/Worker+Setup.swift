package import Logging
package import RabbitMQ

extension Worker {
    /// Creates the parts of a worker; ``run()`` connects them.
    ///
    /// - Parameter database: The service's database, which records the possible poison message that is being handled.
    package init(
        _ definition: WorkerDefinition,
        settings: WorkerSettings,
        broker: BrokerSettings,
        database: Database,
        metrics registry: PrometheusRegistry,
        logger: Logger
    ) {
        self.definition = definition
        self.settings = settings
        self.database = database
        self.logger = logger
        service = ServiceTopology(definition.service)
        pause = PauseState(definition.pause)
        let topology: Topology =
            service.topology(exchange: settings.exchange, retry: settings.retry, types: definition.boundTypes)
            + definition.topology
        var consuming = broker
        if definition.hasMarkerQueue { consuming.markerQueuePrefix = service.markerQueuePrefix }
        consumer = Consumer(
            settings: consuming,
            queue: service.queue,
            prefetch: max(settings.prefetch, settings.concurrency),
            topology: topology,
            isPaused: pause.isActive,
            logger: logger,
            onArrival: { [barrier = definition.barrier] in barrier?.note($0) }
        )
        publisher = Publisher(settings: broker, topology: topology, logger: logger)
        reporter = settings.outcomesExchange.map { [publisher] in
            OutcomeReporter(
                service: definition.service,
                exchange: $0,
                publisher: publisher,
                durable: definition.durableOutcomes,
                metrics: registry
            )
        }
        poisonMessages = PoisonMessages(database, logger: logger)
        metrics = WorkerMetrics(
            service: definition.service,
            handledTypes: Set(definition.handlers.keys),
            periodicTypes: Set(definition.repeatingTimers.map(\.type)),
            concurrency: settings.concurrency,
            metrics: registry
        )
        let relay = TimerRelay(
            service: definition.service,
            repeating: definition.repeatingTimers,
            pause: pause,
            servers: definition.timerServers,
            isHandled: definition.hasScheduleSetting ? definition.isHandledElsewhere : nil,
            database: database,
            databaseGuard: definition.databaseGuard,
            publisher: publisher,
            countSent: metrics.countSentTimers,
            metrics: registry,
            logger: logger
        )
        timers = definition.hasTimers ? relay : nil
        inProgress = DeliveriesInProgress(concurrency: settings.concurrency, metrics: metrics)
        copies = CopyPublisher(
            service: service,
            consumer: consumer,
            publisher: publisher,
            metrics: metrics,
            logger: logger
        )
    }
}
