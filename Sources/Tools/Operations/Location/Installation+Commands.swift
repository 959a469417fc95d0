import FoundationEssentials
import RabbitMQ
package import ServiceKit

extension Installation {
    /// What the operator types to run a command of `orderctl` that opens the databases of the services.
    var orderctlWithDatabases: String {
        self == .containers ? #"docker compose run --rm --user "$(id -u)" backup orderctl"# : orderctl
    }

    /// Rewrites a command line that begins with `orderctl` or another tool, and the commands in its comment.
    ///
    /// Call this once, and before you join the line with other text, which can contain the same words.
    package func adapted(_ line: String) -> String {
        if self == .debianPackage, let name = line.prefixMatch(of: /export (\w+)=/)?.1 {
            // `order-events-ctl` takes its variables from this file.
            return "sudoedit \(Self.variablesFile(of: "orderctl"))  # correct \(name)"
        }
        // This command needs root, so it does not go through `order-events-ctl`.
        if line.hasPrefix(ProgramFolder.own.commandToFixBroker) { return line }
        // Only other containers can reach the address of a worker.
        if self == .containers, line.hasPrefix("curl http") { return "docker compose exec operator \(line)" }
        // The first alternative skips a quoted argument.
        let commands =
            /[ ]'[^']*'|orderctl up |orderctl |rabbitmqctl |rabbitmq-queues |sudo systemctl start rabbitmq-server/
        return line.replacing(commands) { replacement(for: String($0.output)) }
    }

    private func replacement(for command: String) -> String {
        switch (self, command) {
        case (.containers, "orderctl up "): "docker compose up --detach "
        case (.containers, "rabbitmqctl "), (.containers, "rabbitmq-queues "): "docker compose exec rabbitmq \(command)"
        case (.containers, "sudo systemctl start rabbitmq-server"): "docker compose --profile cluster up --detach"
        case (.debianPackage, "orderctl up "): "sudo systemctl start order-events.target "
        case (_, "orderctl "): "\(orderctl) "
        default: command
        }
    }

    /// The file from which the Debian package gives a program its variables.
    static func variablesFile(of program: String) -> String { "/etc/order-events/\(program).env" }
}

extension SystemLocation {
    package var installation: Installation { Installation.current == .debianPackage && isUp ? .other : .current }

    /// Adapts a command line to the virtual host and the installation, so that it can be pasted.
    package func adapted(_ line: String) -> String {
        let host = broker.endpoints[0].virtualHost
        let commands =
            /rabbitmqctl (set_permissions|set_policy|clear_(operator_)?policy|clear_vhost_limits|restart_vhost|delete_queue)/
        return installation.adapted(host == "/" ? line : line.replacing(commands) { "\($0.0) -p \(host.shellQuoted)" })
    }

    /// The command that adds a worker to the running ones.
    func commandToAddWorker(of service: String, running: Int) -> String {
        let next: Int = running + 1
        if scalableServices.contains(service) { return "orderctl scale \(service)=\(next)" }
        switch installation {
        case .containers:
            return
                "docker compose up --detach --no-deps --no-recreate --scale \(service)-worker=\(next) \(service)-worker"
        case .debianPackage:
            let taken: [Int] = workers(of: service).compactMap(Self.unitNumber)
            return "sudo systemctl start order-events-\(service)@\((next...).first { !taken.contains($0) } ?? next)"
        case .other:
            return "orderctl services  # start another worker of \(service)"
        }
    }

    /// In the Debian package, the unit `order-events-<service>@<n>` listens on `127.0.0.<n>`.
    static func unitNumber(at address: String) -> Int? {
        address.prefixMatch(of: /http:\/\/127\.0\.0\.([0-9]+)/).flatMap { Int($0.1) }
    }
}
