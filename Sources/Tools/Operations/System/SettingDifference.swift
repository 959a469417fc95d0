/// A setting that decides whether or where an effect happens, and in which the running workers of a service differ.
///
/// It is only a warning, because a deploy passes through this state.
package struct SettingDifference: Sendable {
    package let service: String
    /// Names the setting and the workers, but no value.
    package let text: String

    /// Empty if the management API does not list the consumers.
    package static func read(_ api: ManagementAPI) async -> [SettingDifference] {
        all(among: (try? await BrokerFacts.readConnections(api).consumers) ?? [])
    }

    /// A worker that does not report a setting is left out of its comparison.
    static func all(among consumers: [BrokerFacts.Consumer]) -> [SettingDifference] {
        var differences: [SettingDifference] = []
        // Digests depend on the database. `doctor` reports workers with different databases anyway.
        for workers in Dictionary(grouping: consumers, by: { [$0.queue, $0.databaseID] }).values
        where workers[0].queue.isServiceName {
            for key in Set(workers.flatMap(\.settings.keys)) {
                let groups: [String] = Dictionary(grouping: workers) { $0.settings[key] }
                    .compactMap { value, workers in value == nil ? nil : names(of: workers) }
                guard groups.count > 1 else { continue }
                let text: String =
                    "its workers differ in \(key), so the effect of an event depends on which one receives it: "
                    + groups.sorted().joined(separator: " versus ")
                differences.append(SettingDifference(service: workers[0].queue, text: text))
            }
        }
        return differences.sorted { ($0.service, $0.text) < ($1.service, $1.text) }
    }

    /// The name of a connection continues with the worker's version and the connection's purpose.
    private static func names(of workers: [BrokerFacts.Consumer]) -> String {
        workers.map { $0.name.prefix { $0 != " " } }.sorted().joined(separator: ", ")
    }
}
