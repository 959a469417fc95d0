import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("One terminal per program", .serialized, .broker, .tags(.rabbitMQ4))
struct StartedByHandTests {
    private static let programs = ["order-service", "inventory-worker", "notification-worker"]

    @Test(
        "in each order of starting, stock and confirmations are exact",
        arguments: [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]]
    )
    func anyOrder(order: [Int]) async throws {
        try await Terminals.run { shop in
            var (running, orders): ([Int: ProgramUnderTest], Int) = ([:], 0)
            for index in order {
                running[index] = try await shop.start(Self.programs[index])
                guard running[0] != nil else { continue }
                for _ in 1...3 { try await shop.order() }
                orders += 3
                try await eventually("they are published") { running[0]?.count("Published to") == orders }
            }
            try await eventually("all are reserved and confirmed") {
                try await shop.count("orders WHERE status = 'reserved'", of: "order-service") == orders
                    && running[2]?.count("Sending email") == orders
            }
            #expect(try await shop.stock() == 50 - orders)
        }
    }

    @Test("an order reaches inventory although the order service restarts before it can publish")
    func restartBeforePublishing() async throws {
        try await Terminals.run { shop in
            let offline = try await shop.start("order-service", ["RABBITMQ_URL": "amqp://127.0.0.1:1"])
            try await shop.order("1", 2)
            await offline.stop()
            try await shop.start("notification-worker")
            _ = try await shop.start("order-service").line(containing: "Published to")
            try await shop.start("inventory-worker")
            try await eventually("the stock is reduced") { try await shop.stock() == 48 }
        }
    }

    @Test("outside compose, the container's order service declares the main queues", arguments: [false, true])
    func container(isCompose: Bool) async throws {
        try await Terminals.run { shop in
            let file = shop.directory.text(of: "url")
            try Data(shop.host.url.utf8).write(to: URL(filePath: file))
            var settings = ["RABBITMQ_URL_FILE": file]
            if isCompose { settings["ORDER_EVENTS_TOPOLOGY_DECLARED"] = "1" }
            let entry = PackageLayout.configuration.appending("container/entry").string
            let service = try await shop.launch(entry, settings, arguments: ["\(PackageLayout.programs)/order-service"])
            try await eventually("it is ready") { try await shop.get("/health/ready", of: service).status == 200 }
            #expect(try await shop.management("GET", "queues/{vhost}/inventory").status == (isCompose ? 404 : 200))
        }
    }

    @Test("after its queue is deleted, an order service with only posted events holds its outbox, and doctor says so")
    func heldOutbox() async throws {
        try await Terminals.run { shop in
            let settings = ["EVENT_TYPES": "export.requested"]
            let first = try await shop.startReady("order-service", settings)
            let posted = try await shop.orderctl("events", "publish", "export.requested", "--data", "{}")
            try #require(posted.exit == .code(0), "\(posted)")
            try await eventually("it is published") { try await shop.count("outbox", of: "order-service") == 0 }
            #expect(try await !shop.orderctl("doctor").output.contains("holds its outbox"))
            await first.stop()
            for queue in ["order-service", "inventory"] {
                try await shop.host.manage("DELETE", "queues/{vhost}/\(queue)")
            }

            let second = try await shop.startReady("order-service", settings)
            let held = try await shop.orderctl("events", "publish", "export.requested", "--data", #"{"held":true}"#)
            try #require(held.exit == .code(0), "\(held)")
            let doctor = try await shop.orderctl("doctor")
            #expect(doctor.output.contains(/holds its outbox.* ends in [0-9]+ s/), "\(doctor)")
            #expect(try await shop.count("outbox", of: "order-service") == 1)
            #expect(try await shop.waiting(in: "inventory") == 0)

            try await shop.startReady("notification-worker")
            try await eventually(within: .seconds(70), "the hold ends") { second.count("events that were held") == 1 }
            try await eventually("the event is published") { try await shop.waiting(in: "inventory") == 1 }
        }
    }

    @Test("an order service that may not declare the queues works, and later ones do not bring a queue back")
    func onlyOnce() async throws {
        try await Terminals.run { shop in
            let permissions = #"{"configure":"^order","write":"^order","read":"^order"}"#
            let url = try await shop.host.setUser(password: "secret", permissions: permissions)
            let limited = try await shop.startReady("order-service", ["RABBITMQ_URL": url])
            try await shop.startReady("inventory-worker")
            try await shop.order()
            try await eventually("it is reserved") { try await shop.stock() == 49 }
            await limited.stop()
            try await shop.startReady("order-service")
            #expect(try await shop.management("GET", "queues/{vhost}/notification").status == 404)
        }
    }

    @Test("a new order service does not bind another application's queue, but a worker binds its own")
    func foreignQueue() async throws {
        try await Terminals.run { shop in
            try await shop.host.manage("PUT", "queues/{vhost}/notification", #"{"durable":true}"#)
            try await shop.host.manage("PUT", "queues/{vhost}/inventory.dead", #"{"durable":true}"#)
            let service = try await shop.startReady("order-service")
            try await shop.order()
            _ = try await service.line(containing: "Published to")
            #expect(try await shop.waiting(in: "inventory") == 1)
            let bindings = try await shop.host.manage("GET", "queues/{vhost}/notification/bindings")
            #expect(!bindings.contains("orders.events"))
            #expect(service.count("is not bound") == 1, "\(service.transcript)")

            let worker = try await shop.startReady("notification-worker")
            try await shop.order()
            _ = try await worker.line(containing: "Sending email")
        }
    }

    @Test("erase says what to do about a service that has never run")
    func eraseWithoutNotification() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker")
            try await shop.order()
            let first = try await shop.orderctl("erase", "--email", "ann@example.com")
            #expect(first.exit == .code(69))
            for text in ["Start notification-worker", "services retire notification --force", "all customers"] {
                #expect(first.error.contains(text), "\(first.error)")
            }
            #expect(try await shop.orderctl("services", "retire", "notification", "--force").exit == .code(0))
            #expect(try await shop.orderctl("erase", "--email", "ann@example.com").exit == .code(0))
        }
    }

    @Test("without RABBITMQ_URL, orderctl uses the broker of the programs that it has found")
    func brokerOfFolder() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let unset = ["RABBITMQ_URL": "", "MANAGEMENT_URL": ""]
            let result = try await shop.orderctl("dead-letters", "list", "inventory", settings: unset)
            let port = try #require(shop.host.url.firstMatch(of: /@[^\/]+(:[0-9]+)/)?.1)
            #expect(result.exit == .code(69), "\(result)")
            #expect(result.error.contains(port) && result.error.contains("RABBITMQ_URL"), "\(result)")
        }
    }

    @Test("orderctl finds the programs of its folder, and does not miss a service that has never run")
    func tools() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let inventory = try await shop.startReady("inventory-worker")
            try await shop.order()
            try await eventually("doctor only warns about the waiting email") {
                let doctor = try await shop.orderctl("doctor")
                return doctor.exit == .code(0) && doctor.output.contains("1 message, but no consumer")
            }
            _ = try await shop.startReady("notification-worker").line(containing: "Sending email")
            let results = [
                try await shop.orderctl("stock", "1", "--add", "5"), try await shop.orderctl("doctor"),
                try await shop.orderctl("audit"), try await shop.orderctl("events", "replay", "--to", "inventory"),
            ]
            for result in results {
                #expect(result.exit == .code(0) && !result.output.contains("analytics"), "\(result)")
            }
            #expect(try await shop.stock() == 54)
            let key = try FileManager.default.attributesOfItem(atPath: shop.directory.text(of: ".run/operator.key"))
            #expect(key[.posixPermissions] as? UInt == 0o600)

            for other in [["ORDER_SERVICE_URL": "http://127.0.0.1:1"], ["RABBITMQ_URL": "amqp://127.0.0.1:1"]] {
                #expect(
                    try await shop.orderctl("stock", settings: other).error.contains("address of inventory is unknown")
                )
            }
            await inventory.stop()
            try await shop.order()
            try await eventually("a stopped service is a problem") {
                try await shop.orderctl("doctor").exit == .code(1)
            }
        }
    }

    @Test("orderctl does not mix the programs of two systems in one folder")
    func twoSystems() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker")
            try await shop.start("analytics-worker", ["RABBITMQ_URL": "amqp://127.0.0.1:1/second"])
            #expect(try await shop.orderctl("stats").error.contains("address of analytics is unknown"))
            #expect(try await shop.orderctl("stock").exit == .code(0))
            let unset = ["RABBITMQ_URL": ""]
            #expect(try await shop.orderctl("stock", settings: unset).error.contains("address of inventory is unknown"))
        }
    }

    @Test(
        "no key is created with http.keys, on an address other than loopback, or in a read-only folder",
        arguments: [["HTTP_KEYS": "open"], ["ADMIN_HOST": "0.0.0.0"], ["UP_DIRECTORY": "/proc/self"]]
    )
    func noKey(settings: [String: String]) async throws {
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            let worker = try await shop.launch("inventory-worker", settings)
            _ = try await worker.line(containing: "established", "inventory-worker consume")
            #expect(!FileManager.default.fileExists(atPath: shop.directory.text(of: ".run/operator.key")))
            #expect(worker.count("Cannot register") == 0)
        }
    }
}
