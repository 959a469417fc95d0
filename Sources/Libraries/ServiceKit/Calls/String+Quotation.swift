extension String {
    /// The first 200 bytes of a server's text, in one line, without the words that contain an `@` or one of the fragments.
    package func quotation(hidingWordsWith fragments: [String] = []) -> String {
        let isSeparator: (Character) -> Bool = { $0.isWhitespace || #""<>,;()[]{}"#.contains($0) }
        let atSigns: [String] = ["%40", #"\u0040"#, "&#64"]
        var masked = ""
        var rest: Substring = self[...]
        while !rest.isEmpty, masked.utf8.count < 200 {
            let word: Substring = rest.prefix { !isSeparator($0) }
            let isHidden: Bool =
                word.unicodeScalars.contains("@") || atSigns.contains { word.contains($0) }
                || fragments.contains { word.lowercased().contains($0.lowercased()) }
            masked += (isHidden ? "…" : word) + rest[word.endIndex...].prefix(1)
            rest = rest[word.endIndex...].dropFirst()
        }
        let line: String = masked.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return (rest.allSatisfy(\.isWhitespace) ? line : line + "…").shortenedLine(limit: 200)
    }
}
