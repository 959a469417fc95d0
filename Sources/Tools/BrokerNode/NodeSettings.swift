package import SystemPackage

/// The settings of a private node.
package struct NodeSettings: Sendable {
    /// What `rabbitmq.conf` cannot set on all versions.
    ///
    /// A starting broker recovers its queues before its exchanges, so it can fail to return a retry that is due. It then
    /// tries again after 10 s instead of 3 minutes. The second argument replaces `raft.wal_max_size_bytes` on RabbitMQ 4.3.
    package static let erlangArguments: String =
        "-rabbit dead_letter_worker_publisher_confirm_timeout 10000 -rabbit quorum_wal_max_size_bytes 33554432"

    /// The directory of its data, logs and copied configuration; created if missing, kept when the node stops.
    package var directory: FilePath
    /// The folder with `rabbitmq.conf`, `enabled_plugins` and `definitions.json`. Each has a built-in default.
    package var configuration: FilePath
    package var ports: NodePorts
    /// The passwords; a user of `definitions.json` without one cannot log in.
    package var logins: BrokerLogins
    /// Workers that get a user in addition to those of `definitions.json`.
    package var additionalUsers: [String]
    /// The users that may also publish events.
    package var publishers: [String] = []
    /// Environment variables that mark the processes of the node.
    package var marks: [String: String] = [:]
    /// The cluster of the node; `nil` is a single node with its own port mapper.
    package var cluster: NodeCluster?
    /// On busy cores, a start takes several times as long as usual. A node that fails to start
    /// exits, so this limit only applies to one that hangs.
    package let startTimeout: Duration = .seconds(300)
    /// A stop takes 6 s.
    package var stopTimeout = Duration.seconds(30)

    package init(
        directory: FilePath,
        configuration: FilePath,
        ports: NodePorts,
        logins: BrokerLogins = BrokerLogins(),
        additionalUsers: [String] = []
    ) {
        self.directory = directory
        self.configuration = configuration
        self.ports = ports
        self.logins = logins
        self.additionalUsers = additionalUsers
    }

    /// The AMQP address with the operator's login.
    ///
    /// It has no path, which every client reads as the virtual host `/`. Some clients read the path `/` as an empty
    /// name.
    package var url: String { "amqp://\(user):\(password)@127.0.0.1:\(ports.amqp)" }

    /// The AMQP address with a user's login; `nil` for a user without a password.
    package func url(of user: String) -> String? {
        logins.password(of: user).map { "amqp://\(user):\($0)@127.0.0.1:\(ports.amqp)" }
    }

    /// The operator, who needs the tag `administrator`.
    package var user: String { BrokerLogins.operatorName }
    package var password: String { logins.password(of: user) ?? "" }
    package var managementURL: String { "http://127.0.0.1:\(ports.management)" }
}
