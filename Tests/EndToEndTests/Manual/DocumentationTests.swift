import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("The README and the documentation", .serialized, .throttled, .tags(.long))
struct DocumentationTests {
    private static let byHand = "## One terminal per program"

    private static let shortPython = "### Consume the queue yourself"
    private static let python = "### Retries with an AMQP client"

    static func page(_ name: String) throws -> DocumentationPage {
        try DocumentationPage("\(DocumentationPage.folder)/\(name).md")
    }

    @Test("the commands in the README and the guides print what is shown", .brokerInstalled)
    func commands() async throws {
        try await OrderSystem.run { system in
            try await PageWalk.run(
                // `HTTPServiceTests` runs that section.
                DocumentationPage().without(Self.byHand).without("## Add a service"),
                Self.page("Guides/Troubleshooting"),
                Self.page("Guides/Services").without(Self.shortPython).without(Self.python),
                Self.page("Guides/Orders"),
                Self.page("Guides/Stock"),
                Self.page("Guides/Reports"),
                Self.page("Guides/Deploying"),
                on: system
            )
        }
    }

    @Test("the README's programs work with one terminal each", .broker)
    func terminals() async throws {
        let blocks = try DocumentationPage().blocks.filter { $0.heading == Self.byHand }
        try #require(blocks.map(\.language) == ["sh", "sh", "sh", "text"])
        try await Terminals.run { shop in
            try FileManager.default.createDirectory(
                atPath: shop.directory.text(of: ".build"),
                withIntermediateDirectories: true
            )
            try FileManager.default.createSymbolicLink(
                atPath: shop.directory.text(of: ".build/debug"),
                withDestinationPath: PackageLayout.programs.string
            )
            func terminal(_ commands: String) async throws -> ProgramUnderTest {
                let settings = ["HOME": shop.directory.text, "CATALOG_FILE": ""]
                return try await shop.launch(
                    "/bin/bash",
                    settings,
                    arguments: ["-ec", "\(blocks[0].text)\n\(commands)"]
                )
            }
            var programs: [ProgramUnderTest] = []
            for line in blocks[1].text.split(separator: "\n") { programs.append(try await terminal(String(line))) }
            try await eventually("all are connected") { programs.map { $0.count("established") } == [3, 2, 2] }
            let address = try await programs[0].address()
            let user = try await terminal(blocks[2].text.replacing("http://127.0.0.1:8001", with: address))
            #expect(try await user.exit() == .code(0), "\(user.transcript)")
            // The last command reads the stock, perhaps before inventory has handled the order.
            let last = String(try #require(blocks[2].text.split(separator: "\n").last))
            try await eventually("the output is that of the README") {
                let again = try await terminal(last)
                _ = try await again.exit()
                return PageWalk.missing(blocks[3].text, in: user.lines + again.lines).isEmpty
            }
            _ = try await programs[2].line(containing: "Sending email")
        }
    }

    @Test("the experiments of the tour end as described", .brokerInstalled)
    func tour() async throws {
        let page = try Self.page("Guides/Tour")
        let start = try #require(page.blocks.first?.text.wholeMatch(of: /([A-Z_]+)=(\S+) Config\/run (.+)/))
        let arguments = start.3.split(separator: " ").map(String.init)
        try await OrderSystem.run(arguments, environment: [String(start.1): String(start.2)]) { system in
            try await PageWalk.run(page, on: system)
            let load = HTTPRequest("GET", try #require(system.state().dashboard).replacing("/?", with: "/load?"))
            try await eventually(within: .seconds(60), every: .seconds(1), "the charts show the effect of scaling") {
                let html = try await system.http.send(load).text
                return html.contains(/Workers of notification[^"]*now 3,/)
                    && html.contains(/Events per second of notification[^"]*(now 1[3-7],|highest 1[3-7] at)/)
            }
        }
    }

    @Test("the guide from the checkout to the parcel ends as described", .brokerInstalled)
    func fulfillment() async throws {
        try await follow(Self.page("Guides/Fulfillment"))
    }

    @Test("the guide to jobs can be followed", .brokerInstalled)
    func jobs() async throws {
        try await follow(Self.page("Guides/Jobs"))
    }

    @Test("the Python example works as the guide and its own comment describe", .brokerInstalled)
    func pythonExample() async throws {
        let page = try Self.page("Guides/Services").only(Self.python)
        let program = try DocumentationPage.read("Sources/Examples/shipping.py")
        for command in page.blocks.filter({ $0.language == "sh" }).flatMap({ $0.text.split(separator: "\n") }) {
            #expect(program.contains("    \(command)\n"))
        }
        try await follow(page)
    }

    @Test("the short Python worker prints what the guide shows", .brokerInstalled)
    func shortPythonExample() async throws {
        let page = try Self.page("Guides/Services").only(Self.shortPython)
        try await OrderSystem.run { try await PageWalk.run(page, on: $0) }
    }

    /// Starts the system as the first commands of the page do, and runs the others.
    private func follow(_ page: DocumentationPage) async throws {
        let start = try #require(page.blocks.first { $0.language == "sh" }).text
        let settings = start.matches(of: /([A-Z_]+)=(\S+)/).map { (String($0.1), String($0.2)) }
        let arguments = try #require(start.firstMatch(of: /Config\/run(.*)/)).1.split(separator: " ").map(String.init)
        try await OrderSystem.run(arguments, environment: Dictionary(uniqueKeysWithValues: settings)) { system in
            try await PageWalk.run(page, on: system)
        }
    }

    static func files(below folder: String, ending: String) throws -> [String] {
        let path = PackageLayout.root.pushing(FilePath(folder)).string
        return try FileManager.default.subpathsOfDirectory(atPath: path)
            .filter { $0.hasSuffix(ending) }
            .map { "\(folder)/\($0)" }
    }
}
