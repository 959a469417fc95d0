import BrokerNode
import TestSupport
import Testing

@Suite("A small server", .serialized, .brokerInstalled, .tags(.rabbitMQ4))
struct SmallServerTests {
    @Test("the broker keeps a small log in memory and logs no errors, and doctor warns before the disk alarm")
    func broker() async throws {
        try await OrderSystem.run { system in
            func rabbitmqctl(_ arguments: String...) async throws -> String {
                try await ProgramUnderTest.run(system.directory.text(of: "rabbitmq/rabbitmqctl"), arguments).output
            }
            let size = "maps:get(wal_max_size_bytes, ra_system:fetch(quorum_queues))."
            #expect(try await rabbitmqctl("eval", size) == "33554432")
            #expect(try await system.orderctl("doctor").exit == .code(0))
            let search = try await ProgramUnderTest.run(
                "/bin/grep",
                ["-rhE", "resource_locked|access_refused", "--include=*.log", system.directory.text(of: "rabbitmq")]
            )
            #expect(search.exit == .code(1), "\(search.output)")
            // Other tests change the free space, too.
            var output = ""
            try await eventually(within: .seconds(90), "doctor warns: \(output)") {
                output = try await system.orderctl("doctor").output
                if output.contains("until the disk alarm") { return true }
                let free = try #require(Int(await rabbitmqctl("eval", "rabbit_disk_monitor:get_disk_free().")))
                _ = try await rabbitmqctl("set_disk_free_limit", "\(max(1, free - 500_000_000))")
                return false
            }
        }
    }

    @Test("without the broker's statistics, doctor says that alarms are unknown, and still checks the queues")
    func disabledStatistics() async throws {
        let configuration = "management.disable_stats = true\nmanagement_agent.disable_metrics_collector = true\n"
        let broker = try await TestBroker.start(additionalConfiguration: configuration)
        do {
            try await TestBroker.$inScope.withValue(broker) {
                try await OrderSystem.run { system in
                    try await system.order()
                    try await system.waitUntilIdle()
                    try await broker.setMemoryAlarm(true)
                    let doctor = try await system.orderctl("doctor", "--json")
                    try await broker.setMemoryAlarm(false)
                    let findings = try decode([[String: String?]].self, doctor.output)
                    let skipped = try #require(findings.first { $0["check"] == "skipped" }, "\(doctor)")
                    #expect(skipped["state"] == "unknown" && "\(skipped)".contains("statistics are disabled"))
                    #expect(!findings.contains { $0["check"] == "alarms" }, "\(doctor)")
                    #expect(findings.contains { $0["check"] == "topology" && $0["state"] == "ok" }, "\(doctor)")
                }
            }
        } catch {
            await broker.stop()
            throw error
        }
        await broker.stop()
    }
}
