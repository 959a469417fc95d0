import DataFiles
import FoundationEssentials
import OrderEvents
import ProductCatalog
import ServiceKit
import TestSupport
import Testing

@Suite("Named columns, unlimited products and exports", .withoutDatabase)
struct CatalogRuleTests {
    /// `A=3 B=∞ C=-`, then the warnings; or the error. Empty counts are read as unlimited.
    private func read(_ rows: String, columns: String = "") throws -> String {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        try Data(rows.utf8).write(to: URL(filePath: directory.text(of: "a.csv")))
        var options = CatalogFile.Options()
        options.isEmptyStockUnlimited = true
        if !columns.isEmpty { options.columns = try ColumnNames(columns, for: CatalogFile.layout) }
        do {
            let file = try CatalogFile(path: directory.text(of: "a.csv"), setting: "--import", options: options)
            let products = file.products.map {
                "\($0.sku)=\($0.stock.map { $0 == CatalogProduct.unlimited ? "∞" : "\($0)" } ?? "-")"
            }
            return (products + [file.lacksSKUs ? "no SKUs |" : "|"] + file.warnings + file.products.compactMap(\.name))
                .joined(separator: " ")
        } catch {
            return "error | \(error.problems.joined())"
        }
    }

    @Test("a catalog in Windows-1250 is refused with its line and the name of Excel's format")
    func otherEncoding() throws {
        let directory = try TemporaryDirectory()
        let path = directory.text(of: "a.csv")
        try Data(Array("sku,name\nA,".utf8) + [0xA3, 0xF3, 0x64, 0x9F]).write(to: URL(filePath: path))
        let error = #expect(throws: SettingsError.self) { try CatalogFile(path: path, setting: "--import") }
        #expect(error?.problems == ["--import: \(path) line 2: is not UTF-8 text; save the file as CSV UTF-8"])
        withExtendedLifetime(directory) {}
    }

    @Test(
        "each kind of export has its result",
        arguments: [
            ("sku,qty,Inventory tracker\nA,3,shopify\nB,-2,\nC,,shopify\nD,4", "", "A=3 B=∞ C=- D=4", ""),
            (
                "sku,qty,manage_stock,use_config_manage_stock,is_in_stock\nA,3,0,1,1\nB,3,0,0,1\nC,3,0,0,0", "",
                "A=3 B=∞ C=0", ""
            ),
            ("ID,sku,stock,Parent\n1,A,,id:2\n2,,5,\n3,B,,C\n4,C,,\n5,D,,GONE", "", "A=- B=∞ C=∞ D=-", "missing: A, D"),
            ("sku,stock\nA,InStock\nB,OUT_OF_STOCK", "", "A=∞ B=0", ""),
            ("sku,stock,Backorders allowed?\nA,1,0\nB,2,notify", "", "A=1 B=2", "line 3: backorders"),
            ("sku,stock\nA,\nA,2\nA,2.0\nA,", "", "A=2", "repeats a SKU"),
            ("sku,stock,In stock?\nA,,1\nA,,0\nB,,0\nB,,1", "", "A=0 B=0", "repeats a SKU"),
            ("sku,stock\nA,1\nA,2", "", "error", "already on line 2"),
            ("sku,stock,Location\nA,1,North\nA,1,South", "", "error", "already on line 2"),
            ("sku,stock\n\"A-1, A-2\",1", "", "A-1, A-2=1", "looks like a list"),
            ("Title,sku,Option Value 1,stock\nTea,A,Green,1\n,B,Black,2", "", "A=1 B=2", "Tea - Green Tea - Black"),
            (
                "name,slug,sku,Option Value 1\n,tea,A,Red\nMug,mug,B,S\n,tea,C,Black\n,,D,L\nTea,Tea,E,Green", "",
                "A=- B=- C=- D=- E=-", "Tea - Red Mug - S Tea - Black Mug - L Tea - Green"
            ),
            (
                "name,slug,sku,Option Value 1\nTea,sale,A,S\n,sale,B,L\nMug,sale,C,S\n,sale,D,L", "",
                "A=- B=- C=- D=-", "Tea - S Tea - L Mug - S Mug - L"
            ),
            ("name,sku,stock\nTea,,1", "", "no SKUs", ""),
            ("Réf;Quantité\nA;1", "", "error", #"has "Réf", "Quantité"; name columns with --columns"#),
            ("sku;Nr, a=b;x,name=y\nZ;A;1", #"sku=Nr, a=b,stock="x,name=y""#, "A=1", ""),
            ("sku,Anzahl\nA,1", "stock=Menge", "error", #"no column "Menge" for stock; the file has "sku", "Anzahl""#),
            ("UGS,Dispo,stock\nA,0,", "sku=UGS", "error", "in_stock="),
            ("UGS,Père,stock\nA,,3\nB,A,", "sku=UGS", "error", "parent="),
            ("UGS,Dispo,stock\nA,0,\nB,1,", "sku=UGS,in_stock=Dispo", "A=0 B=∞", ""),
            ("UGS,Poids,stock\nA,0,", "sku=UGS,in_stock=", "A=∞", ""),
            (
                "ID,Type,SKU,Name,In stock?,Stock,Parent\n70,variable,,Course,1,,\n71,variation,,Course - Month,1,,id:70",
                "sku=ID", "70=∞ 71=∞", ""
            ),
            ("ID,SKU,In stock?,Stock,Parent\n1,A,1,,\n2,,1,,A\n3,B,1,5,\n4,,1,,B", "sku=ID", "1=∞ 2=∞ 3=5 4=-", ""),
            ("Title,stock\nTea,1", "sku=Title", "Tea=1", "| Tea"),
            ("sku,Available\nA,1", "in_stock=Available", "A=-", ""),
            ("Tipo,sku,stock\nvariation,A,", "", "A=-", "not unlimited: A"),
        ]
    )
    func exports(rows: String, columns: String, products: String, message: String) throws {
        let result = try read(rows, columns: columns)
        #expect(result.hasPrefix("\(products) |") && (message.isEmpty || result.contains(message)), "\(result)")
    }

    @Test("a file without a header is not quoted, because it may list customers")
    func noHeader() throws {
        #expect(try !read("K,Ann Lee,ann@home.example").contains("Ann"))
    }

    @Test(
        "no part of a text is a formula after a split at semicolons",
        arguments: ["a;=1+1", "a; @b;\"-c", "a;'=b", "a;'b"]
    )
    func formulas(text: String) throws {
        let record = CSVCell.record([.value("A"), .text(text)])
        #expect(!record.contains(/;[ "]*[=+@-]/))
        #expect(try read("sku,name\n\(record)") == "A=- | \(text)")
    }

    @Test(
        "a TZ whose sign is misleading gives a warning",
        arguments: [
            ("CET-1CEST", false), ("", false), ("UTC+01:00", true),
            ("gmt-5", true), ("UTC+00:00", false), ("UTC0", false),
        ]
    )
    func zone(name: String, warns: Bool) {
        #expect((Timestamp.zoneWarning(environment: ["TZ": name]) != nil) == warns)
        #expect(throws: Never.self) { try Timestamp.checkZone(environment: ["TZ": name]) }
    }

    @Test("a TZ that names no zone is refused", arguments: ["Europe/Berln", "Europe", "+01:00"])
    func invalidZone(name: String) {
        #expect(throws: SettingsError.self) { try Timestamp.checkZone(environment: ["TZ": name]) }
    }
}
