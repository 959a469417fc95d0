import FoundationEssentials
import RabbitMQ
import ServiceKit

extension SystemLocation {
    /// The running workers that `up` has not started, each with a text such as `PID 4711`.
    package func workersStartedByHand(of services: [String]) async -> [(service: String, process: String)] {
        var workers: [(service: String, process: String)] = startedByHand.map { ($0.service, "PID \($0.pid)") }
        // A worker with its own RABBITMQ_URL is not in the folder, but the name of its connection has its host and its PID.
        let api = ManagementAPI(self, isOptional: true)
        for consumer in (try? await BrokerFacts.readConnections(api).consumers) ?? [] {
            guard consumer.product == BrokerSettings.product else {
                workers.append((consumer.queue, "\(consumer.name) at \(consumer.address)"))
                continue
            }
            guard let name = consumer.name.firstMatch(of: /@(\S+):([0-9]+)\s/) else { continue }
            let process: String = "PID \(name.2)" + (name.1 == ProcessInfo.processInfo.hostName ? "" : " on \(name.1)")
            if !workers.contains(where: { $0.process == process }) { workers.append((consumer.queue, process)) }
        }
        return workers.filter { services.contains($0.service) }
    }
}
