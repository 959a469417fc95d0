import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Mistakes in commands, keys and addresses", .serialized, .broker)
struct UsageErrorTests {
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

    @Test("with the management port in RABBITMQ_URL, the advice is to check the port")
    func managementPort() async throws {
        let host = try TestBroker.current().host
        let url = host.managementURL.replacing("http://", with: "amqp://")
        let result = try await ProgramUnderTest.runOrderctl(
            ["dead-letters", "list", "inventory"],
            environment: ["RABBITMQ_URL": url]
        )
        #expect(result.error.contains("AMQP port") && !result.error.contains("amqps"), "\(result)")
    }
}
