import SystemPackage
import TestSupport
import Testing

@Suite("The links and references of the manual", .serialized, .throttled, .tags(.core))
struct ReferenceTests {
    /// `OutsidePackageTests` builds and runs the guide's code itself.
    @Test("the service in the guide has the handler and the table of loyalty-worker")
    func readmeService() throws {
        let code: String = try #require(
            DocumentationTests.page("Guides/Services").blocks.first { $0.language == "swift" }
        )
        .text
        let loyalty: String = try DocumentationPage.read("Sources/LoyaltyWorker/LoyaltyWorker.swift")
            .replacing("Loyalty", with: "Rewards").replacing("loyalty", with: "rewards")
        let migrations: Range<String.Index> = try #require(code.firstRange(of: "/// Each migration"))
        #expect(loyalty.hasPrefix(String(code[..<migrations.lowerBound])))
        func tables(in text: String) -> [Substring] { text.matches(of: /CREATE TABLE [^;"]+/).map(\.output) }
        #expect(tables(in: code) == Array(tables(in: loyalty).suffix(1)))
    }

    @Test("the test in the guide is the one that runs, and Package.swift adds a worker as shown")
    func example() throws {
        let test = try #require(DocumentationTests.page("Guides/Services").blocks.first { $0.text.contains("@Test") })
            .text
        #expect(try test + "\n" == DocumentationPage.read("Tests/WorkerTests/LoyaltyWorkerTests.swift"))
        let manifest = try DocumentationPage.read("Package.swift").split(separator: "\n")
            .map { line in String(line.trimmingPrefix { $0 == " " }) }
        let lines = try DocumentationTests.page("Guides/Services").quoted.filter { $0.contains("RewardsWorker\"") }
            .map { $0.replacing("Rewards", with: "Loyalty").replacing("rewards", with: "loyalty") }
        #expect(lines.count == 2)
        for line in lines { #expect(manifest.contains(line), "Package.swift has no line \(line)") }
    }

    @Test("each guarantee names a file with tests")
    func guarantees() throws {
        let rows = try DocumentationTests.page("Reference/Guarantees").rows
        #expect(rows.count >= 20)
        for row in rows {
            let file = try #require(row.firstMatch(of: /\| `([A-Za-z\/]+\.swift)` \|$/), "no tests in: \(row)")
            #expect(try DocumentationPage.read("Tests/\(file.1)").contains("@Test"))
        }
    }

    @Test("the links of all pages lead to files and headings, and the start page lists all pages")
    func links() throws {
        let pages = try DocumentationTests.files(below: DocumentationPage.folder, ending: ".md")
        #expect(pages.count > 20)
        for path in ["README.md", "Config/README.md", "Tests/Scripts/README.md"] + pages {
            let folder = FilePath(path).removingLastComponent()
            for link in try DocumentationPage(path).prose.flatMap({ $0.matches(of: /\]\(([^)]+)\)/) })
            where !link.1.hasPrefix("http") {
                let parts = link.1.split(separator: "#", omittingEmptySubsequences: false).map(String.init)
                let target = parts[0].isEmpty ? path : folder.appending(parts[0]).lexicallyNormalized().string
                #expect(throws: Never.self, "\(path)") { try DocumentationPage.read(target) }
                guard parts.count > 1 else { continue }
                #expect(try DocumentationPage(target).anchors.contains(parts[1]), "\(path) links to \(link.1)")
            }
        }
        let start = try DocumentationPage.read("\(DocumentationPage.folder)/README.md")
        for page in pages where !page.hasSuffix("/README.md") {
            let link = page.dropFirst(DocumentationPage.folder.count + 1)
            #expect(start.contains("](\(link))"), "the start page has no link to \(link)")
        }
    }
}
