import ServiceKit

/// The settings `shop.*`, which the shipped partials show in every message.
struct Shop: Sendable {
    static let keys: [String] = ["name", "logo", "contact", "footer"]

    /// The values that are set, by their keys.
    var values: [String: String] = [:]
}

extension Shop {
    init(reading reader: inout SettingsReader) {
        self.init()
        values["name"] = reader.optional("shop.name", "name of the shop in messages", parse: SettingsReader.line)
        values["logo"] = reader.url("shop.logo", "URL of the logo in emails")
        values["contact"] = reader.optional("shop.contact", "contact details in emails", parse: Self.lines)
        values["footer"] = reader.optional("shop.footer", "legal text at the end of emails", parse: Self.lines)
    }

    private static func lines(_ text: String) throws(InvalidValue) -> String {
        var lines: [String] = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .map { String($0).singleLine() }
        while lines.last == "" { lines.removeLast() }
        return lines.joined(separator: "\n")
    }
}
