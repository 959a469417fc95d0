import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import BrokerNode
@testable import Operations

@Suite("The broker's plugin, without a broker", .withoutDatabase)
struct BrokerPluginCheckTests {
    @Test(
        "doctor names the command for a single older broker, and the upgrade for a cluster",
        arguments: [
            (
                "3.10.8", false, false,
                "orderctl broker fix  # on the broker's machine; a managed broker needs RabbitMQ 4.1.1"
            ),
            ("4.1.0", false, false, "orderctl broker fix"),
            ("4.0.5", true, true, "upgrade all nodes to RabbitMQ 4.1.1"),
            ("4.0.5", true, false, nil),
            ("4.1.1", false, true, nil),
            ("4.10.0", false, false, nil),
        ] as [(String, Bool, Bool, String?)]
    )
    func remedy(version: String, hasPlugin: Bool, isCluster: Bool, expected: String?) {
        var properties: FieldTable = ["product": "RabbitMQ", "version": .string(version)]
        if hasPlugin { properties[BrokerPlugin.name] = "active" }
        let check = BrokerPluginCheck(
            serverProperties: properties,
            isCluster: isCluster,
            installation: .debianPackage,
            usesBrokerOfUp: false
        )
        let remedies = check.findings.compactMap(\.remedy).map(Installation.debianPackage.adapted)
        #expect(remedies.count == (expected == nil ? 0 : 1))
        if let expected { #expect(remedies.first?.contains(expected) == true, "\(remedies)") }
    }

    @Test("it is added to the list of plugins, and not to a comment")
    func enabling() {
        let list = BrokerPlugin.adding(toEnabled: "%% [old].\r\n\n [rabbitmq_management]. % [x]\n")
        #expect(list == "%% [old].\r\n\n [order_events_queue_fix, rabbitmq_management]. % [x]\n")
    }
}
