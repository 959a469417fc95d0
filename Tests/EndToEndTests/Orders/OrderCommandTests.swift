import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import SystemPackage
import TestSupport
import Testing

@Suite("The commands for orders and stock", .serialized, .broker, .tags(.postgreSQL))
struct OrderCommandTests {
    @Test("a shop imports its stock, places a file of orders, cancels one, and repairs a failure")
    func dayOfAShop() async throws {
        try await OrderSystem.run(environment: ["ORDER_CURRENCY": "GBP"]) { system in
            let shop = Shop(system: system)
            try await shop.importCatalog()
            try await shop.changeProducts()
            let ids = try await shop.submitFile()
            try await shop.show(ids)
            try await shop.cancel(ids)
            try await shop.replayEvents(of: ids[0])
            try await shop.run("audit --accepted accepted.json --complete")
            try await shop.countShelf()
            try await shop.exportStock()
            try await shop.submitWithLostResponse()
            try await shop.repairLargestOrder()
        }
    }
}

private struct Shop {
    private struct Submission: Decodable {
        struct Entry: Decodable {
            var id: String?
            var line: Int
        }
        var orders: [Entry]
        var errors: [Entry]
        var placed: Int
        var repeated: Int
    }

    private struct Product: Decodable {
        var sku: String
    }

    private static let metadata = #"{"z":1.50,"a":[1e400,"é/"],"camelCase":null}"#
    private static let reference = "A/1 +?#%"

    let system: OrderSystem

    /// Runs `orderctl` in a shell, in the directory of the system, and checks the exit code.
    @discardableResult
    func run(_ arguments: String, exit code: Int32 = 0) async throws -> FinishedProgram {
        let finished = try await ProgramUnderTest.run(
            "/bin/sh",
            ["-c", "exec \"$0\" \(arguments)", "\(PackageLayout.programs)/orderctl"],
            environment: ["UP_DIRECTORY": system.directory.text],
            in: system.directory.path
        )
        try #require(finished.exit == .code(code), "\(arguments): \(finished.error) \(finished.output.suffix(2_000))")
        return finished
    }

    private func write(_ lines: [String], to name: String) throws {
        try Data(lines.joined(separator: "\r\n").utf8).write(to: URL(filePath: system.directory.text(of: name)))
    }

    /// Waits until a command prints a text. Several spaces count as one.
    private func expect(_ arguments: String, prints text: String) async throws {
        var output = ""
        try await eventually("\(arguments) prints \(text), not: \(output.prefix(2_000))") {
            output = try await run(arguments).output.split(separator: " ").joined(separator: " ")
            return output.contains(text)
        }
    }

    func importCatalog() async throws {
        let rows = ["Name;SKU;Stock", "Kettle;KET-1;10", "Tea;0072;100", "Notebook;1;7"]
        try write(rows + ["Cup;CUP;many"], to: "bad.csv")
        try write(rows, to: "products.csv")
        #expect(try await run("stock --import bad.csv", exit: 1).error.contains("line 5"))
        let plan = try await run("stock --import products.csv --dry-run").output
        #expect(plan.contains("stock 50, name Laptop") && plan.contains("2 products would be added, 1 changed"))
        try await run("stock KET-1", exit: 1)
        try await run("stock --import products.csv")
        #expect(try await run("stock 0072 --json").output == #"[{"name":"Tea","sku":"0072","stock":100}]"#)
        #expect(try await run("stock 1 --json").output == #"[{"name":"Notebook","product_id":1,"sku":"1","stock":7}]"#)
    }

    func changeProducts() async throws {
        for sku in ["a/b c+%41?#é", ".."] {
            try await run("stock '\(sku)' --set 3", exit: 1)
            for change in ["--add 5 --name Old", "--set 0", "--add 2", "--name New"] {
                try await run("stock '\(sku)' \(change)")
            }
            #expect(try await run("stock '\(sku)' --json").output == #"[{"name":"New","sku":"\#(sku)","stock":2}]"#)
        }
    }

    func countShelf() async throws {
        let wrap = try await run("stock WRAP --set unlimited --json").output
        #expect(wrap == #"[{"name":"WRAP","sku":"WRAP","stock":null}]"#)
        #expect(try await run("stock WRAP --add 1", exit: 1).error.contains("is unlimited"))
        try write(["sku,stock", "VASE,1", "PDF,", "BAD,x"], to: "shelf.csv")
        let load = "stock --import shelf.csv --skip-bad-rows"
        let first = try await run(load).error
        #expect(first.contains("--empty-stock unlimited: PDF") && first.contains("Skipped: shelf.csv line 4"))
        let plan = try await run("\(load) --empty-stock unlimited --json").output
        #expect(plan.contains(#""previous_stock":0,"sku":"PDF","stock":null"#))

        let items = ["VASE", "WRAP", "PDF"].map { #"{"sku":"\#($0)","quantity":1,"price":1}"# }.joined(separator: ",")
        try write([#"{"items":[\#(items)]}"#], to: "vase.jsonl")
        let submission = try decode(Submission.self, await run("submit --file vase.jsonl --json").output)
        let id = try #require(submission.orders.first?.id)
        try await expect("show \(id)", prints: "status reserved")
        #expect(try await run("\(load) --on-hand").output.contains("VASE: 1 on hand, 1 reserved"))
        #expect(try await run("stock --below 1 --csv").output == "sku,name,stock\nVASE,VASE,0")
        #expect(try await run("stock VASE --set 0 --on-hand").error.contains("0 on hand, but 1 reserved"))
        #expect(try await run("stock VASE --set 4 --on-hand --json").output.contains(#""sku":"VASE","stock":3"#))
        try await run("ship \(id) --no-notify")
        try await expect("stock VASE --set 4 --on-hand", prints: "VASE VASE 4\nSubtracted 0 units")
        #expect(try await !run("stock --below 4").output.contains("VASE"))
        try await run("audit")
    }

    /// The export has more than one page.
    func exportStock() async throws {
        try write(["sku,stock"] + (1...2_100).map { "0\($0),5" }, to: "many.csv")
        let plan = try await run("stock --import many.csv --dry-run --json").output
        #expect(plan.contains(#""sku":"02100""#))
        try await run("stock --import many.csv")
        try await run(#"stock "'01" --set 2 --name "=1+1""#)
        try await run(#"stock @A --set 2 --name " 'Twas, ""#)
        let count = try decode([Product].self, await run("stock --json").output).count
        #expect(try await run("stock --csv --bom | od -An -tx1 -N4").output.hasSuffix("ef bb bf 73"))
        try await run("stock --csv >export.csv")
        let again = try await run("stock --import export.csv")
        #expect(
            again.output == "Columns: name=name, sku=sku, stock=stock\n0 products added, 0 changed, \(count) unchanged."
                && again.error.isEmpty
        )
        #expect(try await run(#"stock "'01" --csv"#).output == "sku,name,stock\n''01,'=1+1,2")
        try await run("stock --csv >/dev/full", exit: 70)
    }

    /// Returns the ids of a basket, of two equal orders, and of an order that exceeds the stock.
    func submitFile() async throws -> [String] {
        let basket = """
            {"reference":"\(Self.reference)","customer_id":"\(UUIDv7.next())","shipping":3,"metadata":\(Self.metadata),\
            "items":[{"sku":"KET-1","name":"Kettle","quantity":2,"price":24.5},{"sku":"0072","quantity":3,"price":2}]}
            """
        let twin = #"{"reference":"twin","currency":"JPY","items":[{"sku":"0072","quantity":1,"price":400}]}"#
        let bad = #"{"items":[{"sku":"KET-1","quantity":11,"price":1.001}]}"#
        try write([basket, "", twin, bad, "{", twin], to: "orders.jsonl")
        let finished = try await run("submit --file orders.jsonl --json", exit: 1)
        #expect(finished.error.contains("orders.jsonl, line 4: items[0].price"))
        let first = try decode(Submission.self, finished.output)
        #expect(first.orders.map(\.line) == [1, 3, 6] && first.errors.map(\.line) == [4, 5])

        try write([basket, twin, twin, bad.replacing("1.001", with: "1")], to: "orders.jsonl")
        let output = try await run("submit --file - --json <orders.jsonl").output
        try write([output], to: "accepted.json")
        let second = try decode(Submission.self, output)
        let ids = second.orders.compactMap(\.id)
        try #require(second.placed == 1 && second.repeated == 3)
        #expect(ids.starts(with: first.orders.compactMap(\.id)) && ids == Set(ids).sorted())
        #expect(try await run("submit --file absent.jsonl", exit: 1).error.contains("Cannot read absent.jsonl"))
        return ids
    }

    func show(_ ids: [String]) async throws {
        for text in [ids[0], "status reserved", "total 58.00", "KET-1 2 24.50 49.00 Kettle", "inventory done"] {
            try await expect("show '\(Self.reference)'", prints: text)
        }
        try await expect("show \(ids[3].uppercased())", prints: "status_reason Out of stock: KET-1")
        let twins = try await run("show twin", exit: 1).output
        #expect(twins.contains(ids[1]) && twins.contains(ids[2]) && twins.contains("400 JPY"))
        for text in ["../events", "twin&limit=1", "twin#"] {
            #expect(try await run("show '\(text)'", exit: 1).error.contains("does not exist"))
        }
    }

    func cancel(_ ids: [String]) async throws {
        try await expect("stock KET-1", prints: "Kettle 8")
        for _ in 1...2 { try await run("cancel \(ids[0]) --reason 'Wrong color'") }
        #expect(try await run("cancel \(ids[3])", exit: 1).error.contains("rejected"))
        try await run("cancel \(UUIDv7.next())", exit: 1)
        try await expect("show \(ids[0])", prints: "status canceled\nstatus_reason Wrong color")
        try await expect("stock KET-1", prints: "Kettle 10")
        try await expect("stats", prints: "GBP 0 0 0.00 0.00 1 1\nJPY 2 2 800 400 0 0")
    }

    func replayEvents(of order: String) async throws {
        struct Message: Decodable { var payload: String }
        _ = try await system.management("PUT", "queues/{vhost}/shipping", #"{"durable":true}"#)
        try await run("events replay --to shipping --order \(order)")
        let request = #"{"count":9,"ackmode":"ack_requeue_false","encoding":"auto"}"#
        let messages = try await decode(
            [Message].self,
            system.management("POST", "queues/{vhost}/shipping/get", request).text
        )
        #expect(messages.count == 2 && messages.allSatisfy { $0.payload.contains(Self.metadata) })
        for service in ["inventory", "analytics"] { try await run("events replay --to \(service)") }
        try await system.waitUntilIdle()
        for service in ["inventory", "analytics"] { #expect(try await system.deadLetters(of: service).isEmpty) }
    }

    func submitWithLostResponse() async throws {
        try write([#"{"reference":"once","items":[{"sku":"0072","quantity":1,"price":1}]}"#], to: "once.jsonl")
        let port = try #require(try system.state().order_service.split(separator: ":").last.flatMap { UInt16($0) })
        try await FaultProxy.with(upstream: port) { proxy in
            // The response to the health check is shorter than this, and that to the order is longer.
            await proxy.apply(.cut(afterBytes: 400), to: [.toClient])
            async let submission = run("submit --file once.jsonl --order-service http://127.0.0.1:\(proxy.port)")
            try await eventually("the order is stored") { try await system.orderctl("show", "once").exit == .code(0) }
            await proxy.heal()
            let output = try await submission.output
            #expect(output.contains("1 repeat"))
        }
        // This fails if two orders have the reference.
        try await run("show once")
    }

    func repairLargestOrder() async throws {
        let name = String(repeating: "n", count: 470)
        let items = (1...2_000).map { #"{"sku":"P\#($0)","name":"\#(name)","quantity":1,"price":1}"# }
        let order = #"{"reference":"large","items":[\#(items.joined(separator: ","))]}"#
        let largest = order + String(repeating: " ", count: (1 << 20) - order.utf8.count)
        try write([largest + " ", largest], to: "large.jsonl")
        let submitted = try await run("submit --file large.jsonl", exit: 1)
        #expect(submitted.output == "1 order placed, 1 bad line." && submitted.error.contains("line 1: "))
        try await expect("dead-letters groups inventory", prints: "unknown products P1, P")
        try write(["sku,name,stock"] + (1...2_000).map { "P\($0),Part,1" }, to: "parts.csv")
        #expect(try await run("stock --import parts.csv").output.contains("… and 1900 more"))
        try await run("dead-letters replay inventory --rate 10")
        try await expect("show large", prints: "status reserved")
        try await system.waitUntilIdle()
        try await system.waitForStatistics()
        #expect(try await !run("audit").output.contains("Inconclusive"))
    }
}
