import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite(
    "A consumer in another language",
    .serialized,
    .broker,
    .enabled(if: Python.hasPika, "pika is not installed")
)
struct PythonConsumerTests {
    @Test("an empty RABBITMQ_URL is an error, and does not stand for the default address")
    func emptyURL() async throws {
        let folder = try TemporaryDirectory("shipping")
        let program = PackageLayout.root.appending("Sources/Examples/shipping.py").string
        let result = try await ProgramUnderTest.run(
            Scenario.systemPython,
            [program],
            environment: ["RABBITMQ_URL": ""],
            in: folder.path
        )
        #expect(result.exit == .code(1) && result.error.hasPrefix("RABBITMQ_URL is empty"), "\(result)")
    }

    @Test("the short worker counts short orders and baskets once, although it is killed and they are replayed")
    func counter() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            try await shop.paste("orderctl topology apply counter")
            let arguments = ["-u", "\(PackageLayout.root)/Sources/Examples/counter.py"]
            let first = try await shop.launch(Scenario.systemPython, arguments: arguments)
            for _ in 1...20 {
                try await shop.place(orderBody(quantity: 2), at: orders.address()).accepted()
                try await shop.order("8", 3)
            }
            _ = try await first.line(containing: "Orders: ")
            _ = await first.process.kill()
            try await shop.host.publish("not JSON", properties: ["message_id": "1", "type": "order.created"])
            try await shop.paste("orderctl events replay --to counter")
            let second = try await shop.launch(Scenario.pythonWithPackages, arguments: arguments)
            try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory", "notification"])
            #expect(second.lines.last == "Orders: 40, units: 100")
            #expect(try await shop.messages(in: "counter.dead") == 1)
        }
    }

    @Test("the dead letter of a consumer that requeues names that cause, and --error selects it")
    func requeue() async throws {
        struct Letter: Decodable {}
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.paste("orderctl topology apply counter")
            // RabbitMQ 4.3 counts only the requeues of `basic.reject`.
            let program = """
                import os, pika
                channel = pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])).channel()
                for method, _, _ in channel.consume("counter"):
                    channel.basic_reject(method.delivery_tag)
                """
            _ = try await shop.launch(Scenario.systemPython, arguments: ["-c", program])
            try await shop.order()
            try await eventually("it is a dead letter") { try await shop.messages(in: "counter.dead") == 1 }
            let list = try await shop.paste("orderctl dead-letters list counter").output
            #expect(list.contains("nack with requeue"), "\(list)")
            for (text, count) in ["Without an ack: the worker crashed": 1, "expired": 0] {
                let found = try await shop.orderctl("dead-letters", "list", "counter", "--error", text, "--json")
                #expect(try decode([Letter].self, found.output).count == count, "\(text)")
            }
        }
    }

    @Test(
        "a replay directly after a failure reports a second failure, although the consumer reports no outcomes",
        arguments: ["rejection", "copy without a time"]
    )
    func failsAgainAtOnce(failure: String) async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.paste("orderctl topology apply counter")
            let program = """
                import os, pika, sys, time
                channel = pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])).channel()
                for number, (method, event, body) in enumerate(channel.consume("counter")):
                    if number == 0:
                        time.sleep(1 - time.time() % 1)  # so that the replay can begin within the same second
                    if sys.argv[1] == "rejection":
                        channel.basic_reject(method.delivery_tag, requeue=False)
                    else:
                        channel.basic_publish("counter.failures", "dead", body, event)
                        channel.basic_ack(method.delivery_tag)
                """
            _ = try await shop.launch(Scenario.systemPython, arguments: ["-c", program, failure])
            try await shop.order()
            try await eventually("it is a dead letter") { try await shop.messages(in: "counter.dead") == 1 }
            let replay = try await shop.orderctl("dead-letters", "replay", "counter", "--rate", "10")
            #expect(replay.exit == .code(1) && replay.error.contains("1 of 1 failed again"), "\(replay)")
        }
    }

    @Test("a replay in steps does not take an equal dead letter without a time for a second failure")
    func equalDeadLetters() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.paste("orderctl topology apply counter")
            let program = """
                import os, pika
                channel = pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])).channel()
                for _ in range(2):
                    channel.basic_publish("counter.failures", "dead", "{}")
                for method, _, _ in channel.consume("counter"):
                    channel.basic_ack(method.delivery_tag)
                """
            _ = try await shop.launch(Scenario.systemPython, arguments: ["-c", program])
            try await eventually("both are dead letters") { try await shop.messages(in: "counter.dead") == 2 }
            let replay = try await shop.orderctl("dead-letters", "replay", "counter", "--rate", "10")
            #expect(replay.exit == .code(0) && replay.output.contains("2 of 2 replayed"), "\(replay)")
        }
    }

    @Test(
        "a replay does not take the outcome of the failure before it for its own result",
        arguments: ["rejection", "copy without a time", "copy with an earlier time"]
    )
    func earlierOutcome(failure: String) async throws {
        try await BackOffice.run { office in
            let system = office.system
            try await system.scale("jobs=0")
            let id = try await office.post("fail")
            func state() async throws -> String {
                try await system.send(to: "\(system.state().order_service)/events/\(id)/state?service=jobs").text
            }
            let program = """
                import datetime, json, os, pika, sys, time
                channel = pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])).channel()
                channel.confirm_delivery()
                method, event, body = next(channel.consume("jobs"))
                time.sleep(1.1 - time.time() % 1)  # so that the outcome is later than the broker's whole second
                if sys.argv[1] == "copy with an earlier time":
                    earlier = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(milliseconds=20)
                    event.headers["retry-last-failed-at"] = earlier.isoformat(timespec="milliseconds")
                outcome = {"event_id": event.message_id, "event_type": event.type, "state": "dead-lettered",
                           "attempt": 1, "at": int(time.time() * 1000)}
                if sys.argv[1] == "rejection":
                    channel.basic_reject(method.delivery_tag, requeue=False)
                else:
                    channel.basic_publish("jobs.failures", "dead", body, event)
                    channel.basic_ack(method.delivery_tag)
                channel.basic_publish("orders.outcomes", "", json.dumps({"service": "jobs", "outcomes": [outcome]}),
                                      pika.BasicProperties(type="worker.outcomes", message_id="1"))
                """
            let consumer = try await ProgramUnderTest.run(
                Scenario.systemPython,
                ["-c", program, failure],
                environment: ["RABBITMQ_URL": try system.state().rabbitmq]
            )
            try #require(consumer.exit == .code(0), "\(consumer)")
            try await eventually("it is a dead letter") { try await system.messages(in: "jobs.dead") == 1 }
            try await eventually("it is finished") { try await state().contains(#""finished":true"#) }
            let replay = try await system.orderctl("dead-letters", "replay", "jobs", "--rate", "10")
            #expect(replay.exit == .code(0) && replay.output.contains("1 of 1 replayed"), "\(replay)")
            try await eventually("it is pending") { try await state().contains(#""state":"pending""#) }
        }
    }

    @Test(
        "the documented Python program packs each reserved order once although it is killed",
        // With Debian's pika, and with the current one.
        arguments: [Scenario.systemPython, Scenario.pythonWithPackages]
    )
    func everyEventOnce(python: String) async throws {
        let folder = try TemporaryDirectory("python-consumer")
        let workers = ["--notification-workers", "0", "--analytics-workers", "0"]
        try await OrderSystem.run(workers, environment: ["EVENT_TYPES": "order.reserved"]) { system in
            let first = try await start(in: folder, system, python: python)
            _ = try await first.line(containing: "Waiting for orders")
            let rejected = try await system.place(orderBody(user: 1, product: 1, quantity: 999)).accepted()
            for number in 1...300 {
                try await system.place(orderBody(user: number, product: 2)).accepted()
                // The events that the program has not acknowledged are redelivered.
                if number == 150 { _ = await first.process.kill() }
            }
            let second = try await start(in: folder, system, python: python)
            try await eventually("each order has a parcel; \(second.transcript)") {
                try await parcels(in: folder).count == 300
            }
            for order in try await system.recordedOrders().suffix(20) {
                let event = Order.Reserved(Order(order.facts), createdEventID: order.eventID, reservedAt: .now)
                let sql = "SELECT id AS x FROM events WHERE type = 'order.reserved' AND subject = '\(order.facts.id)'"
                try await system.publish(event: event, id: #require(await system.rows(sql, of: "order-service").first))
            }
            try await poison(system)
            try await repair(system)
            let wanted = try await Set(system.recordedOrders().map(\.facts.id)).subtracting([rejected])
            try await eventually("only the reserved orders have a parcel") { try await parcels(in: folder) == wanted }
            #expect((first.lines + second.lines).filter { $0.hasPrefix("Packing") }.count <= 301)
            try await cancel(system)
            _ = try await second.line(containing: "Unpacking order late")
            #expect(try await parcels(in: folder).subtracting(wanted) == ["kept"])
            #expect(second.lines.contains("Packing 1 of product PAN, 1 of product LID"))
            await second.stop()
        }
    }

    @Test("with the standard queues, it retries after a delay and reports outcomes, also from the queue of 1.3.0")
    func retries() async throws {
        let folder = try TemporaryDirectory("python-consumer")
        let workers = ["--notification-workers", "0", "--analytics-workers", "0"]
        try await OrderSystem.run(workers, environment: ["EVENT_TYPES": "order.reserved"]) { system in
            let arguments = #""x-queue-type":"quorum","x-delivery-limit":20,"x-dead-letter-exchange":"""#
            try await system.host.manage(
                "PUT",
                "queues/{vhost}/shipping",
                #"{"durable":true,"arguments":{\#(arguments),"x-dead-letter-routing-key":"shipping.dead"}}"#
            )
            #expect(try await system.orderctl("topology", "apply", "shipping").output.hasPrefix("Declared"))
            let program = try await start(in: folder, system)
            _ = try await program.line(containing: "Waiting for orders")
            let database = try Database.open(.sqlite(path: folder.text(of: "shipping.db")), migrations: [])
            defer { database.close() }
            _ = try await database.write { try $0.execute(sql: "ALTER TABLE parcels RENAME TO elsewhere") }
            let order = try await system.place(orderBody(product: 2)).accepted()
            try await system.journey(of: order, has: "shipping", "retrying", count: 2)
            try await system.prints("no such table: parcels", "jobs", "list", "shipping", "--state", "retrying")
            _ = try await database.write { try $0.execute(sql: "ALTER TABLE elsewhere RENAME TO parcels") }
            #expect(try await system.orderctl("jobs", "run", "shipping", "--all").exit == .code(0))
            try await system.journey(of: order, has: "shipping", "done")
            #expect(
                try await system.orderctl("jobs", "list", "shipping").output.contains("1 of 1 consumer not reached")
            )
            try await poison(system)
            #expect(try await system.deadLetters(of: "shipping").map(\.reason) == ["permanent"])
            await program.stop()
        }
    }

    private func start(
        in folder: TemporaryDirectory,
        _ system: OrderSystem,
        python: String = Scenario.systemPython
    ) async throws -> ProgramUnderTest {
        try await ProgramUnderTest.start(
            python,
            ["-u", "\(PackageLayout.root)/Sources/Examples/shipping.py"],
            environment: ["RABBITMQ_URL": try system.state().rabbitmq],
            in: folder.path
        )
    }

    /// One order is canceled before its reservation arrives, and one after it.
    private func cancel(_ system: OrderSystem) async throws {
        func canceled(_ id: String) -> Order.Canceled {
            Order.Canceled(.panAndLid(id), createdEventID: id, canceledAt: .now)
        }
        try await system.publish(event: canceled("early"), id: "c1")
        for id in ["early", "late", "kept"] {
            try await system.publish(
                event: Order.Reserved(.panAndLid(id), createdEventID: id, reservedAt: .now),
                id: id
            )
        }
        try await system.publish(event: canceled("late"), id: "c2")
    }

    /// An invalid event is dead-lettered, and the next one is handled.
    private func poison(_ system: OrderSystem) async throws {
        let order = try #require(try await system.recordedOrders().first).facts.id
        let properties = ["type": "order.reserved", "message_id": "poison", "correlation_id": order]
        try await system.host.publish("no order", properties: properties)
        try await system.place(orderBody(user: 301, product: 2)).accepted()
        try await eventually("the invalid event is a dead letter") {
            try await system.messages(in: "shipping.dead") == 1
        }
    }

    /// The commands for dead letters work although, without `topology apply`, there are no outcomes and no exchange for failures.
    private func repair(_ system: OrderSystem) async throws {
        #expect(try await system.orderctl("dead-letters", "discard", "shipping", "--all").exit == .code(0))
        #expect(try await system.deadLetters(of: "shipping").isEmpty)
        #expect(try await system.orderctl("dead-letters", "restore", "shipping").exit == .code(0))
        #expect(try await system.deadLetters(of: "shipping").count == 1)
        let replay = try await system.orderctl("dead-letters", "replay", "shipping", "--rate", "10")
        #expect(replay.exit == .code(1))
        #expect(replay.error.contains("1 of 1 replayed; final check: 1 of 1 failed again"), "\(replay.error)")
    }

    private func parcels(in folder: TemporaryDirectory) async throws -> Set<String> {
        let database = try Database.open(.sqlite(path: folder.text(of: "shipping.db")), migrations: [])
        defer { database.close() }
        return try await database.read { transaction in
            Set(try transaction.query(sql: "SELECT order_id FROM parcels").map { try $0.text("order_id") })
        }
    }
}

private enum Python {
    /// Under `Config/test`, the tests run and fail if pika is not installed.
    static let hasPika =
        RequiredTool.isEnforced
        || FileManager.default.fileExists(atPath: "/usr/lib/python3/dist-packages/pika")
}
