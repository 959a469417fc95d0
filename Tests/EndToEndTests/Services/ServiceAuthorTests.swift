import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

@Suite("Writing a service under up --program", .serialized, .throttled)
struct ServiceAuthorTests {
    @Test("print and errors are shown, and one setting permits publishing", .brokerInstalled)
    func output() async throws {
        let settings = ["JOBS_HANDLER": "database", "BROKER_PUBLISHERS": "jobs", "EVENT_TYPES": "jobs.invoiced"]
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings) { system in
            for sku in ["print", "jam", "publish"] { try await system.place(basket(sku)).accepted() }
            for text in ["| printed", "the printer is jammed"] {
                await #expect(throws: Never.self) { try await system.up.line(containing: text, within: .seconds(20)) }
            }
            try await system.prints("jobs.invoiced", "events", "list", "--type", "jobs.invoiced", within: .seconds(20))
            #expect(try await !system.orderctl("doctor").output.contains("login jobs"))
        }
    }

    @Test("up and scale say within seconds that a worker cannot start, and scale starts it after the repair", .broker)
    func brokenMigration() async throws {
        try await Terminals.run { shop in
            let marker = shop.directory.text(of: "broken")
            try Data().write(to: URL(filePath: marker))
            let up = try await shop.launch(
                "orderctl",
                ["JOBS_BROKEN_WHILE": marker],
                arguments: ["up"] + OrderSystem.onlyJobs
            )
            _ = try await up.line(containing: "jobs-worker-1 exited")
            _ = try await up.line(containing: "Not ready yet: jobs-worker-1", within: .seconds(20))
            #expect(try await up.line(containing: "jobs-worker-1 cannot start").contains("the migration jobs-1 failed"))
            for count in ["jobs=1", "jobs=2"] {
                let result = try await shop.orderctl("scale", count, "--timeout", "10")
                #expect(result.exit == .code(69) && result.error.contains("the migration jobs-1 failed"), "\(result)")
            }
            try FileManager.default.removeItem(atPath: marker)
            #expect(try await shop.orderctl("scale", "jobs=2", "--timeout", "10").exit == .code(0))
            await up.stop()
        }
    }
}
