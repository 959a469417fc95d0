import ArgumentParser
import Operations

/// For `order-events-setup`, which cannot parse YAML.
struct HTTPServicesCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "http-services",
        abstract: "Lists the services that have a settings file with endpoint.mode jobs, and no program.",
        shouldDisplay: false
    )

    func run() {
        let services = HTTPServices.current
        for warning in services.warnings { Console.error("Warning: \(warning)") }
        for name in services.names { Console.line(name) }
    }
}
