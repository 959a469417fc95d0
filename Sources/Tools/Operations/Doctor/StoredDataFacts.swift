import OrderEvents
import ServiceKit

/// The ``HealthFacts`` about databases and their contents. They cost several requests and seldom change, so the dashboard
/// reads them less often than the others.
package struct StoredDataFacts: Sendable {
    /// A SQLite file that several running services use.
    struct SharedDatabase: Sendable {
        var location: String
        /// Sorted.
        var services: [String]
        /// By service. It lacks those that have not responded.
        var hasFilter: [String: Bool] = [:]
        /// Nil if no worker responds.
        var hasTimers: Bool?
    }

    var sharedDatabases: [SharedDatabase] = []
    /// The references for which a payment or refund was refused this week, because several orders have them.
    var ambiguousReferences: [String] = []
    /// Whether inventory is retired, although some orders wait for its decision.
    var hasUndecidedOrders = false

    package init() {}

    package init(_ known: KnownServices, _ client: ServiceClient, _ api: ManagementAPI, timeout: Duration) async {
        let consumers = (try? await BrokerFacts.readConnections(api).consumers) ?? []
        await self.init(known, client, consumers: consumers, timeout: timeout)
    }

    /// Ignores failed requests, because other rules report a program that does not respond or refuses the key.
    init(_ known: KnownServices, _ client: ServiceClient, consumers: [BrokerFacts.Consumer], timeout: Duration) async {
        let workers = consumers.filter {
            $0.databaseID != nil && $0.database?.hasPrefix("sqlite:") == true && !$0.queue.contains(".")
        }
        for workers in Dictionary(grouping: workers, by: \.databaseID).values {
            var file = SharedDatabase(location: workers[0].database ?? "", services: Set(workers.map(\.queue)).sorted())
            guard file.services.count > 1 else { continue }
            for service in file.services {
                file.hasFilter[service] = (try? await client.eventTypes(of: service, timeout: timeout))?.hasFilter
            }
            // Each worker counts all timers of the file.
            for address in file.services.flatMap({ client.addresses(of: $0) }) where file.hasTimers == nil {
                file.hasTimers = await client.metrics(at: address, timeout: timeout)?.max("worker_timers")
                    .map { $0 > 0 }
            }
            sharedDatabases.append(file)
        }
        guard known.errors.records?.cause != .unavailable else { return }
        ambiguousReferences = (try? await client.referencesOfAmbiguousPayments(timeout: timeout)) ?? []
        if known.retired.contains(StandardService.inventory.name) {
            hasUndecidedOrders =
                await withTimeout(timeout) {
                    (try? await client.orders([.status: "accepted"], limit: 1))?.orders.isEmpty == false
                } ?? false
        }
    }
}
