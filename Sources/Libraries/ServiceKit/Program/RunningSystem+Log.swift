import Logging
import RabbitMQ

extension RunningSystem {
    func logUse(broker: BrokerSettings, database: DatabaseLocation, to logger: Logger) {
        logger.info(
            "No broker is configured; using the running `orderctl up`",
            metadata: ["directory": "\(directory)", "login": "\(broker.endpoints[0].user)", "database": "\(database)"]
        )
    }
}
