import DefaultFiles
import ServiceKit

extension TemplateFolder {
    /// The warnings about files that customers will not see. Call this after all templates are compiled.
    func fileWarnings() -> [String] {
        // Editors and Kubernetes create such files.
        ownFiles.filter { !$0.hasPrefix(".") && !$0.hasSuffix("~") }
            .compactMap { file in nameProblem(file).map { "\(path(file)): \($0)" } ?? unchangedHTML(of: file) }
    }

    /// The warnings about emails that would lack the legal footer, such as copies from before the settings existed.
    func shopWarnings() -> [String] {
        ownFiles.filter { Templates.parts(of: $0).map { $0.format != "sms" } == true && !filesWithShop.contains($0) }
            .map { "\(path($0)): does not show the settings shop.*; add {{> shop-footer}}, or delete the file" }
    }

    private func nameProblem(_ file: String) -> String? {
        let shipped: [String] = DefaultFiles.names(in: "templates")
        if shipped.contains(file) || usedPartials.contains(file) { return nil }
        if let (kind, language, format) = Templates.parts(of: file) {
            let code: Substring = language.prefix { $0 != "-" && $0 != "_" }
            let isShipped: Bool = shipped.contains("\(kind.rawValue).\(code.prefix(2)).text.mustache")
            if code.count != 2, code.count != 3 || isShipped {
                return "\(language) is not a language code; use one such as en, de or fr-CA"
            }
            let text: String = "\(kind.rawValue).\(language).text.mustache"
            return format == "html" && !ownFiles.contains(text) ? "is not used; also create \(text)" : nil
        }
        let language: String = file.firstMatch(of: /[._-]([a-z]{2}(?:-[A-Z]{2})?)\./).map { String($0.1) } ?? "en"
        let names: [String] =
            CustomerEvent.Kind.allCases.flatMap { kind in
                Templates.formats.map { "\(kind.rawValue).\(language).\($0).mustache" }
            } + shipped
        if let similar = nearestName(to: file, among: names) ?? nearestName(to: "\(file).mustache", among: names) {
            return "is not used; did you mean \(similar)?"
        }
        guard file.hasSuffix(".mustache") else { return nil }
        return "is not used; include it as a partial, or give it a name such as \(names[0])"
    }

    private func unchangedHTML(of file: String) -> String? {
        let html: String = file.replacing(".text.mustache", with: ".html.mustache")
        // A partial for one language, such as `shop-footer.de.text.mustache`, replaces the one for all languages.
        let general: String =
            usedPartials.contains(file)
            ? file.replacing(/\.[A-Za-z_-]+\.text\.mustache$/, with: ".text.mustache") : file
        let shownHTML: String =
            ownFiles.contains(html) ? html : general.replacing(".text.mustache", with: ".html.mustache")
        guard html != file, let original = Self.shipped(general), isChanged(file), !isChanged(shownHTML),
            let own = try? read(file)
        else { return nil }
        let lines: [[Substring]] = [own, original].map { $0.split(separator: "\n", omittingEmptySubsequences: false) }
        let line: Int = 1 + zip(lines[0], lines[1]).prefix { $0 == $1 || $0.hasPrefix("Subject: ") }.count { _ in true }
        return "\(path(file)) line \(min(line, lines[0].count)): the text is changed, but most mail programs show the "
            + "HTML, which is still the shipped one; also change \(html)"
    }

    private func isChanged(_ file: String) -> Bool {
        guard let own = try? read(file) else { return true }
        return Self.body(of: own) != Self.shipped(file).map(Self.body)
    }

    /// Without the subject, which the HTML does not replace, and without white space at both ends.
    private static func body(of source: String) -> Substring {
        var body: Substring = source.hasPrefix("Subject: ") ? source.drop { $0 != "\n" } : source[...]
        body = body.drop(while: \.isWhitespace)
        while body.last?.isWhitespace == true { body.removeLast() }
        return body
    }
}
