import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("Programs outside a checkout", .serialized, .throttled)
struct InitTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory("empty")
    }

    @Test("init writes the files of Config without customers, and keeps files that exist")
    func writesFiles() async throws {
        #expect(try await run("orderctl", "init").exit == .code(0))
        let files = FileManager.default
        let names = try files.subpathsOfDirectory(atPath: PackageLayout.configuration.string)
            .filter { $0.wholeMatch(of: /(templates|dashboard|rabbitmq)\/.+|[a-z-]+\.yaml|catalog\.csv/) != nil }
        for name in names where name != "rabbitmq/container.conf" {
            let isEqual =
                files.contents(atPath: directory.text(of: "Config/\(name)"))
                == files.contents(atPath: "\(PackageLayout.configuration)/\(name)")
            #expect(isEqual, "is \(name) in CDefaultFiles/default_files.c?")
        }
        #expect(try !read("Config/customers.csv").contains("@"))
        for program in ["order-service", "inventory-worker", "notification-worker"] {
            #expect(try await run(program, "--check-settings").exit == .code(0))
        }

        try write("sku\nOWN-1\n", to: "Config/catalog.csv")
        #expect(try await run("orderctl", "init").output.contains(": 0 written"))
        #expect(try read("Config/catalog.csv") == "sku\nOWN-1\n")
    }

    @Test("init writes only the named files")
    func selection() async throws {
        #expect(try await run("orderctl", "init", "--into", "own", "templates").exit == .code(0))
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.text(of: "own")) == ["templates"])
        let unknown = try await run("orderctl", "init", "template")
        #expect(unknown.exit == .code(64) && unknown.error.contains("templates"))
    }

    @Test(
        "workers read the files of the configuration directory",
        arguments: [
            ("inventory-worker", "catalog.csv"), ("notification-worker", "customers.csv"),
            ("notification-worker", "templates/order-created.en.text.mustache"),
        ]
    )
    func configurationDirectory(program: String, file: String) async throws {
        try write("invalid", to: "own/\(file)")
        let finished = try await run(program, "--config-directory", "own", "--check-settings")
        #expect(finished.exit == .code(78) && finished.error.contains("own/\(file)"), "\(finished)")
    }

    @Test("an inventory worker that runs alone does not use the sample catalog")
    func noSampleStock() async throws {
        let finished = try await run("inventory-worker", "--check-settings")
        #expect(finished.exit == .code(0))
        #expect((finished.output + finished.error).contains("No catalog file"), "\(finished)")
    }

    @Test("up runs with the defaults, and one file overrides one template", .brokerInstalled)
    func upWithDefaults() async throws {
        try write("Subject: Thank you\n\nOur own text\n", to: "Config/templates/order-created.en.text.mustache")
        try await OrderSystem.run(environment: ["CONFIG_DIRECTORY": directory.text(of: "Config")]) { system in
            #expect(
                try await system.place(#"{"user_id":123,"product_id":1,"quantity":2,"price":999.99}"#).status == 201
            )
            for text in ["sample catalog", "Remaining stock: 48", "Subject: Thank you"] {
                _ = try await system.up.line(containing: text)
            }
            let page = try await system.http.send(HTTPRequest("GET", #require(system.state().dashboard)))
            #expect(page.status == 200 && page.text.contains("dashboard.css"))
        }
        withExtendedLifetime(directory) {}
    }

    private func run(_ program: String, _ arguments: String...) async throws -> FinishedProgram {
        try await ProgramUnderTest.run(program, arguments, in: directory.path)
    }

    private func read(_ name: String) throws -> String {
        String(decoding: try Data(contentsOf: URL(filePath: directory.text(of: name))), as: UTF8.self)
    }

    private func write(_ text: String, to name: String) throws {
        let path = directory.appending(name)
        let folder = path.removingLastComponent().string
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try Data(text.utf8).write(to: URL(filePath: path.string))
    }
}
