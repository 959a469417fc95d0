import BrokerNode
import RabbitMQ
import ServiceKit

/// Finds a broker that can lose messages because it lacks the ``BrokerPlugin``. It needs only the AMQP handshake, so it works with any login.
struct BrokerPluginCheck {
    static let check = "message loss"

    let serverProperties: FieldTable
    let isCluster: Bool
    let installation: Installation
    let usesBrokerOfUp: Bool

    var findings: [Finding] {
        guard serverProperties["product"]?.text == "RabbitMQ", let version = serverProperties["version"]?.text,
            BrokerPlugin.isNeeded(by: version) == true
        else { return [] }
        // The plugin does not correct what happens when nodes lose their connection to each other.
        guard isCluster || serverProperties[BrokerPlugin.name] == nil else {
            return [.ok(Self.check, "the plugin \(BrokerPlugin.name) prevents it in RabbitMQ \(version)")]
        }
        let broker = isCluster ? "a cluster of RabbitMQ \(version)" : "RabbitMQ \(version)"
        let detail = "\(broker) can lose messages at a restart, for example after a look at them in the management UI"
        return [.warning(Self.check, detail, remedy)]
    }

    private var remedy: String {
        let upgrade = "RabbitMQ \(BrokerPlugin.fixedVersion) or later"
        if isCluster { return "rabbitmqctl cluster_status  # shows the versions; upgrade all nodes to \(upgrade)" }
        if installation == .containers {
            return "rabbitmqctl version  # upgrade to \(upgrade); see \"RabbitMQ in containers\" in Upgrading.md"
        }
        if usesBrokerOfUp { return "orderctl up  # first stop the running system" }
        return "\(ProgramFolder.own.commandToFixBroker)  # on the broker's machine; a managed broker needs \(upgrade)"
    }
}
