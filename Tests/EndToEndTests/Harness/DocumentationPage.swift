import FoundationEssentials
import SystemPackage
import TestSupport

/// The README or a page of the documentation.
struct DocumentationPage: Sendable {
    static let folder = "Sources/Manual"

    /// The text between two fences.
    struct Block: Sendable {
        /// The word after the opening fence; empty for a diagram.
        var language: String
        var text: String
        /// For example `README.md:24`.
        var place: String
        /// The last heading before it.
        var heading: String
    }

    let path: String
    let lines: [String]
    private(set) var blocks: [Block]
    /// The lines outside the fences.
    let prose: [String]

    init(_ path: String = "README.md") throws {
        self.path = path
        lines = try Self.read(path).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        var blocks: [Block] = []
        var prose: [String] = []
        var open: Block?
        var content: [String] = []
        for (index, line) in lines.enumerated() {
            if line.hasPrefix("```") {
                if var block = open {
                    block.text = content.joined(separator: "\n")
                    blocks.append(block)
                    open = nil
                } else {
                    let (place, heading) = ("\(path):\(index + 1)", prose.last { $0.hasPrefix("#") } ?? "")
                    open = Block(language: String(line.dropFirst(3)), text: "", place: place, heading: heading)
                    content = []
                }
            } else if open == nil {
                prose.append(line)
            } else {
                content.append(line)
            }
        }
        guard open == nil else { throw TestFailure(description: "\(path) has an unclosed code block") }
        self.blocks = blocks
        self.prose = prose
    }

    /// The page without the blocks of one section.
    func without(_ heading: String) -> DocumentationPage {
        var page = self
        page.blocks.removeAll { $0.heading == heading }
        return page
    }

    /// The page with only the blocks of one section.
    func only(_ heading: String) -> DocumentationPage {
        var page = self
        page.blocks.removeAll { $0.heading != heading }
        return page
    }

    /// The rows of all tables, without their headers.
    var rows: [String] {
        zip(prose, prose.dropFirst()).filter { $0.0.hasPrefix("| ") && !"\($0.0)\($0.1)".contains("| ---") }.map(\.0)
    }

    /// The fragments with which links name the headings.
    var anchors: [String] {
        prose.compactMap { $0.wholeMatch(of: /#+ (.+)/) }
            .map { $0.1.lowercased().replacing(/[^a-z0-9 -]/, with: "").replacing(" ", with: "-") }
    }

    /// All text in backquotes outside the code blocks.
    var quoted: [String] {
        prose.flatMap { line in line.matches(of: /`([^`]+)`/).map { String($0.1) } }
    }

    /// Reads a file of the package.
    static func read(_ path: String) throws -> String {
        let file = PackageLayout.root.pushing(FilePath(path)).string
        guard let data = FileManager.default.contents(atPath: file) else {
            throw TestFailure(description: "\(path) does not exist")
        }
        return String(decoding: data, as: UTF8.self)
    }
}
