import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

@Suite("--check-settings", .serialized, .throttled)
struct CheckSettingsTests {
    @Test(
        "reports errors and warnings about the files that the settings name, and creates no database",
        arguments: [
            ("inventory-worker", "--catalog-file", "sku;stock\nA;1,200", 78, "a.csv line 2: stock"),
            ("inventory-worker", "--catalog-file", "sku,name,count\nA,Pan,1", 0, "no column for stock"),
            ("notification-worker", "--customers-file", "user_id,email\n1,none", 78, "a.csv line 2: email"),
            ("notification-worker", "--customers-file", "user_id,language\n1,it", 0, "a.csv line 2: language"),
            ("notification-worker", "--notification-templates", "", 78, "a.csv"),
        ] as [(String, String, String, Int32, String)]
    )
    func files(program: String, flag: String, content: String, code: Int32, message: String) async throws {
        let directory = try TemporaryDirectory()
        let file = directory.text(of: "a.csv")
        try Data(content.utf8).write(to: URL(filePath: file))
        let finished = try await ProgramUnderTest.run(
            program,
            ["--check-settings", flag, file, "--database-url", "sqlite:\(directory.text(of: "a.db"))"]
        )
        #expect(finished.exit == .code(code))
        #expect((finished.output + finished.error).contains(message), "\(finished.output)\(finished.error)")
        #expect(!FileManager.default.fileExists(atPath: directory.text(of: "a.db")))
    }
}
