import BrokerNode
import FoundationEssentials
import Operations
import SystemPackage

/// The file `<directory>/prometheus.json`, which has the addresses of all metrics for the service discovery of Prometheus.
enum PrometheusTargets {
    private struct Target: Encodable {
        var targets: [String]
        var labels: [String: String]
    }

    /// - Parameter brokerPort: The port with the metrics of the private broker.
    static func save(_ system: UpFile, brokerPort: UInt16?, in directory: FilePath) throws {
        func address(_ url: String) -> String { String(url.drop { $0 != "/" }.drop { $0 == "/" }) }
        var targets = [Target(targets: [address(system.orderService)], labels: ["job": "order-service"])]
        targets.append(Target(targets: system.processes.compactMap(\.admin).map(address), labels: ["job": "workers"]))
        if let dashboard = system.dashboard {
            let hostAndPort = String(address(dashboard).prefix { $0 != "/" })
            targets.append(Target(targets: [hostAndPort], labels: ["job": "dashboard"]))
        }
        if let brokerPort {
            let broker = ["127.0.0.1:\(brokerPort)"]
            targets.append(Target(targets: broker, labels: ["job": "rabbitmq"]))
            for family in ["queue_coarse_metrics", "queue_consumer_count"] {
                let path = ["__metrics_path__": "/metrics/detailed", "__param_family": family]
                targets.append(Target(targets: broker, labels: path.merging(["job": family]) { $1 }))
            }
        }
        try PrivateFile.write(JSONEncoder().encode(targets), to: directory.appending("prometheus.json"))
    }
}
