import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("The mistakes of a beginner", .serialized, .broker)
struct FirstStepsTests {
    @Test("an unknown key, a misspelled name and the root page each name the next step")
    func mistakes() async throws {
        try await OrderSystem.run { system in
            let address = try system.state().order_service
            let key = try await system.orderctl("key", "--name", "shop", "--scopes", "admin")
            #expect(key.output.split(separator: "\n").count == 2 && key.error.contains("HTTP_KEYS"), "\(key)")
            let secret = try #require(key.output.firstMatch(of: /Bearer \S+/)).0
            for (headers, text) in [
                ([("Authorization", String(secret))], "key is unknown"), ([], "requires an API key"),
            ] {
                let response = try await system.http.send(HTTPRequest("GET", "\(address)/events", headers: headers))
                #expect(response.status == 401 && response.text.contains(text), "\(response.text)")
            }

            let root = try await system.http.send(HTTPRequest("GET", "\(address)/"))
            #expect(root.status == 404)
            for text in ["POST /orders", "/openapi.yaml", "/health/ready"] { #expect(root.text.contains(text)) }

            let command = try await system.orderctl("docter")
            #expect(command.exit == .code(64) && command.error.contains("`orderctl doctor`"), "\(command)")
            let scale = try await system.orderctl("scale", "inventory-worker=2")
            #expect(scale.exit == .code(64) && scale.error.hasSuffix("Did you mean inventory?"), "\(scale)")
            #expect(try await system.orderctl("--help").output.prefix(200).contains("To begin, run `orderctl up`"))
        }
    }

    @Test("the audit has one line for a service's backlog, and keeps the id of a dead letter")
    func backlog() async throws {
        try await OrderSystem.run(environment: ["NOTIFICATION_RATE": "0.1"]) { system in
            for _ in 1...120 { _ = try await system.order() }
            let dead = try await system.order(sku: "NEW")
            try await system.journey(of: dead, has: "inventory", "dead-lettered")
            try await system.waitForStatistics()
            let audit = try await system.orderctl("audit")
            #expect(audit.exit == .code(0) && audit.output.contains(/\nnotification: 1[0-9]{2} events waiting\n/))
            #expect(
                audit.output.contains("\(dead)  inventory: dead") && !audit.output.contains(": waiting: "),
                "\(audit)"
            )
            #expect(try await system.orderctl("audit", "--json").output.ranges(of: ": waiting: ").count >= 99)
        }
    }
}
