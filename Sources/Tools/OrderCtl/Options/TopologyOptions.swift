import ArgumentParser
import Operations
import RabbitMQ

struct TopologyOptions: ParsableArguments {
    @Argument(help: "The services whose queues must exist. The default is all that `orderctl up` starts.")
    var services: [String] = []
    @Option(help: "Retry delays (RETRY_DELAYS; default 1s,5s,30s,2m,10m).") var retryDelays: String?
    @OptionGroup var location: LocationOptions

    /// The expected topology of the services, and the addresses of the system.
    ///
    /// - Parameters:
    ///   - isOffline: Contacts no server, so retired services that the settings still name are included.
    ///   - onlyStarted: Leaves out the services that have never run and are not configured.
    func resolve(isOffline: Bool = false, onlyStarted: Bool = false) async throws -> (Topology, SystemLocation) {
        let location = try await location.locate(retryDelays: retryDelays)
        for service in services where !service.isServiceName {
            throw CommandError.usage("\"\(service)\" is not the name of a service.")
        }
        let client = ServiceClient(location).waitingForRateLimit()
        let known: KnownServices? =
            isOffline || !services.isEmpty ? nil : await KnownServices(client, timeout: .seconds(2))
        let absent: Set<String> = known.map { $0.retired.union(onlyStarted ? $0.neverStarted : []) } ?? []
        return (try .expected(of: services, retryDelays: retryDelays, at: location, without: absent), location)
    }

    /// The command that declares missing objects of the same services.
    var applyCommand: String { (["orderctl topology apply"] + services).joined(separator: " ") }
}
