import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("The dead letters of all services", .serialized, .broker, .tags(.rabbitMQ4))
struct AllDeadLettersTests {
    private struct Entry: Decodable {
        var service: String?
        var order_id: String?
        var reference: String?
    }

    @Test("list and groups show each service, also if one queue cannot be read; changes need a service")
    func all() async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service")
            for name in ["inventory", "notification"] { try await shop.startReady("\(name)-worker") }
            let named = #"{"reference":"WEB-1","items":[{"sku":"none","quantity":1,"price":1}]}"#
            let first = try await shop.place(named, at: service.address()).accepted()
            try await shop.waitForOutcome("dead-lettered", of: first, at: "inventory")
            let second = try await shop.order("none")
            try await shop.host.publish("not JSON", properties: ["message_id": "1", "type": "order.created"])
            try await eventually("all have failed") {
                try await [shop.messages(in: "inventory.dead"), shop.messages(in: "notification.dead")] == [3, 1]
            }
            func entries(_ arguments: String) async throws -> [Entry] {
                try decode([Entry].self, await shop.paste("orderctl dead-letters \(arguments) --json").output)
            }

            for command in ["list", "groups"] {
                let all = try await shop.paste("orderctl dead-letters \(command)").output
                for name in ["inventory", "notification"] {
                    let table = try await shop.paste("orderctl dead-letters \(command) \(name)").output
                    #expect(all.contains("\(name)\n\(table)"), "\(all)")
                }
                #expect(try await entries("\(command) --limit 1").map(\.service) == ["inventory", "notification"])
                #expect(try await entries("\(command) notification").map(\.service) == [nil])
            }
            let wide = try await entries("list --wide --error unknown")
            #expect(wide.map(\.order_id) == [first, second] && wide.map(\.reference) == ["WEB-1", nil])
            let unknown = try await shop.paste("orderctl dead-letters list notification --wide --json").output
            #expect(unknown.contains(/"order_id" ?: ?null/) && unknown.contains(/"reference" ?: ?null/), "\(unknown)")
            for change in [["replay"], ["discard", "--all"], ["edit", "--id", "1"]] {
                #expect(try await ProgramUnderTest.runOrderctl(["dead-letters"] + change).exit == .code(64))
            }

            let unlisted = try await ProgramUnderTest.runOrderctl(
                ["dead-letters", "list"],
                environment: [
                    "RABBITMQ_URL": shop.host.url, "MANAGEMENT_URL": "http://127.0.0.1:1",
                    "ORDER_SERVICE_URL": "http://127.0.0.1:1",
                ]
            )
            #expect(unlisted.exit == .code(69) && unlisted.output.contains("unknown product"), "\(unlisted)")

            let policy = #"{"pattern":"^inventory.dead$","definition":{"delivery-limit":100},"apply-to":"queues"}"#
            try await shop.host.manage("PUT", "policies/{vhost}/limit", policy)
            let partial = try await eventualValue("the policy applies") {
                let run = try await shop.orderctl("dead-letters", "list", "--json")
                return run.exit == .code(0) ? nil : run
            }
            #expect(partial.exit == .code(69) && partial.error.contains("inventory.dead was not read"), "\(partial)")
            #expect(try decode([Entry].self, partial.output).map(\.service) == ["notification"])
        }
    }
}
