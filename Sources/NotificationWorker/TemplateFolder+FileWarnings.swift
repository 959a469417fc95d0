import DefaultFiles
import ServiceKit

extension TemplateFolder {
    /// The fingerprints of the emails' templates in earlier releases, which `orderctl init` has written for editing.
    /// `TemplateWarningTests` fails if those of a recorded release are missing.
    private static let released: Set<String> = [
        "0082080d7f52", "01c817030235", "038ed4486a51", "108dab06b1b5", "1b2b06137b98", "1f609a29417a", "241fa2edef97",
        "249cff3049ad", "39afa682be92", "39d4752e7c42", "3a91efed33d5", "3b4a011440e9", "3cdd69267272", "4aaf1b51e062",
        "56eaad70145f", "56fe240c3c8a", "5e23771de8b4", "615cc225578f", "656f142c996b", "6669756e7a5b", "6a07044f1422",
        "6e8b0bc7b379", "7c3d625e8de8", "841515332342", "8c11ffe29bf1", "92bd11eca6a3", "9fb0c8fd49f5", "a9fe62ca57a5",
        "ac4093244693", "b1ca475ca824", "b50d6dcd8017", "b8127c3312de", "b8d99bda7382", "c7b3f199fe8d", "d2f088c900c5",
        "d4c90ba1a48f", "dbf973474070", "f729f9dc918a", "f87dbc316791",
    ]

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
        guard let own = (try? read(file)).map(Self.fingerprint) else { return true }
        return own != Self.shipped(file).map(Self.fingerprint) && !Self.released.contains(own)
    }

    /// Without the subject, which the HTML does not replace, and without white space at both ends.
    private static func fingerprint(_ source: String) -> String {
        var body: Substring = source.hasPrefix("Subject: ") ? source.drop { $0 != "\n" } : source[...]
        body = body.drop(while: \.isWhitespace)
        while body.last?.isWhitespace == true { body.removeLast() }
        return String(Hex.text(Digest.sha256(Array(body.utf8))).prefix(12))
    }
}
