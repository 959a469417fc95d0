import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@testable import Operations
@testable import OrderCtl

@Suite("orderctl audit", .withoutDatabase)
struct AuditTests {
    @Test("the client's record has ids or JSON in each line; a line without an id is an error")
    func record() throws {
        let ids = (0..<4).map { _ in UUIDv7.next().description }
        let directory = try TemporaryDirectory()
        func orders(_ text: String) throws -> Set<String> {
            try Data(text.utf8).write(to: URL(filePath: directory.text(of: "record")))
            return try AcceptedOrders.read(directory.text(of: "record"))
        }
        let text = """
            \(ids[2])
            \(ids[0].uppercased())

            {"accepted":2,"orders":[{"id":"\(ids[1])"},{"id":"\(ids[2])"}]}
            {"status":"success","order":{"id":"\(ids[3])"}}

            """
        #expect(try orders(text) == Set(ids))
        #expect(try orders("").isEmpty)
        #expect(try orders(#"{"orders":[],"accepted":0}"#).isEmpty)
        #expect(try orders(#"{"orders":[{"id":"\#(ids[0])","reference":"\#(ids[1])"}]}"#) == [ids[0]])
        let error = #expect(throws: CommandError.self) { try orders("\(ids[0])\nnonsense") }
        #expect(error?.code == 78 && error?.message.contains("line 2") == true)
    }

    @Test(
        "receipts are found in any number of pages, and those without an event are reported",
        arguments: [1, 2, 9]
    )
    func receipts(pageSize: Int) async throws {
        let states = ["b": "done", "c": "done", "e": "rejected", "f": "done"]
        let ids = states.keys.sorted()
        func reader(after id: String? = nil) -> ReceiptReader {
            ReceiptReader(after: id) { after in
                let page = ids.filter { $0 > after ?? "" }.prefix(pageSize)
                let receipts = page.map { Receipt(eventId: $0, state: states[$0] ?? "") }
                return Receipt.Page(receipts: receipts, next: page.count == pageSize ? page.last : nil)
            }
        }
        var all = reader()
        var found: [String] = []
        var strays: [String] = []
        for event in ["a", "c", "d", "e", "g"] {
            let (state, before) = try await all.receipt(for: event)
            found.append(state ?? "-")
            strays += before
        }
        #expect(found == ["-", "done", "-", "rejected", "-"] && strays == ["b", "f"])
        var late = reader(after: "c")
        #expect(try await late.receipt(for: "e").state == "rejected")
    }

    @Test("the sums show an effect that was applied twice, or never")
    func sums() throws {
        var expected = AuditSums()
        for (quantity, total) in [(2, "2.50"), (3, "10")] {
            let json = """
                {"id":"e","type":"order.created","version":1,"source":"/order-service","subject":"o","time":"","state":"",
                "data":{"id":"o","user_id":1,"product_id":7,"quantity":\(quantity),"price":1,"total":\(total),
                "currency":"USD","created_at":"2026-01-02T03:04:05.678Z"}}
                """
            let event = try LoggedEvent(try JSONValue(Array(json.utf8)))
            for service in ["inventory", "analytics", "notification"] { expected.add(event, service) }
        }
        #expect(
            expected
                == AuditSums(sold: [Array("7".utf8): 5], counted: ["USD": .init(orders: 2, items: 5, cents: 1_250)])
        )
        #expect(expected.differences(from: expected).isEmpty)
        let found = AuditSums(
            sold: [Array("7".utf8): 8, Array("8".utf8): 0],
            counted: ["USD": .init(orders: 1, items: 2, cents: 250)]
        )
        let differences = found.differences(from: expected)
        #expect(differences.map(\.0) == [.double, .missing])
        #expect(differences[0].detail == "items of product 7 deducted: 8; items in the receipts: 5")
        #expect(differences[1].detail.hasPrefix("orders, items, revenue in the statistics: 1, 2, 2.50 USD;"))
    }

    @Test(
        "an order is in the sums until it is undone, in any order of the receipts",
        arguments: [
            ("inventory", "created", 1), ("inventory", "canceled", 0), ("inventory", "created canceled", 0),
            ("inventory", "canceled created", 0), ("inventory", "refused canceled", 0), ("analytics", "created", 1),
            ("inventory", "created shipped", 1), ("inventory", "shipped created", 1),
            ("analytics", "rejected created", 0), ("analytics", "created rejected canceled", 0),
        ] as [(String, String, Int64)]
    )
    func baskets(service: String, receipts: String, count: Int64) throws {
        let id = UUIDv7.next()
        let skus = ["\u{E9}", "e\u{301}", "\u{E9}"]
        let items = skus.map { #"{"sku":"\#($0)","quantity":2,"price":1}"# }.joined(separator: ",")
        var orders = AuditedOrders()
        for receipt in receipts.split(separator: " ") {
            let types = ["canceled": "order.canceled", "rejected": "inventory.rejected", "shipped": "order.shipped"]
            let type = types[String(receipt)] ?? "order.created"
            let json = """
                {"id":"e","type":"\(type)","version":2,"source":"","subject":"\(id)","time":"","state":"",
                "data":{"id":"\(id)","items":[\(items)],"total":7,"currency":"EUR","created_at":""}}
                """
            let event = try LoggedEvent(try JSONValue(Array(json.utf8)))
            orders.recordReceipt(for: event, of: service, isDone: receipt != "refused")
        }
        let stock = AuditSums(sold: [Array(skus[0].utf8): 4 * count, Array(skus[1].utf8): 2 * count])
        let revenue = AuditSums(counted: ["EUR": .init(orders: count, items: 6 * count, cents: 700 * count)])
        #expect(orders.sums.differences(from: service == "inventory" ? stock : revenue).isEmpty)
    }

    @Test("waiting orders and dead letters are not findings; the list is limited, the counts are not")
    func report() {
        var report = AuditReport()
        report.count(.waiting, "inventory", "w", "in a queue")
        report.count(.dead, "inventory", "d", "why")
        #expect(report.clean && report.text.contains("w  inventory: waiting: in a queue"))
        #expect(report.text.hasSuffix("\nCLEAN: 0 missing, 0 double"))
        for number in 1...150 { report.add(.missing, "inventory", "m\(number)", "gone") }
        #expect(report.text.contains("… 150 in total"))
        #expect(report.text.hasSuffix("\nNOT CLEAN: 150 missing, 0 double"))
    }
}
