import DataFiles
import DefaultFiles
import FoundationEssentials
import Mustache
import ServiceKit

/// The texts of all messages in all languages, read from `notification.templates` when the program starts.
///
/// For each event and language there are three files: `<event>.<language>.text.mustache` with a line `Subject: …`, an
/// empty line and the email's text; `….html.mustache` with the email's HTML; `….sms.mustache` with the text message.
/// A file that the directory does not have comes from `DefaultFiles`.
struct Templates: Sendable {
    /// The default of `notification.templates`, and the only directory that may be missing.
    static let defaultDirectory: String = "Config/templates"

    /// The parts of one message in one language. A text message has only `text`.
    struct Template: Sendable {
        /// As the file name spells it.
        let language: String
        var subject: MustacheTemplate?
        var text: MustacheTemplate?
        var html: MustacheTemplate?

        func render(_ part: (Template) -> MustacheTemplate?, _ values: TemplateValues) -> String? {
            guard var result = part(self)?.render(values) else { return nil }
            while result.last?.isWhitespace == true { result.removeLast() }
            return result
        }
    }

    private struct Key: Hashable {
        let kind: CustomerEvent.Kind
        let channel: Message.Channel
        let subtags: [Substring]
    }

    private var templates: [Key: Template] = [:]

    var languages: Set<String> { Set(templates.values.map(\.language)) }

    init(directory: String) throws(StartError) {
        let files = try? FileManager.default.contentsOfDirectory(atPath: directory)
        let isOptional = directory == Self.defaultDirectory && !FileManager.default.fileExists(atPath: directory)
        guard files != nil || isOptional else {
            throw StartError(
                .settings,
                "notification.templates: \(directory) contains no templates; expected a readable directory"
            )
        }
        let own = Set(files ?? [])
        for file in DefaultFiles.names(in: "templates").filter({ !own.contains($0) }) + own.sorted() {
            try add(file, in: directory)
        }
        templates = templates.filter { $0.value.text != nil }
    }

    /// Whether there is a template in this language or in a more general one.
    func supports(_ language: String) -> Bool {
        templates.keys.contains { Self.subtags(language).starts(with: $0.subtags) }
    }

    /// The template in the first language that has one, otherwise in English. `de-AT` falls back to `de`.
    func template(_ kind: CustomerEvent.Kind, _ channel: Message.Channel, languages: [String]) -> Template {
        for language in languages + ["en"] {
            var subtags = Self.subtags(language)
            while !subtags.isEmpty {
                if let template = templates[Key(kind: kind, channel: channel, subtags: subtags)] { return template }
                subtags.removeLast()
            }
        }
        preconditionFailure("every message has a shipped template in English")
    }

    /// The limit keeps the search short for any text in an event.
    private static func subtags(_ language: String) -> [Substring] {
        language.lowercased().split(maxSplits: 8) { $0 == "-" || $0 == "_" }
    }

    /// Ignores a file whose name is not that of a message's template.
    private mutating func add(_ file: String, in directory: String) throws(StartError) {
        let name = file.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard name.count == 4, let kind = CustomerEvent.Kind(rawValue: name[0]),
            ["text", "html", "sms"].contains(name[2]), name[3] == "mustache"
        else { return }
        let (language, part, path) = (name[1], name[2], "\(directory)/\(file)")
        let source = try Self.read(file, in: directory)
        let key = Key(kind: kind, channel: part == "sms" ? .sms : .email, subtags: Self.subtags(language))
        var template = templates[key] ?? Template(language: language)
        switch part {
        case "sms": template.text = try Self.compile(source, path)
        case "html": template.html = try Self.compile(source, path)
        default:
            let lines = source.split(separator: "\n", maxSplits: 2, omittingEmptySubsequences: false)
            guard lines.count == 3, lines[0].hasPrefix("Subject: "), lines[1].isEmpty else {
                throw StartError(.settings, "template \(path): must begin with `Subject: …` and an empty line")
            }
            template.subject = try Self.compile(lines[0].dropFirst("Subject: ".count), path)
            template.text = try Self.compile(lines[2], path, firstLine: 3)
        }
        templates[key] = template
    }

    /// The text of a file or, if it does not exist, of the shipped template with its name.
    static func read(_ file: String, in directory: String) throws(StartError) -> String {
        let path = "\(directory)/\(file)"
        if !FileManager.default.fileExists(atPath: path), let shipped = DefaultFiles.all["templates/\(file)"] {
            return String(decoding: shipped, as: UTF8.self).replacing("\r\n", with: "\n")
        }
        return try String(path: path, setting: "notification.templates").replacing("\r\n", with: "\n")
    }

    /// Compiles a template that inserts values as they are; the caller escapes them.
    static func compile(
        _ source: some StringProtocol,
        _ path: String,
        firstLine: Int = 1
    ) throws(StartError) -> MustacheTemplate {
        do {
            return try MustacheTemplate(string: "{{% CONTENT_TYPE:TEXT}}\n" + source)
        } catch let error as MustacheTemplate.ParserError {
            // The line with the content type is not in the file.
            let line = firstLine + error.context.lineNumber - 2
            throw StartError(.settings, "template \(path) line \(line): \(error.error)")
        } catch {
            throw StartError(.settings, "template \(path): \(error)")
        }
    }
}
