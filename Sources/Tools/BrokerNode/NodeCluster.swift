/// A cluster of nodes on this machine, which must be started together.
///
/// The ports of all nodes name the same port mapper, which the caller runs.
package struct NodeCluster: Hashable, Sendable {
    /// This node's name, without a host.
    package var member: String
    /// The names of all nodes.
    package var members: [String]
    /// The Erlang cookie; a secret.
    package var cookie: String

    package init(member: String, members: [String], cookie: String) {
        self.member = member
        self.members = members
        self.cookie = cookie
    }

    var configuration: String {
        let nodes = members.enumerated()
            .map { "cluster_formation.classic_config.nodes.\($0 + 1) = \($1)@localhost\n" }
        return "cluster_formation.peer_discovery_backend = classic_config\n" + nodes.joined()
            + "cluster_partition_handling = pause_minority\n"
    }
}
