package import Curl
internal import RabbitMQ

extension String {
    /// The first 200 bytes of a server's text, in one line, without the words that contain an `@`.
    package var quotation: String {
        let isSeparator: (Character) -> Bool = { $0.isWhitespace || #""<>,;()[]{}"#.contains($0) }
        var (masked, rest): (String, Substring) = ("", self[...])
        while !rest.isEmpty, masked.utf8.count < 200 {
            let word: Substring = rest.prefix { !isSeparator($0) }
            let isAddress: Bool =
                word.unicodeScalars.contains("@") || ["%40", #"\u0040"#, "&#64"].contains { word.contains($0) }
            masked += (isAddress ? "…" : word) + rest[word.endIndex...].prefix(1)
            rest = rest[word.endIndex...].dropFirst()
        }
        let line: String = masked.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return (rest.allSatisfy(\.isWhitespace) ? line : line + "…").shortenedLine(limit: 200)
    }
}

extension HTTPClient.Request {
    /// The parts that may be secret. Error pages often repeat the path or a header of the request.
    package var secrets: [String] {
        let harmless: Set<String> = ["accept", "content-type", "idempotency-key", "user-agent"]
        let values: [String] = headers.filter { !harmless.contains($0.name.lowercased()) }.map(\.value)
        let words: [Substring] = (values + [url]).flatMap { $0.split(whereSeparator: " /?&=:@#,".contains) }
        // Shorter parts, such as `orders`, are ordinary words.
        let unusual: [Substring] = words.filter { $0.count >= 12 || $0.count >= 5 && $0.contains(where: \.isNumber) }
        return unusual.map(String.init) + [login?.password, (try? WebAddress(url))?.login?.password].compactMap(\.self)
    }
}
