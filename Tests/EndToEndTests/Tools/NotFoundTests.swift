import BrokerNode
import TestSupport
import Testing

@Suite("What orderctl makes of the status 404", .serialized, .broker)
struct NotFoundTests {
    @Test("a wrong path in an address is an error, and not an empty result or a missing object")
    func wrongPath() async throws {
        try await Terminals.run { shop in
            let programs = [
                "ORDER_SERVICE_URL": try await shop.startReady("order-service"),
                "INVENTORY_URL": try await shop.startReady("inventory-worker"),
            ]
            let order = try await shop.order()
            let right = try await shop.addresses(of: programs)
            let cases: [(setting: String, arguments: [String])] = [
                ("ORDER_SERVICE_URL", ["orders"]), ("ORDER_SERVICE_URL", ["orders", "--csv"]),
                ("ORDER_SERVICE_URL", ["show", order]), ("ORDER_SERVICE_URL", ["show", "WEB-1"]),
                ("ORDER_SERVICE_URL", ["events", "show", order]), ("INVENTORY_URL", ["stock", "1", "--add", "1"]),
                ("ORDER_SERVICE_URL", ["cancel", order]), ("INVENTORY_URL", ["stock"]),
            ]
            for (setting, arguments) in cases {
                let wrong = right.merging([setting: "/api"], uniquingKeysWith: +)
                let run = try await ProgramUnderTest.runOrderctl(arguments, environment: wrong)
                #expect(run.exit == .code(69) && run.output.isEmpty && run.error.contains(setting), "\(run)")
            }
            let wrong = right.merging(["INVENTORY_URL": "/api"], uniquingKeysWith: +)
            let erase = try await ProgramUnderTest.runOrderctl(["erase", "--customer", "1"], environment: wrong)
            #expect(erase.exit == .code(69) && "\(erase)".contains("correct INVENTORY_URL"), "\(erase)")
            let unknown = ["show", "01a20462-e1c0-7000-9d3e-5b1f6a7c2e44"]
            #expect(try await ProgramUnderTest.runOrderctl(unknown, environment: right).exit == .code(1))
        }
    }

    @Test("behind a proxy that passes only some paths, audit names those that it lacks")
    func proxy() async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service")
            let worker = try await shop.startReady("inventory-worker")
            let settings = try await shop.addresses(of: ["INVENTORY_URL": worker])
            try await shop.waitForOutcome("done", of: shop.order(), at: "inventory")
            func audit(alsoPassing paths: [String]) async throws -> FinishedProgram {
                let arguments = [try await service.address(), "/orders", "/events"] + paths
                return try await PythonServer.run("some_paths_only", arguments) { proxy in
                    try await shop.orderctl(
                        "audit",
                        "--order-service",
                        "http://127.0.0.1:\(proxy.port)",
                        settings: settings
                    )
                }
            }
            let refused = try await audit(alsoPassing: [])
            #expect(refused.exit == .code(69))
            let advice = try #require(refused.error.firstMatch(of: /proxy.*/), "\(refused)").0
            let repaired = try await audit(alsoPassing: advice.matches(of: /\/[a-z\/]+/).map { String($0.0) })
            #expect(repaired.exit == .code(0), "\(repaired)")
        }
    }

    @Test("an export fails if a later page is not found")
    func laterPage() async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service")
            _ = try await concurrently(501) { _ in try await shop.order() }
            try await PythonServer.run("first_page_only", [service.address()]) { proxy in
                let run = try await shop.orderctl(
                    "orders",
                    "--csv",
                    "--order-service",
                    "http://127.0.0.1:\(proxy.port)"
                )
                #expect(run.exit == .code(69) && run.error.contains("The output is incomplete."), "\(run.error)")
            }
        }
    }
}
