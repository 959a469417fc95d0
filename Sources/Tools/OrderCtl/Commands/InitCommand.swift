import ArgumentParser
import DefaultFiles
import FoundationEssentials
import Operations
import SystemPackage

struct InitCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "init",
        abstract: "Writes the default settings, catalog, templates and other files for editing.",
        discussion: "A file that exists is kept. The programs use their built-in default for a file that you delete."
    )

    @Argument(help: "Only these files or folders, such as templates.", transform: textArgument) var names: [String] = []
    @Option(help: "Directory to write to (CONFIG_DIRECTORY; default Config).") var into: String?
    @Flag(help: "Print JSON.") var json: Bool = false

    /// The customer file has no rows, because a sample could have the id of a real customer.
    private static let files: [String: Data] = DefaultFiles.all.merging([
        "customers.csv": Data("customer_id,name,email,phone,channel,language\n".utf8)
    ]) { $1 }

    func run() throws {
        let variable: String? = ProcessInfo.processInfo.environment["CONFIG_DIRECTORY"]
        let directory: FilePath = FilePath([into, variable].compactMap(\.self).first { !$0.isEmpty } ?? "Config")
        var written: [String] = []
        var kept: [String] = []
        for (name, content) in try selectedFiles() {
            let path: FilePath = directory.appending(name)
            do {
                let folder: String = path.removingLastComponent().string
                try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
                try content.write(to: URL(filePath: path.string), options: .withoutOverwriting)
                written.append(name)
            } catch {
                guard FileManager.default.fileExists(atPath: path.string) else {
                    throw CommandError.settings(
                        "cannot write \(path); check the permissions, or choose another --into."
                    )
                }
                kept.append(name)
            }
        }
        guard !json else { return try Console.json(["written": written, "kept": kept]) }
        Console.line("Files in \(directory): \(written.count) written, \(kept.count) kept because they exist.")
    }

    private func selectedFiles() throws(CommandError) -> [(key: String, value: Data)] {
        func selects(_ name: String, _ file: String) -> Bool { FilePath(file).starts(with: FilePath(name)) }
        for name in names where !Self.files.keys.contains(where: { selects(name, $0) }) {
            let known: [String] = Set(Self.files.keys.map { String($0.prefix { $0 != "/" }) }).sorted()
            throw .usage("there is no default for \(name); available: \(known.joined(separator: ", "))")
        }
        return Self.files.filter { file, _ in names.isEmpty || names.contains { selects($0, file) } }
            .sorted { $0.key < $1.key }
    }
}
