import FoundationEssentials
import ProductCatalog
import ServiceKit
import TestSupport
import Testing

@testable import NotificationWorker

@Suite("Catalogs and customer files as people save them", .withoutDatabase)
struct SavedFileTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func save(_ text: String) throws -> String {
        let path = directory.text(of: "a.csv")
        try Data(text.utf8).write(to: URL(filePath: path))
        return path
    }

    @Test(
        "the layout does not change the result",
        arguments: [
            "Stock ;Product ID;NAME\r\n30;007;Pan 12\"\r\n;;\r\n", "sku\tname\tstock\r7\tPan 12\"\t30",
            "\"Spring\" count, by SKU\nSKU\n\nsku,name,stock,\n 7 , \"Pan 12\"\"\" ,\u{A0}30,\n  \n",
            "sep=;\n;ProductID;ProductName;Price, net;UnitsInStock\n;7.0;Pan 12\";1,50;30,00\n",
            "Handle,Title,Body,Variant SKU,Variant Inventory Qty\npan,Pan 12\",\"a\nb\",7,30\npan,,,,\n",
            "product_id,sku,name,stock\n99,7,Pan 12\",30\nproduct_id,sku,name,stock\n",
            "product_id,name,stock\n+7,Pan 12\",+030,,\n",
        ]
    )
    func layouts(text: String) throws {
        #expect(try Catalog.load(save(text)) == [CatalogProduct(sku: "7", name: "Pan 12\"", stock: 30)])
    }

    @Test(
        "a count can have any format that has only one meaning",
        arguments: ["1200.0", "1200,000", "1.2E+03", "1.200E+03", "1 200", "1'200", "1,200.00", "1.200,00"]
    )
    func numbers(text: String) throws {
        #expect(try Catalog.load(save("sku;stock\nA;\(text)")).map(\.stock) == [1_200])
    }

    @Test(
        "an ambiguous file is refused with the line and the cause",
        arguments: [
            ("sku,stock\nA,\"1,200\"", "2: stock \"1,200\" is ambiguous"),
            ("Title\n\nsku;stock\nA;5.000", "4: stock \"5.000\" is ambiguous"),
            ("sku,stock\nA,1,200", "2: must have 2 fields, has 3"),
            ("sku,stock,\nA,1,200", "2: must have 2 fields, has 3"),
            ("sku,stock,note\nA,1,200,", "2: must have 3 fields, has 4"),
            ("sku,stock\nA,1 2", "2: stock must be"), ("sku,stock\nA,1e99", "2: stock must be"),
            ("sku,stock\nA;5", "2: must have 2 fields, has 1"), ("A,Pan,5", "1: no header"),
            ("sku,stock,Stock\nA,1,2", "1: the column \"stock\" occurs twice"),
            ("product_id,stock\n4.00638E+12,1", "2: product_id 4.00638E+12 may have been rounded"),
            ("product_id,stock\n07,1\n7,2", "3: product_id 7 is already on line 2"),
        ]
    )
    func ambiguous(text: String, message: String) {
        let error = #expect(throws: SettingsError.self) { try Catalog.load(save(text)) }
        #expect(error?.explanation.contains("a.csv line \(message)") == true, "\(error?.explanation ?? "")")
    }

    @Test("ids are exact text, except for digits under product_id and user_id")
    func ids() throws {
        let skus = ["007", "7", "a b", "A b", "\u{E9}", "e\u{301}"]
        #expect(try Catalog.load(save("sku\n" + skus.joined(separator: "\n"))).map(\.sku) == skus)
        #expect(try Catalog.load(save("product_id\n007\n12E3\nK-9")).map(\.sku) == ["7", "12E3", "K-9"])
        for (column, id, other) in [("user_id", "7", "007"), ("customer_id", "007", "7")] {
            let customers = try CustomerDirectory(file: save("\(column),name\n007,Bo"), languages: ["en"])
            #expect(customers[id] == Customer(name: "Bo"))
            #expect(customers[other] == nil)
        }
    }

    @Test("a column with an unknown name is reported if another one is missing")
    func misspelled() throws {
        var warnings: [String] = []
        let products = try Catalog.load(save("sku,name,stok\nA,,5")) { warnings.append($0) }
        #expect(products == [CatalogProduct(sku: "A", name: nil, stock: nil)])
        #expect(
            warnings.map { $0.contains("line 1: no column for stock; the file has") && $0.contains("\"stok\"") } == [
                true
            ]
        )
    }

    @Test("a row of totals is reported")
    func totals() throws {
        var warnings: [String] = []
        _ = try Catalog.load(save("sku,name,stock\nSUM,Abacus,5\nTotal:,,5")) { warnings.append($0) }
        #expect(warnings.map { $0.contains("line 3: looks like a row of totals") } == [true])
    }

    @Test("doubtful customers are loaded, with one warning per cause and without personal data")
    func customers() throws {
        let text = """
            Customer ID;E-Mail;Phone;Channel;Language
            K1;bo@shop.example;030/1234567; SMS ;DE_at
            K2;private@localhost;110;;it
            K3;;;sms;pl
            """
        let customers = try CustomerDirectory(file: save(text), languages: ["de", "en"])
        #expect(
            customers["K1"] == Customer(email: "bo@shop.example", phone: "030/1234567", channel: .sms, language: "de")
        )
        #expect(customers["K2"] == Customer(email: "private@localhost", phone: "110"))
        #expect(
            customers.warnings.map { $0.replacing(directory.text(of: "a.csv") + " ", with: "") } == [
                "line 3: email is not a valid address, so messages may not arrive",
                "line 3: language has no templates, so the default applies; available: de, en (2 rows)",
                "line 3: phone is not a valid number, so messages may not arrive",
                "line 4: channel is sms, but phone is empty",
            ]
        )
    }
}
