import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("orderctl events replay --again", .serialized, .broker)
struct ReplayAgainTests {
    @Test("webhooks sends a handled event again with its id, also through retries and dead letters; others refuse")
    func again() async throws {
        try await PythonServer.runEndpoint { endpoint in
            let settings = endpoint.endpointSettings.merging(["RETRY_DELAYS": "100ms"]) { $1 }
            try await OrderSystem.run(environment: settings) { system in
                _ = try await system.place(orderBody()).accepted()
                try await eventually("it is sent") { try await system.count("event_receipts", of: "webhooks") == 1 }

                let plain = try await system.orderctl("events", "replay", "--to", "webhooks")
                #expect(plain.output.hasSuffix("has already handled have no effect; --again sends them again."))
                let refused = try await system.orderctl("events", "replay", "--to", "inventory", "--again")
                #expect(refused.exit == .code(1) && refused.error.contains("inventory does not permit --again"))

                try endpoint.control(#"{"status":422}"#)
                let sent = try await system.orderctl("events", "replay", "--to", "webhooks", "--again")
                #expect(sent.output == "1 event replayed to webhooks.")
                try await eventually("it is a dead letter") { try await system.deadLetters(of: "webhooks").count == 1 }
                try endpoint.control("{}")
                _ = try await system.orderctl("dead-letters", "replay", "webhooks")
                try await eventually("it is sent again") { try endpoint.deliveries().count { $0.status == 200 } == 2 }

                let deliveries = try endpoint.deliveries()
                #expect(deliveries.count { $0.status == 422 } >= 2 && deliveries.allSatisfy(\.verified))
                #expect(Set(deliveries.map(\.id)).count == 1 && Set(deliveries.map(\.body)).count == 1)
                #expect(try await system.orderctl("audit").output.contains("CLEAN"))
            }
        }
    }
}
