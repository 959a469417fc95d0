import BrokerNode
import RabbitMQ
import ServiceKit

/// Whether a queue can be read without loss. To read a message is to receive and return it, and a quorum queue deletes a
/// message that was returned more often than its delivery limit permits.
enum DeliveryLimit: Equatable {
    case harmless
    case deletes(cause: String, remedy: String)
    /// The management API does not respond, or refuses the login.
    case unknown

    static let policyWithoutLimit: String =
        #"rabbitmqctl set_policy dead-letters '\.dead$' '{"delivery-limit":2000000000}' --apply-to queues"#

    /// An open dashboard needs a year to reach a higher limit. A negative value means no limit.
    private static let reachable: Range<Int64> = 0..<1_000_000

    static func of(_ name: String, at location: SystemLocation) async -> DeliveryLimit {
        let api: ManagementAPI = ManagementAPI(location)
        guard let queue = try? await api.queue(name) else { return .unknown }
        guard queue.type == "quorum" else { return .harmless }
        let policies: [(name: String, limit: Int64)] = await policies(of: queue, api)
        if let (policy, limit) = policies.first(where: { reachable.contains($0.limit) }) {
            return .deletes(
                cause: "the \(policy) sets delivery-limit to \(limit)",
                remedy: "Delete that policy, or change its pattern so that it does not match this queue."
            )
        }
        if let limit = queue.arguments["x-delivery-limit"]?.integer {
            guard reachable.contains(limit) else { return .harmless }
            return .deletes(
                cause: "its x-delivery-limit is \(limit)",
                remedy: "Move its messages in the management UI, and declare it again with 2000000000."
            )
        }
        guard policies.isEmpty else { return .harmless }
        guard let overview = try? await api.overview() else { return .unknown }
        return overview.version.major < 4
            ? .harmless : .deletes(cause: "its default delivery limit is 20", remedy: "Run: \(policyWithoutLimit)")
    }

    /// The patterns are matched here, because a queue reports a change of its policy up to 10 s later.
    private static func policies(of queue: BrokerObjects.Queue, _ api: ManagementAPI) async -> [(String, Int64)] {
        var limits: [(String, Int64)] = []
        for (kind, isOperators, reported) in [
            ("policy", false, queue.policy), ("operator policy", true, queue.operatorPolicy),
        ] {
            guard let all = try? await api.policies(ofOperator: isOperators) else {
                if let reported, let limit = queue.effectivePolicyDefinition?["delivery-limit"]?.integer {
                    limits.append(("\(kind) \(reported)", limit))
                }
                continue
            }
            let matching = all.filter { $0.applies(toQuorumQueue: queue.name) }
            // Among equal priorities, the broker can choose any.
            for policy in matching where policy.priority == matching.map(\.priority).max() {
                if let limit = policy.definition["delivery-limit"]?.integer {
                    limits.append(("\(kind) \(policy.name)", limit))
                }
            }
        }
        return limits
    }
}
