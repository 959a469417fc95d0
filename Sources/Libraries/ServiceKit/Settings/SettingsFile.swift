import FoundationEssentials
import Yams

/// A YAML file with settings, which can be missing or empty.
struct SettingsFile: Sendable {
    /// With aliases, a small file can describe billions of values.
    private static let maxValues: Int = 100_000
    private static let structureRule: String = "must consist of sections with `key: value`"

    let directory: String
    let path: String
    private(set) var problem: String?
    private(set) var warnings: [String] = []
    private var values: [String: (text: String, line: Int)] = [:]

    /// All keys in the file, sorted.
    var keys: [String] { values.keys.sorted() }

    init(directory: String, program: String) {
        self.directory = directory
        path = "\(directory)/\(program).yaml"
        for ending in ["yml", "yaml.txt"] {
            let other = "\(directory)/\(program).\(ending)"
            guard FileManager.default.fileExists(atPath: other) else { continue }
            warnings.append("\(other) is ignored; the file must be named \(program).yaml")
        }
        guard FileManager.default.fileExists(atPath: path) else { return }
        do {
            values = try Self.values(in: TextFile(path: path, maxMiB: 4).text)
        } catch {
            problem = error.message(for: path)
        }
    }

    /// A list is returned with commas between its elements.
    func text(for key: String) -> String? { values[key]?.text }

    mutating func remove(_ key: String) { values[key] = nil }

    /// Replaces the entries of a map, in the order of their lines, with one value of the form `name=value,name=value`.
    mutating func joinMap(_ key: String) {
        let entries = values.filter { $0.key.hasPrefix(key + ".") }
            .sorted { ($0.value.line, $0.key) < ($1.value.line, $1.key) }
        guard let first = entries.first else { return }
        let pairs: [String] = entries.map { "\($0.key.dropFirst(key.count + 1))=\($0.value.text)" }
        for entry in entries { values[entry.key] = nil }
        values[key] = (([values[key]?.text].compactMap(\.self) + pairs).joined(separator: ","), first.value.line)
    }

    /// `line 3 of Config/order-service.yaml`
    func location(of key: String) -> String {
        values[key].map { "line \($0.line) of \(path)" } ?? path
    }

    /// Returns the values by their full keys, such as `http.port`.
    static func values(in yaml: String) throws(FileProblem) -> [String: (text: String, line: Int)] {
        let root: Node?
        do {
            root = try compose(yaml: yaml)
        } catch {
            throw problem(for: error, in: yaml)
        }
        guard let root, root.scalar?.string != "" else { return [:] }
        guard let sections = root.mapping else { throw FileProblem(structureRule, line: root.mark?.line) }
        var values: [String: (text: String, line: Int)] = [:]
        var pending = sections.map { (prefix: "", key: $0.key, value: $0.value) }[...]
        var count = 0
        while let (prefix, key, value) = pending.popFirst() {
            let line = key.mark?.line ?? 1
            guard let name = key.scalar?.string else { throw FileProblem(structureRule, line: line) }
            count += value.mapping?.count ?? value.sequence?.count ?? 1
            guard count <= maxValues else { throw FileProblem("more than \(maxValues) values", line: line) }
            if let section = value.mapping {
                pending += section.map { (prefix: "\(prefix)\(name).", key: $0.key, value: $0.value) }
                continue
            }
            let elements = value.sequence.map { Array($0) } ?? [value]
            let texts = elements.compactMap { $0.scalar?.string }
            guard texts.count == elements.count else {
                throw FileProblem("a list must contain values, not keys or other lists", line: line)
            }
            values[prefix + name] = (texts.joined(separator: ","), line)
        }
        return values
    }

    /// The parser's own descriptions quote the file, which may contain a secret. Its causes are fixed texts.
    private static func problem(for error: any Error, in yaml: String) -> FileProblem {
        switch error as? YamlError {
        case .scanner(let context, let cause, let mark, _), .parser(let context, let cause, let mark, _),
            .composer(let context, let cause, let mark, _):
            let lines = yaml.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            if lines.dropFirst(mark.line - 1).first?.prefix(while: \.isWhitespace).contains("\t") == true {
                return FileProblem("is indented with a tab; YAML allows only spaces", line: mark.line)
            }
            let start = context.map { "\($0.text) from line \($0.mark.line), " } ?? ""
            let hints = [
                ("escape", "put a value with a backslash in single quotes"),
                ("hexdecimal", "put a value with a backslash in single quotes"),
                ("end of stream", "a quote is never closed"), ("another document", "remove the line ---"),
            ]
            let hint =
                hints.first { cause.contains($0.0) }?.1
                ?? "check the indentation and the space after each colon, and put values with symbols in quotes"
            return FileProblem("invalid YAML: \(start)\(cause); \(hint)", line: mark.line)
        case .duplicatedKeysInMapping(let keys, let context):
            let key = LogText.escaped((keys.first ?? "").prefix(80))
            let rule = "\"\(key)\" is repeated; a section or key must not occur twice, so merge the duplicates"
            return FileProblem(rule, line: context.mark.line)
        case .reader(let cause, let offset, _, _):
            return FileProblem("invalid YAML: \(cause)", line: 1 + yaml.prefix(offset ?? 0).count(where: \.isNewline))
        default: return FileProblem(structureRule)
        }
    }
}
