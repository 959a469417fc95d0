import OrderEvents
package import ServiceKit

/// The one list of the workers' services, for all tools. It merges three sources:
///
/// * The records that workers announce to the order service, which outlive them.
/// * The queues `<service>.dead`, for services in other languages, if they have a binding to our exchanges.
/// * The settings and the folder of `orderctl up`, which are the only source of addresses.
package struct KnownServices: Sendable {
    /// Sorted, and without the order service.
    package private(set) var names: [String] = []
    package private(set) var records: [String: ServiceRecord] = [:]
    /// The settings may still name these, and their databases may still exist.
    package private(set) var retired: Set<String> = []
    /// All queues of the virtual host.
    package private(set) var queues: Set<String> = []
    /// Why a source could not be read.
    package private(set) var errors: (records: CommandError?, queues: CommandError?)
    private let client: ServiceClient

    /// The services with the address of a worker.
    package var addressed: [String] { names.filter { !client.addresses(of: $0).isEmpty } }

    /// The standard services that are not configured, and whose workers have never run. The order service of a
    /// new system declares their queues, but no retry queues.
    package var neverStarted: Set<String> {
        // Without the records, that is unknown; but an order service that is down is the problem to report first.
        let isDown: Bool = errors.records?.cause == .unavailable
        guard !client.location.isUp, errors.records == nil || isDown else { return [] }
        return Set(StandardService.names).subtracting(records.keys).subtracting(addressed)
            .filter { service in !queues.contains { $0.hasPrefix("\(service).retry.") } }
    }

    /// Nil if the list is complete.
    package var warning: String? {
        (errors.records ?? errors.queues).map { "The list of services may be incomplete. \($0)" }
    }

    /// - Parameter timeout: For the order service. The management API has its own.
    package init(_ client: ServiceClient, timeout: Duration = .seconds(15)) async {
        self.client = client
        do { try await readRecords(timeout: timeout) } catch { errors.records = error }
        var declared: Set<String> = []
        do throws(CommandError) {
            let api: ManagementAPI = ManagementAPI(client.location)
            queues = try await api.queueNames()
            declared = Set(queues.filter { $0.hasSuffix(".dead") }.map { String($0.dropLast(".dead".count)) })
            let unknown: Set<String> = declared.subtracting(records.keys)
                .subtracting(StandardService.names + client.location.servicesWithWorkers + [OrderEvents.orderService])
            if !unknown.isEmpty {
                let objects = BrokerObjects(bindings: try await api.bindings())
                declared.subtract(unknown.subtracting(objects.boundServices))
            }
        } catch {
            errors.queues = error
        }
        retired.subtract(declared)
        names = declared.union(records.keys + client.location.servicesWithWorkers).subtracting(retired)
            .subtracting([OrderEvents.orderService]).sorted()
    }

    /// Does not ask the broker, and so lacks the services that have neither a record nor an address.
    init(recordsOf client: ServiceClient, timeout: Duration) async {
        self.client = client
        do { try await readRecords(timeout: timeout) } catch { errors.records = error }
        names = Set(records.keys + client.location.servicesWithWorkers).subtracting(retired).sorted()
    }

    private mutating func readRecords(timeout: Duration) async throws(CommandError) {
        for (name, record) in try await client.services(timeout: timeout) {
            if let record { records[name] = record } else { retired.insert(name) }
        }
    }

    /// The service that a command has named, or else all.
    package func selecting(_ name: String?) throws(CommandError) -> [String] {
        guard let name else { return names }
        guard warning != nil || names.contains(name) || queues.contains(name) else {
            throw .negativeResult(
                "There is no service \(name); see `\(Installation.current.orderctl) services`."
                    + serviceSuggestion(for: name, among: names)
            )
        }
        return [name]
    }

    /// The queue of a service, its retry queues and its dead letters, if they exist.
    func queues(of service: String) -> [String] {
        queues.filter { $0 == service || $0.hasPrefix("\(service).retry.") }.sorted()
            + queues.filter { $0 == "\(service).dead" }
    }

    /// Why a tool cannot reach a service, and what to do.
    static func unreachable(_ service: String) -> String {
        "none of its workers responds at a known address. Start one, or set \(ServiceClient.setting(of: service)) to its "
            + "admin address\(StandardService.names.contains(service) ? "" : " and list it in OTHER_SERVICES")"
    }
}
