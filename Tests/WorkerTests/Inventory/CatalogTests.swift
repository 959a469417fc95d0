import FoundationEssentials
import ProductCatalog
import ServiceKit
import TestSupport
import Testing

@testable import InventoryWorker

@Suite("The catalog", .withoutDatabase)
struct CatalogTests {
    private let directory: TemporaryDirectory
    private var path: String { directory.text(of: "c.csv") }

    init() throws {
        directory = try TemporaryDirectory("catalog")
    }

    private func load(_ text: String) throws -> [CatalogProduct] {
        try text.write(toFile: path, atomically: false, encoding: .utf8)
        return try Catalog.load(path)
    }

    private func problems(_ text: String) -> [String] {
        let error = #expect(throws: SettingsError.self) { try load(text) }
        return error?.problems.map { $0.replacing(path, with: "c.csv") } ?? []
    }

    @Test("quotes, commas, byte order mark, CRLF and blank lines are supported")
    func forms() throws {
        let text =
            "\u{FEFF}product_id,name,stock\r\n1,Laptop,50\r\n\r\n2,\"Cable, \"\"fast\"\"\",0\n3,Café ☕️,7"
        #expect(
            try load(text) == [
                CatalogProduct(sku: "1", name: "Laptop", stock: 50),
                CatalogProduct(sku: "2", name: "Cable, \"fast\"", stock: 0),
                CatalogProduct(sku: "3", name: "Café ☕️", stock: 7),
            ]
        )
    }

    @Test("every invalid line is reported with its rule")
    func allBadLines() {
        let text = """
            product_id,name,stock
            0,Laptop,50
            2,A\u{1B}B,5
            3,Mouse,1000000001
            4,Mouse
            ,Mouse,1
            5,Mouse,1
            5,Again,2
            6,Mouse,1.5
            """
        #expect(
            problems(text) == [
                "c.csv line 2: product_id must be a positive integer",
                "c.csv line 3: name must be one line of 1 to 200 bytes",
                "c.csv line 4: stock must be an integer from 0 to 1000000000, or unlimited, but is \"1000000001\"",
                "c.csv line 5: must have 3 fields, has 2",
                "c.csv line 8: product_id 5 is already on line 7",
                "c.csv line 9: stock must be an integer from 0 to 1000000000, or unlimited, but is \"1.5\"",
            ]
        )
    }

    @Test(
        "malformed CSV is refused with the line number",
        arguments: [
            ("", 1), ("id,name,stock\n", 1), ("product_id,name,stock\n1,\"Lap\ntop,5", 2),
            ("product_id,name,stock\n1,\"La\"p,5", 2),
        ]
    )
    func malformed(text: String, line: Int) {
        let problem = problems(text).first
        #expect(problem?.hasPrefix("c.csv line \(line): ") == true, "\(problem ?? "none")")
    }

    @Test("a file that cannot be read is reported with exit code 78")
    func missing() {
        let error = #expect(throws: SettingsError.self) { try Catalog.load("/nowhere/c.csv") }
        #expect(error?.problems == ["catalog.file: /nowhere/c.csv cannot be read: No such file or directory"])
        #expect(error?.exitCode == .settings)
    }

    @Test("the shipped catalog has at least ten products, and product 1 is a laptop with a stock of 50")
    func shippedFile() throws {
        let products = try Catalog.load(PackageLayout.catalog)
        #expect(products.count >= 10)
        #expect(products.first == CatalogProduct(sku: "1", name: "Laptop", stock: 50))
    }

    @Test("instances that start at the same time add each product once; later starts do not change the stock")
    func concurrentStarts() async throws {
        let catalog = (1...200).map { CatalogProduct(sku: "\($0)", name: "P\($0)", stock: 10) }
        let worker = try await WorkerFixture("inventory", migrations: Stock.migrations) { _ in }
        let added = try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 0..<4 {
                group.addTask {
                    let database = try Database.open(worker.database.location, migrations: [])
                    return try await Stock.add(catalog, to: database)
                }
            }
            return try await group.reduce(0, +)
        }
        #expect(added == 200)
        let changed = [
            CatalogProduct(sku: "1", name: "Renamed", stock: 99), CatalogProduct(sku: "201", name: "New", stock: 5),
        ]
        #expect(try await Stock.add(changed, to: worker.database) == 1)
        #expect(try await worker.number("SELECT stock FROM stock WHERE sku = '1'") == 10)
    }
}
