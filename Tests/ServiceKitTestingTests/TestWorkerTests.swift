import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import ServiceKitTesting
import Synchronization
import TestSupport
import Testing

@Suite("A service that uses only the public API, in a test")
struct TestWorkerTests {
    @Test("a side effect outside onCommit happens twice, and the writes once", arguments: [true, false])
    func repeats(isRepeating: Bool) async throws {
        let runs = Atomic(0)
        let commits = Atomic(0)
        let program = notes { worker in
            worker.on(Order.Created.self) { order, tx in
                runs.add(1, ordering: .relaxed)
                tx.onCommit { commits.add(1, ordering: .relaxed) }
                try tx.enqueue(sql: "INSERT INTO notes VALUES (\(order.id))")
                try tx.publish(Charged(order.order))
                return .done
            }
        }
        let worker = try await TestWorker(program, repeatsWrites: isRepeating)
        let order = Order.Created.example()
        #expect(try await worker.deliver(order) == .done)
        #expect(runs.load(ordering: .relaxed) == (isRepeating ? 2 : 1))
        #expect(commits.load(ordering: .relaxed) == 1)
        #expect(try await worker.notes == [order.id])
        #expect(try await worker.published(Charged.self) == [Charged(order.order)])
    }

    @Test("a handler receives the id and the attempt of its event")
    func context() async throws {
        let program = notes { worker in
            worker.on(Order.Created.self) { _, _, context in .done("\(context.eventID) \(context.attempt)") }
            worker.on(Order.Canceled.self, key: \.customerID) { _, _, context in .done(context.eventID) }
        }
        let worker = try await TestWorker(program)
        #expect(try await worker.deliver(Order.Created.example(), id: "a", attempt: 3) == .done("a 3"))
        #expect(try await worker.deliver(Order.Canceled.example(), id: "b") == .done("b"))
        await #expect(throws: UndecodableEvent("the worker has no handler for inventory.rejected")) {
            try await worker.deliver(Order.Rejected.example())
        }
    }

    @Test("an erasure runs every function that is registered for it")
    func erasure() async throws {
        let program = notes { worker in
            for table in ["points", "coupons"] {
                worker.onErasure { ids, tx in try tx.execute(sql: "INSERT INTO notes VALUES (\(table + ids[0]))") }
            }
        }
        let worker = try await TestWorker(program)
        let response = try await worker.request("/erasures/purge", method: "POST", json: #"{"customer_ids":["@a"]}"#)
        #expect(response.status == 200)
        #expect(try await worker.notes == ["coupons@a", "points@a"])
    }

    @Test("two handlers of one type prevent the start")
    func twoHandlers() async throws {
        let program = notes { worker in
            worker.on(Order.Created.self) { _, _ in .done }
            worker.onExternalWithoutReceipt(ShortOrderCreated.self) { _, _ in .done }
        }
        let error = await #expect(throws: StartError.self) { try await TestWorker(program) }
        #expect(error?.explanation == "two handlers are registered for order.created; combine them into one")
    }

    @Test("a table that expires after a handler is registered, or a second durable handler, prevents the start")
    func mistakes() async throws {
        let late = notes { worker in
            worker.on(Order.Created.self) { _, _ in .done }
            worker.expireOrders(in: "notes", id: "text")
        }
        let twice = notes { worker in
            worker.onBatchReportingDurably(Order.Created.self) { events, _ in events.map { _ in .done } }
            worker.onBatchReportingDurably(Order.Canceled.self) { events, _ in events.map { _ in .done } }
        }
        for (program, text) in [(late, "expireOrders"), (twice, "only one handler")] {
            let error = await #expect(throws: StartError.self) { try await TestWorker(program) }
            #expect(error?.explanation.contains(text) == true)
        }
    }

    @Test("settings come from the test, and are checked")
    func settings() async throws {
        let program = WorkerProgram(service: "notes", summary: "") { reader in
            reader.integer("notes.limit", in: 1...10, default: 1, "a limit")
        } setUp: { limit, worker in
            worker.on(Order.Created.self) { _, _ in .done("\(limit)") }
        }
        let worker = try await TestWorker(program, settings: ["notes.limit": "7"])
        #expect(try await worker.deliver(Order.Created.example()) == .done("7"))
        for invalid in [["notes.limit": "11"], ["notes.limt": "7"]] {
            await #expect(throws: SettingsError.self) { try await TestWorker(program, settings: invalid) }
        }
    }

    @Test("routes, metrics and health checks")
    func routes() async throws {
        let program = notes { worker in
            let added = worker.metrics.counter("notes_total", help: "Notes that were added.", labels: ["by": "http"])
            worker.health.register("ink") { .failing("empty") }
            worker.routes.put("/notes/{text}") { [database = worker.database] _, context in
                let text = try context.pathParameter("text")
                guard text != "secret" else { throw HTTPProblem(.forbidden, "No secrets.") }
                try await database.write { try $0.enqueue(sql: "INSERT INTO notes VALUES (\(text))") }
                added.increment()
                return JSONResponse(["price": Money(minorUnits: 10)], status: .created)
            }
        }
        let worker = try await TestWorker(program)
        let created = try await worker.request("/notes/caf%C3%A9%2F1", method: "PUT")
        #expect(created.status == 201 && created.body == #"{"price":0.1}"#)
        #expect(try await worker.notes == ["café/1"])
        for (text, status) in [("secret", 403), ("%FF", 422), ("%00", 422)] {
            #expect(try await worker.request("/notes/\(text)", method: "PUT").status == status)
        }
        #expect(try await worker.request("/nothing").status == 404)
        #expect(try await worker.request("/metrics").body.contains(#"notes_total{by="http"} 1"#))
        let health = try await worker.request("/health/ready")
        #expect(health.status == 503 && health.body.contains(#""ink":"empty""#))
    }
}
