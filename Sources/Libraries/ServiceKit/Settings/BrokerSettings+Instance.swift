import Curl
import FoundationEssentials
package import RabbitMQ

extension BrokerSettings {
    /// Distinguishes this process from other instances in the management UI: by its name in the log of `orderctl up`,
    /// or else by host and process id.
    package func namedAfterInstance() -> BrokerSettings {
        let process: ProcessInfo = .processInfo
        let name: String =
            process.environment[RunningSystem.processVariable]?.split(separator: "/").last.map(String.init)
            ?? "\(connectionName)@\(process.hostName):\(process.processIdentifier)"
        var settings: BrokerSettings = self
        settings.consumerTag = name.singleLine(limit: 255)
        settings.instanceName = "\(name) \(ProgramVersion.text)"
        settings.clientProperties["version"] = .string(ProgramVersion.text)
        return settings
    }
}
