import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

@Suite("The broker of compose.yaml")
struct BrokerContainerTests {
    @Test("it has a pinned minor version, and the limits of RabbitMQ's production checklist")
    func versionAndLimits() throws {
        let compose = try String(contentsOfFile: "\(PackageLayout.root)/compose.yaml", encoding: .utf8)
        #expect(compose.contains(/image: rabbitmq:\$\{RABBITMQ_VERSION:-\d+\.\d+\}-management/))
        let files = try #require(compose.firstMatch(of: /ulimit -n (\d+)/))
        #expect(Int(files.1) ?? 0 >= 50_000)
        let limits = try String(
            contentsOfFile: "\(PackageLayout.configuration)/rabbitmq/container.conf",
            encoding: .utf8
        )
        let memory = try #require(limits.firstMatch(of: /\nvm_memory_high_watermark\.absolute = (\w+)/))
        #expect(limits.contains("\ndisk_free_limit.absolute = \(memory.1)\n"))
    }

    @Test("it has the same Erlang arguments as the private broker")
    func erlangArguments() throws {
        let compose = try String(contentsOfFile: "\(PackageLayout.root)/compose.yaml", encoding: .utf8)
        #expect(compose.contains("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: \(NodeSettings.erlangArguments)\n"))
    }
}
