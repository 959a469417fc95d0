import BrokerNode
import TestSupport
import Testing

@Suite("orderctl orders --email", .serialized, .broker, .tags(.postgreSQL))
struct OrdersEmailTests {
    @Test("orders --email finds exactly the orders that have the address, and no erased one")
    func email() async throws {
        try await OrderSystem.run(environment: OrderSystem.readerKey.merging(["LOG_LEVEL": "debug"]) { $1 }) { system in
            func find(_ flags: String...) async throws -> [String] {
                struct Order: Decodable { var id: String }
                let arguments = [
                    "orders", "--json", "--email", "MIRA_é@home.example", "--directory", system.directory.text,
                ]
                let output = try await ProgramUnderTest.run("orderctl", arguments + flags).output
                #expect(!output.contains("@"))
                return try decode([Order].self, output).map(\.id)
            }
            var ids: [String] = []
            for (name, quantity) in [("Mira_É", 1), ("mira_é", 999), ("amira_é", 1), ("miraxé", 1)] {
                let body = #"{"email":"\#(name)@home.example","items":[{"sku":"1","quantity":\#(quantity),"price":1}]}"#
                ids.append(try await system.place(body).accepted())
            }
            try await system.prints("rejected", "show", ids[1])
            #expect(try await find() == [ids[1], ids[0]])
            #expect(try await find("--limit", "1") == [ids[1]])
            #expect(try await find("--status", "rejected", "--since", "1h") == [ids[1]])
            #expect(try await find("--until", "1h") == [])
            #expect(try await system.orderctl("orders", "--email", "").exit == .code(64))
            #expect(
                try await system.orderctl("orders", "--email", "ada@customers.example").error.contains("--customer")
            )
            try await system.expectRefusalOfReader("orders", "--email", "mira_é@home.example")
            #expect(system.up.count("home.example") == 0)

            try await system.change(
                "order-service",
                "INSERT INTO pending_erasures VALUES ('\(ids[0])', NULL, 'mira_é@home.example')"
            )
            try await system.change("order-service", "UPDATE orders SET email = NULL WHERE id = '\(ids[0])'")
            #expect(try await find() == [ids[1]])
            #expect(try await system.orderctl("erase", "--email", "mira_é@home.example").exit == .code(0))
            #expect(try await find() == [])
        }
    }
}
