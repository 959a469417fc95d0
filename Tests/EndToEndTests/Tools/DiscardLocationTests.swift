import BrokerNode
import TestSupport
import Testing

@Suite("Discards, as seen from another folder or machine", .serialized, .broker)
struct DiscardLocationTests {
    @Test("no command takes a discarded event for a lost one")
    func discarded() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            let inventory = try await shop.startReady("inventory-worker")
            try await shop.startReady("notification-worker")
            try await shop.waitForOutcome("dead-lettered", of: shop.order("99"), at: "inventory")
            #expect(try await shop.paste("orderctl dead-letters discard inventory --all").error.isEmpty)
            try await shop.finding("no loss found at inventory, notification: 1 event")

            let addresses = try await shop.addresses(of: ["ORDER_SERVICE_URL": orders, "INVENTORY_URL": inventory])
            // The first command creates an empty database in that folder.
            let laptop = try TemporaryDirectory("laptop")
            _ = try await ProgramUnderTest.run(
                "orderctl",
                ["dead-letters", "restore", "inventory"],
                environment: addresses,
                in: laptop.path
            )
            let remote = try await ProgramUnderTest.run(
                "orderctl",
                ["doctor", "--json"],
                environment: addresses,
                in: laptop.path
            )
            let warning = try #require(try DoctorFinding.aboutEvents(in: remote).first)
            #expect(remote.exit == .code(0) && warning.state == "warning", "\(remote)")
            #expect(
                warning.detail.contains(/discarded.*purge.*DASHBOARD_DATABASE/)
                    && !remote.output.contains("events replay")
            )

            let doctor = "mkdir -p other/.run; cd other; orderctl doctor --directory ../.run"
            #expect(try await shop.paste(doctor).output.contains("no loss found at inventory"))

            // Releases before 1.7.0 stored a discard in the current folder.
            try await shop.paste("mv .run/dashboard.db* other/.run")
            #expect(
                try await shop.paste("orderctl events replay --to inventory --dry-run").error
                    .contains("DASHBOARD_DATABASE")
            )
            #expect(try await shop.paste(doctor).output.contains("no loss found at inventory"))
            let restore = "orderctl dead-letters restore inventory --directory ../.run"
            let setting = "DASHBOARD_DATABASE=sqlite:.run/dashboard.db"
            #expect(try await shop.paste("cd other; \(restore)").error.contains(setting))
            #expect(try await shop.paste("cd other; \(setting) \(restore)").output == "1 message restored.")
        }
    }

    @Test(
        "with addresses only, the dashboard reports a purged dead letter, --missing says how to send it, and repairs warn"
    )
    func addressesOnly() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            let inventory = try await shop.startReady("inventory-worker")
            try await shop.waitForOutcome("dead-lettered", of: shop.order("99"), at: "inventory")
            try await shop.purge("inventory.dead")
            var settings = try await shop.addresses(of: ["ORDER_SERVICE_URL": orders, "INVENTORY_URL": inventory])
            settings["DASHBOARD_CHECK_INTERVAL"] = "2s"
            let remote = "cd laptop; export \(settings.map { "\($0)='\($1)'" }.joined(separator: " "));"
            let dashboard = try await shop.launch(
                "orderctl",
                settings,
                arguments: ["dashboard", "--port", "0"],
                in: "laptop"
            )
            await #expect(throws: Never.self) {
                try await dashboard.line(containing: "inventory: 1 event is missing", within: .seconds(90))
            }

            let replay = try await shop.paste("\(remote) orderctl events replay --to inventory --missing")
            let command = replay.error.firstMatch(of: /as unknown.*run: (.*)/)?.1 ?? ""
            #expect(try await shop.paste("\(remote) \(command)").output.hasPrefix("1 event replayed"), "\(replay)")

            try await shop.waitForOutcome("dead-lettered", of: shop.order("98"), at: "inventory")
            let id = try await shop.rows("SELECT MAX(id) AS x FROM events", of: "order-service")[0]
            for repair in ["edit inventory --id \(id)", "discard inventory --all"] {
                let result = try await shop.paste("\(remote) echo {} | orderctl dead-letters \(repair)")
                #expect(result.error.contains(/Warning: .*DASHBOARD_DATABASE/), "\(result)")
            }
        }
    }

    @Test("in the system's folder, a purged dead letter is a loss, although no dashboard has ever run")
    func purged() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker", "notification-worker"] {
                try await shop.startReady(program)
            }
            try await shop.waitForOutcome("dead-lettered", of: shop.order("99"), at: "inventory")
            try await shop.purge("inventory.dead")
            #expect(try await shop.finding("inventory: 1 event is missing").state == "problem")
        }
    }
}
