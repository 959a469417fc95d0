public import OrderEvents
public import RabbitMQ

// Settings that several programs have in common.

extension BrokerSettings {
    /// Reads the settings `rabbitmq.*`; the management UI shows the connection name.
    public init(reading reader: inout SettingsReader, connectionName: String) {
        let endpoints = reader.value(
            "rabbitmq.url",
            default: [Endpoint(host: "127.0.0.1", port: 5672)],
            shownAs: "amqp://guest:guest@127.0.0.1:5672/",
            isSecret: true,
            "the broker; several URLs, comma-separated, are tried in turn"
        ) { text throws(InvalidValue) in
            do throws(EndpointError) {
                return try Endpoint.parseList(text)
            } catch {
                throw InvalidValue(error.description)
            }
        }
        let security = TransportSecurity(
            authorities: reader.file(
                "rabbitmq.ca",
                shownAs: "system",
                "PEM file of trusted CA certificates for amqps"
            ),
            certificate: reader.file(
                "rabbitmq.certificate",
                shownAs: "none",
                "PEM file of a client certificate"
            ),
            key: reader.file(
                "rabbitmq.key",
                shownAs: "none",
                isSecret: true,
                "PEM file of its key, without a passphrase"
            )
        )
        let usesTLS = endpoints.contains(where: \.usesTLS)
        // Loading the system's authorities takes 30 ms and 3 MB.
        if usesTLS || security != TransportSecurity() {
            for problem in security.problems() { reader.refuse(problem.file.key, because: problem.rule) }
        }
        for warning in security.warnings() { reader.warn(warning.file.key, because: warning.rule) }
        if security != TransportSecurity(), !usesTLS {
            reader.warn("rabbitmq.url", because: "does not use amqps://, so the certificates are ignored")
        }
        let heartbeat = reader.duration(
            "rabbitmq.heartbeat",
            in: .seconds(1) ... .seconds(600),
            default: .seconds(10),
            "heartbeat requested from the broker, in whole seconds"
        )
        if heartbeat.components.attoseconds != 0 {
            reader.refuse("rabbitmq.heartbeat", because: "must be a whole number of seconds")
        }
        self.init(
            endpoints: endpoints,
            heartbeat: heartbeat,
            security: security,
            connectionName: connectionName
        )
    }
}

extension DatabaseLocation {
    /// Reads the setting `database.url`; the default is `sqlite:.run/<service>.db`.
    public init(reading reader: inout SettingsReader, service: String) {
        self.init(reading: &reader, key: "database.url", service: service)
    }

    package init(reading reader: inout SettingsReader, key: String, service: String) {
        let path = ".run/\(service).db"
        self = reader.value(
            key,
            default: .sqlite(path: path),
            shownAs: "sqlite:\(path)",
            isSecret: true,
            "database: sqlite:<path> or postgres://user:password@host/name"
        ) { text throws(InvalidValue) in
            do throws(DatabaseError) {
                return try DatabaseLocation.parse(text, schema: service)
            } catch {
                throw InvalidValue(error.detail)
            }
        }
    }
}

extension PersonalData {
    /// Reads the setting `personal.names`.
    public init(reading reader: inout SettingsReader) {
        let help: String = "further names of members with personal data, separated by commas"
        let names: [String]? = reader.optional("personal.names", help) { text throws(InvalidValue) in
            let names: [String] = try SettingsReader.line(text).split { $0 == "," || $0 == " " }.map(String.init)
            guard PersonalData(adding: names).addedNames == names else {
                throw InvalidValue("must not name the ids, lines or amounts of an order")
            }
            return names
        }
        self.init(adding: names ?? [])
    }
}

extension SettingsReader {
    /// Reads `database.connections`.
    package mutating func databaseConnections() -> Int {
        integer(
            "database.connections",
            in: 1...100,
            default: Database.defaultConnections,
            "maximum number of connections to PostgreSQL"
        )
    }
}
