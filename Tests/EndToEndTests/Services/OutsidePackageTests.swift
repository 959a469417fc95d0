import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("A service in a package of its own", .serialized, .broker, .timeLimit(.minutes(15)), .tags(.buildsPackage))
struct OutsidePackageTests {
    @Test("the manifest and the service of the guide build, and the worker applies an event")
    func build() async throws {
        let directory = try TemporaryDirectory("outside")
        let package = directory.appending("rewards")
        let page = try DocumentationPage("\(DocumentationPage.folder)/Guides/Services.md")
        let manifest = try #require(page.blocks.first { $0.text.contains("PackageDescription") }).text
            .replacing(/url: "[^"]+", branch: "main"/, with: #"name: "order-events", path: "\#(PackageLayout.root)""#)
        let service = try #require(DocumentationTests.page("Guides/Services").blocks.first { $0.language == "swift" })
            .text
        func write(_ text: String, _ path: String) throws {
            let file = package.pushing(FilePath(path))
            try FileManager.default.createDirectory(
                atPath: file.removingLastComponent().string,
                withIntermediateDirectories: true
            )
            try Data(text.utf8).write(to: URL(filePath: file.string))
        }
        let shop = #"package.targets.append(.executableTarget(name: "ShopServices", dependencies: libraries))"#
        try write("\(manifest)\n\(shop)", "Package.swift")
        for file in try DocumentationTests.files(below: "Sources/Examples", ending: ".swift") {
            try write(DocumentationPage.read(file), file.replacing("Examples/", with: "ShopServices/"))
        }
        try write(service, "Sources/RewardsWorker/RewardsWorker.swift")
        let calls = try DocumentationPage("\(DocumentationPage.folder)/Guides/ExternalHandlers.md")
        let billing = try #require(calls.blocks.first { $0.text.contains("let billing") }).text + "\n"
        #expect(try billing == DocumentationPage.read("Sources/Examples/Billing.swift"))
        try write(billing, "Sources/RewardsWorker/Billing.swift")
        try write("import ServiceKitTesting\n", "Tests/RewardsTests/RewardsTests.swift")
        // The same versions of all dependencies as in the tests, without asking for newer ones.
        try write(DocumentationPage.read("Package.resolved"), "Package.resolved")
        // Uses the modules that were built for the tests; `swift test` holds the lock of their folder.
        let scratch = PackageLayout.root.appending(".build")
        let built = try await ProgramUnderTest.run(
            PackageLayout.configuration.appending("build").string,
            ["--package-path", package.string, "--ignore-lock", "--scratch-path", scratch.string],
            environment: ProcessInfo.processInfo.environment.filter { $0.key.hasPrefix("ORDER_EVENTS_") },
            in: package,
            within: .seconds(840)
        )
        #expect(built.exit == .code(0), "\(built.output.suffix(4_000))\(built.error.suffix(4_000))")

        try await OwnServices.check(program: scratch.appending("debug/ShopServices").string)

        let system = try await LooseSystem()
        try await system.host.declareSharedExchanges()
        let worker = scratch.appending("debug/RewardsWorker").string
        let environment = [
            "RABBITMQ_URL": system.broker.url, "ADMIN_PORT": "0",
            "DATABASE_URL": "sqlite:\(system.databasePath(of: "rewards"))",
        ]
        try await ProgramUnderTest.with(worker, environment: environment) { worker in
            _ = try await worker.line(containing: "established", "rewards-worker consume")
            let order = """
                {"id":"order-1","user_id":7,"product_id":1,"quantity":3,"price":1,"total":3,\
                "currency":"USD","created_at":"2026-01-02T03:04:05.678Z"}
                """
            try await system.host.publish(order, properties: ["message_id": "event-1", "type": "order.created"])
            try await eventually("user 7 has three points") {
                try await system.number("SELECT points AS x FROM points WHERE user_id = '7'", of: "rewards")
                    == 3
            }
        }
    }
}
