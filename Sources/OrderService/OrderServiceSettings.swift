import OrderEvents
import RabbitMQ
import ServiceKit

struct OrderServiceSettings: Sendable {
    let host: String
    let port: Int
    let keys: APIKeys
    /// Requests per second and client; nil for no limit.
    let rate: Double?
    let limits: HTTPLimits
    let database: DatabaseLocation
    let databaseConnections: Int
    /// The currency of orders that name none.
    let currency: String
    let outboxLimit: Int
    let eventTypes: EventTypes
    /// Nil keeps all events.
    let retention: Duration?
    /// Nil keeps all orders.
    let dataRetention: Duration?
    let retry: RetrySchedule
    var broker: BrokerSettings

    init(reading reader: inout SettingsReader) {
        host = reader.text("http.host", default: "127.0.0.1", "address to accept orders on")
        port = reader.integer("http.port", in: 0...65_535, default: 8_001, "its port; 0 uses a free port and logs it")
        keys = APIKeys(reading: &reader, host: host)
        rate = reader.rate("http.rate", upTo: 100_000, "requests per second for each client")
        let connections = reader.integer(
            "http.connections",
            in: 1...100_000,
            default: 1_024,
            "concurrent connections; others receive 503"
        )
        limits = HTTPLimits(connections: connections)
        database = DatabaseLocation(reading: &reader, service: "order-service")
        databaseConnections = reader.databaseConnections()
        currency = reader.value(
            "order.currency",
            default: "USD",
            shownAs: "USD",
            "currency of orders that name none"
        ) { text throws(InvalidValue) in
            guard let code = Currency.code(text) else { throw InvalidValue(Currency.rule) }
            return code
        }
        outboxLimit = reader.integer(
            "outbox.limit",
            in: 1...100_000_000,
            default: 100_000,
            "maximum number of events that wait for the broker; above it, orders receive 503"
        )
        eventTypes = EventTypes(reading: &reader)
        retention = reader.retention(
            "event.retention",
            default: 30,
            "how long published events and the journeys of orders are kept"
        )
        dataRetention = reader.dataRetention()
        if let dataRetention, retention.map({ $0 > dataRetention }) ?? true {
            reader.refuse("data.retention", because: "must be at least as long as event.retention, or off")
        }
        retry = RetrySchedule(reading: &reader)
        broker = BrokerSettings(reading: &reader, connectionName: "order-service").namedAfterInstance()
    }
}
