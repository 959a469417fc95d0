import FoundationEssentials
import Mustache
import OrderEvents
import ServiceKit

/// The texts of all messages in all languages, read from `notification.templates` when the program starts.
///
/// For each event and language there are three files: `<event>.<language>.text.mustache` with a line `Subject: …`, an
/// empty line and the email's text; `….html.mustache` with the email's HTML; `….sms.mustache` with the text message.
struct Templates: Sendable {
    private static let events = [OrderCreated.templateName, InventoryRejected.templateName]

    /// By name, such as `order-created.en.sms`; the subject of an email is `order-created.en.subject`.
    private var templates: [String: MustacheTemplate] = [:]
    let languages: Set<String>

    init(directory: String) throws(StartError) {
        let files = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        languages = Set(
            files.compactMap { file in
                let parts = file.split(separator: ".")
                let isText = parts.count == 4 && parts[2...] == ["text", "mustache"]
                return isText && Self.events.contains(String(parts[0])) ? String(parts[1]) : nil
            }
        )
        guard !languages.isEmpty else {
            let example = "\(OrderCreated.templateName).en.text.mustache"
            throw StartError(
                .settings,
                "notification.templates: \(directory) contains no templates; expected files such as \(example)"
            )
        }
        for event in Self.events {
            for language in languages.sorted() {
                for part in ["text", "html", "sms"] { try add("\(event).\(language)", part, directory) }
            }
        }
    }

    private mutating func add(_ name: String, _ part: String, _ directory: String) throws(StartError) {
        let path = "\(directory)/\(name).\(part).mustache"
        let source = try Self.read(path)
        guard part == "text" else {
            templates["\(name).\(part)"] = try Self.compile(source, path)
            return
        }
        let lines = source.split(separator: "\n", maxSplits: 2, omittingEmptySubsequences: false)
        guard lines.count == 3, lines[0].hasPrefix("Subject: "), lines[1].isEmpty else {
            throw StartError(.settings, "template \(path): must begin with `Subject: …` and an empty line")
        }
        templates["\(name).subject"] = try Self.compile(lines[0].dropFirst("Subject: ".count), path)
        templates["\(name).text"] = try Self.compile(lines[2], path, firstLine: 3)
    }

    static func read(_ path: String) throws(StartError) -> String {
        guard let data = FileManager.default.contents(atPath: path),
            let source = String(validating: data, as: UTF8.self)
        else { throw StartError(.settings, "notification.templates: \(path) cannot be read as UTF-8") }
        return source.replacing("\r\n", with: "\n")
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

    /// Fills in a message; the settings ensure that there is a template in this language.
    func render(
        _ event: String,
        _ language: String,
        _ channel: Message.Channel,
        html needsHTML: Bool,
        _ values: [String: String]
    ) -> (subject: String, text: String, html: String?) {
        func text(_ part: String, _ values: [String: String]) -> String {
            var text = templates["\(event).\(language).\(part)"]?.render(values) ?? ""
            while text.last?.isWhitespace == true { text.removeLast() }
            return text
        }
        switch channel {
        case .sms: return ("", text("sms", values), nil)
        case .email:
            let html = needsHTML ? text("html", values.mapValues(HTMLText.escaped)) : nil
            return (text("subject", values), text("text", values), html)
        }
    }
}

enum Escape {
    /// The text between the quotation marks of a JSON string.
    static func json(_ text: String) -> String {
        String(decoding: JSONValue.string(text).bytes.dropFirst().dropLast(), as: UTF8.self)
    }
}
