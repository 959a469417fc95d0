import ServiceKit

extension AwaitedTypes {
    /// The types that a service without workers had at its last start. Empty if it has no database that can be read.
    package static func ofStoppedService(
        _ service: String,
        inDirectory directory: String,
        environment: [String: String]
    ) async -> [String] {
        guard let snapshot = try? SystemData(directory: directory).snapshot(of: service),
            (try? snapshot.hasData()) == true, let database = try? Database.open(snapshot.location, migrations: [])
        else { return [] }
        defer { database.close() }
        let handled = try? await database.read(timeout: .seconds(10)) {
            try $0.query(sql: "SELECT type FROM event_subscriptions", as: String.self)
        }
        var reader = SettingsReader(of: "\(service)-worker", environment: environment)
        let isJobsMode = EndpointMode(reading: &reader) == .jobs
        // The stored types of an HTTP service also include those of its schedule.
        let events: [String] = (reader.optional("endpoint.events", "") { $0 } ?? "")
            .split { $0 == "," || $0.isWhitespace }.map(String.init)
        let isDefaultWebhook: Bool = handled?.sorted() == EndpointMode.webhookTypes
        let optional: Set<String> = isJobsMode || isDefaultWebhook ? Set(handled ?? []).subtracting(events) : []
        return Subscriptions(service: service, handled: handled ?? [], optional: optional, isJobsMode: isJobsMode)
            .awaited
            .filter(isListable)
    }
}
