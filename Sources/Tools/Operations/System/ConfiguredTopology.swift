import FoundationEssentials
import OrderEvents
package import RabbitMQ
import ServiceKit
import SystemPackage

/// The topology of a service with the retry delays of its own settings.
package struct ConfiguredTopology {
    let retry: RetrySchedule
    package let topology: Topology

    /// Reads the settings in the same way as the service's program, which reports invalid ones when it starts.
    package init(of service: String, environment: [String: String], flags: [String] = []) {
        var reader = SettingsReader(of: Topology.program(of: service), flags: flags, environment: environment)
        retry = RetrySchedule(reading: &reader)
        let types = service == OrderEvents.orderService ? AwaitedTypes.configured(environment: environment) : []
        topology = .service(service, retry: retry, types: types)
    }
}

extension Topology {
    /// The topology of the services; without any, that of all services that `orderctl up` starts.
    package static func expected(
        of services: [String],
        retryDelays: String?,
        at location: SystemLocation,
        without absent: Set<String> = []
    ) throws -> Topology {
        var environment = ProcessInfo.processInfo.environment
        var services = services
        if services.isEmpty {
            let folder = try ProgramFolder.own.configuration(environment: environment)
            let configured = ProgramFolder.own.services(configuredIn: folder, environment: environment)
            // The order service is also a consumer: of outcomes, and of events from other services.
            services = Set(configured + location.services).subtracting(absent).sorted() + [OrderEvents.orderService]
        }
        if let folder = try? ProgramFolder.own.configuration(environment: environment) {
            environment["CONFIG_DIRECTORY"] = folder.string
        }
        let flags = retryDelays.map { ["--retry-delays=\($0)"] } ?? []
        var topology = Topology.sharedExchanges
        for service in services {
            let own = ConfiguredTopology(of: service, environment: environment, flags: flags).retry
            topology = topology + .service(service, retry: own == .standard ? location.retry : own)
        }
        return topology
    }

    static func program(of service: String) -> String {
        service == OrderEvents.orderService ? service : "\(service)-worker"
    }

    /// Everything that a worker's service, or the order service, needs.
    fileprivate static func service(_ name: String, retry: RetrySchedule, types: [String] = []) -> Topology {
        name == OrderEvents.orderService
            ? .orderService(retry: retry, types: types) : ServiceTopology(name).topology(retry: retry)
    }
}
