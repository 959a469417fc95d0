import DefaultFiles
import Mustache
import ServiceKit

/// The texts of all messages in all languages, read from `notification.templates` when the program starts.
///
/// For each event and language there are three files: `<event>.<language>.text.mustache` with a line `Subject: …`, an
/// empty line and the email's text; `….html.mustache` with the email's HTML; `….sms.mustache` with the text message.
struct Templates: Sendable {
    /// The default of `notification.templates`, and the only directory that may be missing.
    static let defaultDirectory: String = "Config/templates"
    static let formats: [String] = ["text", "html", "sms"]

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
    /// Mistakes that do not prevent the start, each with its file.
    private(set) var warnings: [String] = []

    var languages: Set<String> { Set(templates.values.map(\.language)) }

    init(directory: String, hasShop: Bool = false) throws(StartError) {
        var folder: TemplateFolder = try TemplateFolder(directory)
        for file in DefaultFiles.names(in: "templates").filter({ !folder.ownFiles.contains($0) }) + folder.ownFiles {
            try add(file, in: &folder)
        }
        // Only for its warnings: an invalid body is an error only if the webhook is in use.
        _ = try? WebhookBody.template(in: &folder)
        warnings = folder.warnings + folder.fileWarnings() + (hasShop ? folder.shopWarnings() : [])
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

    /// The parts of a file name such as `order-created.en.text.mustache`; nil if it is not that of a message.
    static func parts(of file: String) -> (kind: CustomerEvent.Kind, language: String, format: String)? {
        let name: [String] = file.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard name.count == 4, let kind = CustomerEvent.Kind(rawValue: name[0]), formats.contains(name[2]),
            name[3] == "mustache"
        else { return nil }
        return (kind, name[1], name[2])
    }

    private mutating func add(_ file: String, in folder: inout TemplateFolder) throws(StartError) {
        guard let (kind, language, format) = Self.parts(of: file) else { return }
        let source: String = try folder.read(file)
        let key = Key(kind: kind, channel: format == "sms" ? .sms : .email, subtags: Self.subtags(language))
        let languages: [String] = [".\(language)", ".\(language.prefix(while: \.isLetter))", ""]
        let scope = TemplateFolder.Scope(
            variables: TemplateValues.variables(of: kind),
            partialSuffixes: languages.map { "\($0).\(format)" } + languages
        )
        var template = templates[key] ?? Template(language: language)
        switch format {
        case "sms": template.text = try folder.compile(source[...], of: file, in: scope)
        case "html": template.html = try folder.compile(source[...], of: file, in: scope)
        default:
            let lines = source.split(separator: "\n", maxSplits: 2, omittingEmptySubsequences: false)
            guard lines.count == 3, lines[0].hasPrefix("Subject: "), lines[1].isEmpty else {
                let rule: String = "must begin with `Subject: …` and an empty line"
                throw StartError(.settings, "template \(folder.path(file)): \(rule)")
            }
            template.subject = try folder.compile(lines[0].dropFirst("Subject: ".count), of: file, in: scope)
            template.text = try folder.compile(lines[2], of: file, firstLine: 3, in: scope)
        }
        templates[key] = template
    }
}
