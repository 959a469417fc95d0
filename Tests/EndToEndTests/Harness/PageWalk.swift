import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

/// Types the commands of a page into a shell, as a reader does, and compares the output with what the page shows.
///
/// Each line that the page shows must be printed. Ids, times and addresses may differ, and other lines may be between
/// them.
struct PageWalk {
    private let system: OrderSystem
    private let shell: ProgramUnderTest
    /// Looks like a checkout with a running system in `.run`.
    private let directory: TemporaryDirectory
    private let adminPort: UInt16
    private var typed: DocumentationPage.Block?
    private var count = 0
    /// The lines that the shell, and `orderctl up`, had printed before the block.
    private var start = (shell: 0, up: 0)
    /// The ids that the page shows, with those of this system.
    private var ids: [String: String] = [:]

    /// One shell for all blocks, because they use variables and jobs of earlier ones.
    private static let script = """
        set -m
        trap 'echo "== failed: $BASH_COMMAND"' ERR
        trap 'kill $(jobs -p) 2>/dev/null; exit' TERM
        for ((block = 1; ; block++)); do
          until [ -e "block-$block" ]; do sleep 0.02; done
          . "./block-$block" 2>&1
          printf '\\n== end of block %d\\n' "$block"
        done
        """

    /// Runs all commands of the pages, in their order.
    static func run(_ pages: DocumentationPage..., on system: OrderSystem) async throws {
        let directory = try TemporaryDirectory("reader")
        func link(_ name: String, to target: String) throws {
            try FileManager.default.createSymbolicLink(atPath: directory.text(of: name), withDestinationPath: target)
        }
        try link("Config", to: PackageLayout.configuration.string)
        try link("Sources", to: PackageLayout.root.appending("Sources").string)
        try link(".run", to: system.directory.text)
        let build = directory.text(of: ".build")
        try FileManager.default.createDirectory(atPath: build, withIntermediateDirectories: false)
        try link(".build/debug", to: PackageLayout.programs.string)
        let shell = try await ProgramUnderTest.start(
            "/bin/bash",
            ["-c", script],
            // As on a terminal.
            environment: ["LOG_FORMAT": "pretty"],
            in: directory.path
        )
        var walk = PageWalk(system: system, shell: shell, directory: directory, adminPort: try FreePort.reserve())
        do {
            for block in pages.flatMap(\.blocks) { try await walk.take(block) }
            try walk.checkLastCommand()
        } catch {
            await shell.stop()
            throw error
        }
        await shell.stop()
    }

    private init(system: OrderSystem, shell: ProgramUnderTest, directory: TemporaryDirectory, adminPort: UInt16) {
        self.system = system
        self.shell = shell
        self.directory = directory
        self.adminPort = adminPort
    }

    private mutating func take(_ block: DocumentationPage.Block) async throws {
        switch block.language {
        case "sh":
            try checkLastCommand()
            // The system is running already.
            guard !block.text.contains("Config/run") else { return }
            typed = block
            start = (shell.lines.count, system.up.lines.count)
            try await type(block.text)
        case "text", "http": try await compareOutput(block)
        case "log":
            try await eventually("\(block.place) is in the log:\n\(system.up.transcript)") {
                Self.missing(block.text, in: system.up.lines.dropFirst(start.up)).isEmpty
            }
        // Diagrams, and code that other tests check.
        case "", "swift", "python", "yaml": break
        default: Issue.record("\(block.place): no test for \(block.language)")
        }
    }

    private mutating func type(_ commands: String) async throws {
        count += 1
        try Data(adapted(commands).utf8)
            .write(to: URL(filePath: directory.text(of: "block-\(count)")), options: .atomic)
        _ = try await shell.line(containing: "== end of block \(count)")
    }

    private mutating func compareOutput(_ block: DocumentationPage.Block) async throws {
        guard let typed else {
            Issue.record("\(block.place): no command before this output")
            return
        }
        let limit = ContinuousClock.now + .seconds(30)
        while !Self.missing(block.text, in: output).isEmpty, .now < limit {
            // Some results appear a little later, so a reader repeats a command that only reads.
            let reading = typed.readingCommands
            if !reading.isEmpty { try await type(reading) }
            try? await eventually(within: .milliseconds(200), "the output is complete") {
                Self.missing(block.text, in: output).isEmpty
            }
        }
        let missing = Self.missing(block.text, in: output)
        #expect(missing.isEmpty, "\(block.place) shows other lines than:\n\(output.joined(separator: "\n"))")
        learnIDs(block.text)
    }

    /// The output since the commands of the last block were typed.
    private var output: ArraySlice<String> { shell.lines.dropFirst(start.shell) }

    private func checkLastCommand() throws {
        let output = output
        // A command that only reads may have been repeated.
        let last = output.lastIndex { $0.hasPrefix("== end of block") }
            .flatMap { end in output[..<end].lastIndex { $0.hasPrefix("== end of block") } }
        let failed = output[(last ?? output.startIndex)...].filter { $0.hasPrefix("== failed") }
        #expect(failed.isEmpty, "\(typed?.place ?? ""): \(output.joined(separator: "\n"))")
    }

    private mutating func learnIDs(_ shown: String) {
        for line in shown.split(separator: "\n") {
            let masked = Self.masked(line)
            guard let same = output.first(where: { Self.masked($0) == masked }) else { continue }
            for (theirs, ours) in zip(line.matches(of: Self.id), same.matches(of: Self.id)) {
                ids[String(theirs.0)] = String(ours.0)
            }
        }
    }

    /// The commands with the ports and ids of this system.
    private func adapted(_ commands: String) throws -> String {
        let address = try system.state().order_service.replacing("http://", with: "")
        let text = commands.replacing("127.0.0.1:8001", with: address).replacing("9100", with: "\(adminPort)")
        return ids.reduce(text) { $0.replacing($1.key, with: $1.value) }
    }

    // MARK: - Comparison

    private static var id: Regex<Substring> { /[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/ }

    private static func masked(_ text: some StringProtocol) -> String {
        String(text).replacing("\r", with: "")
            .replacing(id, with: "<id>")
            .replacing(/[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:]{8}\.[0-9]{3}Z/, with: "<time>")
            .replacing(/[0-9]{2}:[0-9]{2}:[0-9]{2}\.[0-9]{3}Z/, with: "<clock>")
            .replacing(/\b[0-9]+(\.[0-9]+)? s\b/, with: "<duration>")
            .replacing(/worker@[^ :]+:[0-9]+/, with: "<worker>")
            .replacing(/127\.0\.0\.1:[0-9]+/, with: "<address>")
            .replacing(/\ +/, with: " ")
    }

    /// The shown lines that were not printed. Charts are not compared, because they depend on the time.
    static func missing(_ shown: String, in output: some Sequence<String>) -> [Substring] {
        let printed = Set(output.map { masked($0) })
        return shown.split(separator: "\n")
            .filter { !$0.contains(/^…$|┤|┼|^ +[0-9:]{5} +[0-9:]{5}$/) && !printed.contains(masked($0)) }
    }
}

extension DocumentationPage.Block {
    /// The commands that can be repeated because they change nothing.
    fileprivate var readingCommands: String {
        text.split(separator: "\n")
            .filter {
                $0.contains(
                    /^(orderctl (doctor|stats|show|stock [0-9]+$|audit|dead-letters list|events list|events show|jobs list)|curl -s http)/
                )
            }
            .joined(separator: "\n")
    }
}
