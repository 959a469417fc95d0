import DataFiles
import FoundationEssentials
import OrderEvents
import ProductCatalog
import ServiceKit
import TestSupport
import Testing

@testable import NotificationWorker

@Suite("Catalogs and customer files as shop systems export them", .withoutDatabase)
struct ShopExportTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func save(_ text: String) throws -> String {
        let path = directory.text(of: "a.csv")
        try Data(text.utf8).write(to: URL(filePath: path))
        return path
    }

    private func read(_ text: String, _ change: (inout CatalogFile.Options) -> Void = { _ in }) throws -> CatalogFile {
        var options = CatalogFile.Options()
        change(&options)
        return try CatalogFile(path: save(text), setting: "--import", options: options)
    }

    private func short(_ messages: [String]) -> [String] {
        messages.map { $0.replacing(directory.text(of: "a.csv") + " ", with: "") }
    }

    @Test("an apostrophe that protects a value is removed, and one that belongs to a name stays")
    func apostrophes() throws {
        let file = try read("sku,name,stock\n'0088,'80s lamp,'4\n'AB-1,'=1+1,1\n''x,'1984,2\nO'B,'Twas,3")
        #expect(file.products.map(\.sku) == ["0088", "AB-1", "'x", "O'B"])
        #expect(file.products.map(\.name) == ["'80s lamp", "=1+1", "1984", "'Twas"])
        #expect(file.products.map(\.stock) == [4, 1, 2, 3])
        #expect(file.warnings.isEmpty)
    }

    @Test(
        "a cell is text in a spreadsheet, and is read back unchanged",
        arguments: [
            ("=A1", "'=A1"), ("+1", "'+1"), ("-x", "'-x"), ("@a", "'@a"), ("'Twas", "''Twas"), ("'7", "''7"),
            ("007", "'007"), ("12E3", "'12E3"), ("1.50", "'1.50"), ("4006381333931", "'4006381333931"), ("42", "42"),
            ("a,\"b\"", "\"a,\"\"b\"\"\""), ("=a;b", "\"'=a;b\""), ("'\u{301}", "''\u{301}"), ("Tea", "Tea"),
            ("3/4", "'3/4"), ("12:30", "'12:30"), ("50%", "'50%"), ("TRUE", "'TRUE"), ("#1001", "#1001"),
        ]
    )
    func roundTrip(text: String, cell: String) throws {
        let record = CSVCell.record([.text(text), .text(text), .value("1")])
        #expect(record == "\(cell),\(cell),1")
        let file = try read("sku,name,stock\n" + record)
        #expect(file.products.map(\.sku) == [text] && file.products.map(\.name) == [text])
        #expect(file.warnings.isEmpty)
    }

    @Test("a variant is named after the title of its product and its options")
    func variants() throws {
        let file = try read(
            """
            Handle,Title,Option1 Value,Option2 Value,Variant SKU,Variant Inventory Qty
            cap,,L,,CAP-L,1
            coat,Coat,S,Red,,1
            cap,Cap,S,,CAP-S,1
            COAT,,M,Red,COAT-M,1
            coat,,,,,
            mug,Mug,Default Title,,MUG,1
            other,,XL,,OTHER,1
            long,\(String(repeating: "é", count: 99)),XXL,,LONG,1
            """
        )
        #expect(file.products.dropLast().map(\.name) == ["Cap - L", "Cap - S", "Coat - M / Red", "Mug", nil])
        #expect(file.products.last?.name?.utf8.count == 200)
        #expect(file.warnings.count == 2 && short(file.warnings)[0] == "line 3: the row has no SKU, and is skipped")
        #expect(file.warnings.last?.hasSuffix("has a title: OTHER") == true)
    }

    @Test(
        "the column names of shop systems are known",
        arguments: [
            "Internal Reference,Name,Quantity On Hand,Cost\n8,Vase,6.00,2", "Reference #;Name *;Quantity\n8;Vase;6",
            "Product ID;Reference #;Name *;Quantity\n8;V;Vase;6", "SKU,Title,On hand,Available\n8,Vase,9,6",
            "URL handle,Title,SKU,Inventory quantity\nv,Vase,8,6",
            "Title,SKU,Available (not editable),On hand (current),On hand (new)\nVase,8,6,9,",
        ]
    )
    func columns(text: String) throws {
        let file = try read(text)
        #expect(file.products == [CatalogProduct(sku: "8", name: "Vase", stock: 6)])
        #expect(!file.warnings.contains { $0.contains("no column") })
    }

    @Test("a count from the shelf is read from the column for it")
    func onHand() throws {
        let text = "SKU,Available,On hand (current),On hand (new)\nA,6,9,\nB,1,2,3\nC,not stocked,not stocked,"
        #expect(try read(text) { $0.isOnHand = true }.products.map(\.stock) == [9, 3, 0])
        #expect(try read(text).products.map(\.stock) == [6, 1, 0])
        #expect(try read(text).warnings.contains { $0.contains("--on-hand") })
        #expect(try read("sku,stock\nA,4") { $0.isOnHand = true }.products.map(\.stock) == [4])
    }

    @Test("each negative count and each row without a SKU gives a warning, up to a limit")
    func corrections() throws {
        let file = try read("sku;name;stock\nA;a;-3\n;b;1\nC;c;'-1,00\n;d;many")
        #expect(file.products.map(\.stock) == [0, 0])
        #expect(
            short(file.warnings) == [
                "line 2: A: the count is negative, and is read as 0", "line 3: the row has no SKU, and is skipped",
                "line 4: C: the count is negative, and is read as 0", "line 5: the row has no SKU, and is skipped",
            ]
        )
        let many = try read("sku,name,stock" + String(repeating: "\n,a,1", count: 50)).warnings
        #expect(many.count == 21 && short(many).last == "line 22: the row has no SKU, and is skipped (30 rows)")
    }

    @Test("an empty count is unlimited only on request, and not if the product is sold out")
    func emptyCounts() throws {
        let text = "SKU,In stock?,Stock\nA,1,\nB,0,\nC,1,4\nD,1,Unlimited\nE,1,parent"
        let unlimited = CatalogProduct.unlimited
        #expect(try read(text).products.map(\.stock) == [nil, nil, 4, unlimited, nil])
        let file = try read(text) { $0.isEmptyStockUnlimited = true }
        #expect(file.products.map(\.stock) == [unlimited, 0, 4, unlimited, nil])
        #expect(try read("sku,name\nA,a") { $0.isEmptyStockUnlimited = true }.products.map(\.stock) == [nil])
    }

    @Test("bad rows can be skipped, and all of them are listed")
    func badRows() throws {
        let bad = (1...25).map { "X\($0),x,many" }
        let rows = ["sku,name,stock", "A,a,1", "A,again,2", "B,\"b\"b,1", "C,\"open,1", "D,d", "E,e,5"] + bad
        let file = try read(rows.joined(separator: "\n")) { $0.skipsBadRows = true }
        #expect(file.products.map(\.sku) == ["A", "E"] && file.products.map(\.stock) == [1, 5])
        let lines: [String] = (3...32).filter { $0 != 7 }.map { "line \($0)" }
        #expect(short(file.skipped).map { String($0.prefix { $0 != ":" }) } == lines)
        #expect(throws: SettingsError.self) { try read("no,header\n1,2") { $0.skipsBadRows = true } }
    }

    @Test("a line of a description, a flag and a protected id are not misread")
    func misreads() throws {
        let text = "sku,name,stock,text\nA,\"12\" x,5,\"one\nB,Desk,6\nend\"\nC,c,1,two"
        #expect(try read(text) { $0.skipsBadRows = true }.products.map(\.sku) == ["C"])
        let flags = try read("sku,name,available\nA,a,yes")
        #expect(flags.products.map(\.stock) == [nil] && flags.warnings.count == 1)
        #expect(try read("product_id,name,stock\n'007,a,1\n007,b,1").products.map(\.sku) == ["007", "7"])
    }

    @Test("customers can have protected ids and numbers, marked columns, and a name in two columns")
    func customers() throws {
        let text = """
            Customer ID;Last Name *;First Name *;Email *;Phone
            '0410;Okafor;Ngozi;n@shop.example;'+49 30 1234567
            411;'t Hart;;;'030/1234567
            """
        let customers = try CustomerDirectory(file: save(text), languages: ["en"])
        #expect(customers["0410"] == Customer(name: "Ngozi Okafor", email: "n@shop.example", phone: "+49 30 1234567"))
        #expect(customers["411"] == Customer(name: "'t Hart", phone: "030/1234567"))
        #expect(customers.warnings.isEmpty)
    }
}
