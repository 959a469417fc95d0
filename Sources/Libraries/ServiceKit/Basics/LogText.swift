internal import OrderEvents

/// Makes text from outside safe for a log line and a terminal.
package enum LogText {
    /// Replaces control characters with `\n`, `\t`, `\u{1b}` and so on.
    package static func escaped(_ text: some StringProtocol) -> String {
        guard text.unicodeScalars.contains(where: isUnsafe) else { return String(text) }
        return text.unicodeScalars.reduce(into: "") { result, scalar in
            switch scalar {
            case "\n": result += "\\n"
            case "\r": result += "\\r"
            case "\t": result += "\\t"
            case _ where isUnsafe(scalar): result += "\\u{\(String(scalar.value, radix: 16))}"
            default: result.unicodeScalars.append(scalar)
            }
        }
    }

    /// Escapes control characters within the strings of a JSON text, which may be on one line only.
    package static func escapedJSON(_ json: some Collection<UInt8>) -> String {
        let text = String(decoding: json, as: UTF8.self)
        guard text.unicodeScalars.contains(where: isUnsafe) else { return text }
        return text.unicodeScalars
            .reduce(into: "") { result, scalar in
                if isUnsafe(scalar) {
                    let digits = String(scalar.value, radix: 16)
                    result += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
                } else {
                    result.unicodeScalars.append(scalar)
                }
            }
    }

    /// Whether a character could begin a new line, control a terminal, or change the direction of the text.
    package static func isUnsafe(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0..<0x20, 0x7F..<0xA0, 0x2028, 0x2029, 0x202A...0x202E, 0x2066...0x2069: true
        default: false
        }
    }
}

extension String {
    /// One line of at most `limit` bytes, for headers, tables and logs: control characters become spaces.
    public func singleLine(limit: Int = .max) -> String {
        if utf8.count <= limit, !containsByte(where: { !(0x20..<0x7F).contains($0) }) { return self }
        var line = ""
        var size = 0
        for scalar in unicodeScalars {
            let kept = LogText.isUnsafe(scalar) ? " " : scalar
            size += UTF8.width(kept)
            guard size <= limit else { break }
            line.unicodeScalars.append(kept)
        }
        return line
    }

    /// Like ``singleLine(limit:)``, but a text that is cut ends with `…`, within the limit.
    package func shortenedLine(limit: Int) -> String {
        // A character has at most four bytes, so this shows whether the text has one that does not fit.
        let line: String = singleLine(limit: limit + 4)
        return line.utf8.count <= limit ? line : line.singleLine(limit: limit - "…".utf8.count) + "…"
    }
}
