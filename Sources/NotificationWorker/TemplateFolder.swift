import DataFiles
import DefaultFiles
import FoundationEssentials
import Mustache
import ServiceKit

/// Reads and compiles the files of `notification.templates`. A file that the folder lacks comes from `DefaultFiles`.
///
/// Mustache inserts nothing for an unknown name, and does not expose the tags of a template. So this type scans the
/// tags itself, and warns about unknown names. It also replaces each partial with its text. Mustache therefore loads no
/// partial when it renders a message, and no order can cause a recursion.
struct TemplateFolder {
    /// What the tags at one position can refer to.
    struct Scope {
        var variables: [String]
        /// The endings to try after the name of a partial, such as `.de.html`, the most specific first.
        var partialSuffixes: [String]
        /// The open sections, and the files that include this position.
        var sections: [String] = []
        var files: [String] = []
    }

    /// Partials that each include the next one twice would otherwise fill the memory.
    private static let maxPartials: Int = 200

    private let directory: String
    /// Sorted.
    let ownFiles: [String]
    private(set) var usedPartials: Set<String> = []
    /// The templates that use the settings `shop.*`, themselves or in a partial.
    private(set) var filesWithShop: Set<String> = []
    private(set) var warnings: [String] = []
    private var partialsLeft: Int = 0

    init(_ directory: String) throws(StartError) {
        let files: [String]? = try? FileManager.default.contentsOfDirectory(atPath: directory)
        let isOptional = directory == Templates.defaultDirectory && !FileManager.default.fileExists(atPath: directory)
        guard files != nil || isOptional else {
            throw StartError(
                .settings,
                "notification.templates: \(directory) contains no templates; expected a readable directory"
            )
        }
        self.directory = directory
        ownFiles = (files ?? []).sorted()
    }

    func path(_ file: String) -> String { "\(directory)/\(file)" }

    func read(_ file: String) throws(StartError) -> String {
        if !FileManager.default.fileExists(atPath: path(file)), let shipped = Self.shipped(file) { return shipped }
        return try String(path: path(file), setting: "notification.templates").replacing("\r\n", with: "\n")
    }

    static func shipped(_ file: String) -> String? {
        DefaultFiles.all["templates/\(file)"].map { String(decoding: $0, as: UTF8.self).replacing("\r\n", with: "\n") }
    }

    /// Compiles a template that inserts values as they are; the caller escapes them.
    mutating func compile(
        _ source: Substring,
        of file: String,
        firstLine: Int = 1,
        in scope: Scope
    ) throws(StartError) -> MustacheTemplate {
        partialsLeft = Self.maxPartials
        let expanded: String = try expand(source, of: file, firstLine: firstLine, in: scope)
        do {
            return try parse(expanded[...], of: file, firstLine: firstLine)
        } catch {
            // The partials have shifted the line numbers.
            _ = try parse(source, of: file, firstLine: firstLine)
            throw error
        }
    }

    private func parse(_ source: Substring, of file: String, firstLine: Int) throws(StartError) -> MustacheTemplate {
        do {
            return try MustacheTemplate(string: "{{% CONTENT_TYPE:TEXT}}\n" + source)
        } catch let error as MustacheTemplate.ParserError {
            // The line with the content type is not in the file.
            let line: Int = firstLine + error.context.lineNumber - 2
            throw StartError(.settings, "template \(path(file)) line \(line): \(error.error)")
        } catch {
            throw StartError(.settings, "template \(path(file)): \(error)")
        }
    }

    /// Checks the tags, and returns the text with its partials. It begins and ends with the standard delimiters.
    private mutating func expand(
        _ source: Substring,
        of file: String,
        firstLine: Int,
        in outer: Scope
    ) throws(StartError) -> String {
        var scope: Scope = outer
        scope.files.append(file)
        var (open, close): (Substring, Substring) = ("{{", "}}")
        var reset: String { open == "{{" && close == "}}" ? "" : "\(open)={{ }}=\(close)" }
        var (result, rest, line): (String, Substring, Int) = ("", source, firstLine)
        while let start = rest.firstRange(of: open), let end = rest[start.upperBound...].firstRange(of: close) {
            let tag: Substring = rest[start.upperBound..<end.lowerBound]
            var text: String = String(rest[start.lowerBound..<end.upperBound])
            result += rest[..<start.lowerBound]
            line += rest[..<end.upperBound].count { $0 == "\n" }
            rest = rest[end.upperBound...]
            let place: String = "\(path(file)) line \(line)"
            let name: String = String(tag.drop { "#^&{>".contains($0) }.filter { !$0.isWhitespace })
            switch tag.first {
            case "!", "%": break
            case "=":
                let words: [Substring] = tag.dropFirst().dropLast().split(whereSeparator: \.isWhitespace)
                if words.count == 2 { (open, close) = (words[0], words[1]) }
            case "#": scope.sections.append(checkVariable(name, at: place, in: scope))
            case "^", "$", "<":
                if tag.first == "^" { checkVariable(name, at: place, in: scope) }
                if tag.first == "<" { warn(place, "inheritance is not supported; use {{> \(name.dropFirst())}}") }
                scope.sections.append("")
            case "/": _ = scope.sections.popLast()
            case ">":
                guard let partial = try partial(name, at: place, in: scope) else { break }
                text = reset.isEmpty ? partial : "\(reset)\(partial){{=\(open) \(close)=}}"
                // A tag that is alone on its line is replaced together with that line, and indents the partial.
                let indent: String = String(result.reversed().prefix { $0 != "\n" }.reversed())
                let after: Substring = rest.prefix { $0 != "\n" }
                guard (indent + after).allSatisfy(\.isWhitespace) else { break }
                if text.last == "\n" { text.removeLast() }
                text = text.replacing("\n", with: "\n\(indent)")
            default: checkVariable(name, at: place, in: scope)
            }
            result += text
        }
        return result + rest + reset
    }

    private mutating func partial(_ name: String, at place: String, in scope: Scope) throws(StartError) -> String? {
        let components: [Substring] = name.split(separator: "/", omittingEmptySubsequences: false)
        guard components.allSatisfy({ !$0.isEmpty && !$0.hasPrefix(".") && !$0.hasPrefix("*") }) else {
            warn(place, "partial \(name) is left out; use the name of a file in \(directory)")
            return nil
        }
        let file: String? = scope.partialSuffixes.map { "\(name)\($0).mustache" }
            .first { FileManager.default.fileExists(atPath: path($0)) || Self.shipped($0) != nil }
        guard let file else {
            let names: [String] = (ownFiles + DefaultFiles.names(in: "templates"))
                .filter { $0.hasSuffix(".mustache") && Templates.parts(of: $0) == nil && $0 != WebhookBody.file }
                .map { String($0.prefix { $0 != "." }) }
                .filter { $0 != name }
            warn(place, "unknown partial \(name); create \(name).mustache, or \(Self.advice(name, among: names))")
            return nil
        }
        usedPartials.insert(file)
        guard !scope.files.contains(file) else {
            warn(place, "partial \(name) includes itself and is left out; remove this tag")
            return nil
        }
        partialsLeft -= 1
        guard partialsLeft >= 0 else {
            throw StartError(.settings, "template \(place): a message has more than \(Self.maxPartials) partials")
        }
        var scope: Scope = scope
        // Messages of all kinds can share a partial.
        if scope.variables.contains("metadata") { scope.variables = TemplateValues.allVariables }
        let source: Substring = try read(file)[...]
        _ = try parse(source, of: file, firstLine: 1)
        return try expand(source, of: file, firstLine: 1, in: scope)
    }

    /// Returns the variable that the tag means.
    @discardableResult
    private mutating func checkVariable(_ tag: String, at place: String, in scope: Scope) -> String {
        // Without transforms, as in `uppercased(name)`.
        let name: String = String(tag.reversed().drop { $0 == ")" }.prefix { $0 != "(" }.reversed())
        if name.hasPrefix("shop"), let file = scope.files.first { filesWithShop.insert(file) }
        var known: [String] = scope.variables + scope.sections.flatMap(TemplateValues.members)
        if known.contains("metadata"), let dot = name.firstIndex(of: ".") { known.append("metadata\(name[dot...])") }
        if name.isEmpty || name.hasPrefix(".") || known.contains(name) { return name }
        let similar: String? = nearestName(to: name, among: known)
        // Metadata can have any member, so only what looks like a typing error is reported there.
        let isInMetadata: Bool = scope.sections.contains { $0.hasPrefix("metadata") }
        if isInMetadata, similar.map({ abs($0.count - name.count) > 1 }) ?? true { return name }
        let names: [String] = similar == nil ? known.filter { !$0.hasPrefix("metadata.") } : known
        warn(place, "unknown variable \(name); \(Self.advice(name, among: names))")
        return similar ?? name
    }

    private static func advice(_ name: String, among names: [String]) -> String {
        nearestName(to: name, among: names).map { "did you mean \($0)?" }
            ?? "use one of: \(Set(names).sorted().joined(separator: ", "))"
    }

    private mutating func warn(_ place: String, _ problem: String) {
        let warning: String = "\(place): \(problem)"
        if !warnings.contains(warning) { warnings.append(warning) }
    }
}
