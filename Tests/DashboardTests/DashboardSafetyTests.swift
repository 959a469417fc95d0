import FoundationEssentials
import ProductCatalog
import ServiceKit
import TestSupport
import Testing

@testable import Dashboard
@testable import Operations

@Suite("The dashboard on a real system")
struct DashboardSafetyTests {
    @Test("only the owner can read its database, also if the file was readable before", arguments: [false, true])
    func privateDatabase(exists: Bool) throws {
        let directory = try TemporaryDirectory()
        let path = directory.text(of: "dashboard.db")
        if exists {
            #expect(FileManager.default.createFile(atPath: path, contents: nil, attributes: [.posixPermissions: 0o644]))
        }
        let store = try RepairStore(.sqlite(path: path))
        defer { store.close() }
        for name in ["dashboard.db", "dashboard.db-wal", "dashboard.db-shm"] {
            let mode = try FileManager.default.attributesOfItem(atPath: directory.text(of: name))[.posixPermissions]
            #expect(mode as? UInt16 == 0o600, "\(name)")
        }
    }

    @Test(
        "example orders require the sample catalog, and no mail server or webhook",
        arguments: [
            ("NOTIFICATION_TRANSPORT", "log", true), ("NOTIFICATION_TRANSPORT", "file", true),
            ("NOTIFICATION_TRANSPORT", "smtp", false), ("NOTIFICATION_SMS_TRANSPORT", "webhook", false),
            ("CATALOG_FILE", PackageLayout.customers, false),
        ]
    )
    func exampleOrders(variable: String, value: String, areHarmless: Bool) {
        var environment = [
            "CONFIG_DIRECTORY": "\(PackageLayout.configuration)",
            "CATALOG_FILE": PackageLayout.catalog,
        ]
        environment[variable] = value
        #expect(ExampleOrders.areHarmless(environment: environment) == areHarmless)
    }

    @Test("the built-in catalog permits example orders, unless it was built from an edited file")
    func builtInCatalog() throws {
        let sample = try Data(contentsOf: URL(filePath: PackageLayout.catalog))
        let isUnchanged: Bool = Catalog.sampleText == [UInt8](sample)
        let environment = ["CONFIG_DIRECTORY": "\(PackageLayout.configuration)", "CATALOG_FILE": "sample"]
        #expect(ExampleOrders.areHarmless(environment: environment) == isUnchanged)
    }
}
