/// The rules for customers' email addresses and telephone numbers, in all programs.
public enum Contact {
    /// What ``isEmail(_:)`` requires, for error messages.
    public static let emailRule: String = "must be an email address of at most 254 characters"
    /// What ``isPhone(_:)`` requires, for error messages.
    public static let phoneRule: String = "must be a telephone number of at most 32 characters"

    /// Rejects typing errors, and characters that could change the meaning of an email header. The address may still
    /// not exist.
    public static func isEmail(_ text: String) -> Bool {
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        guard text.unicodeScalars.count <= 254, parts.count == 2, !parts[0].isEmpty else { return false }
        let labels = parts[1].split(separator: ".", omittingEmptySubsequences: false)
        return parts[0].unicodeScalars.allSatisfy(isInLocalPart)
            && labels.count >= 2
            && labels.allSatisfy { label in
                !label.isEmpty && !label.hasPrefix("-") && !label.hasSuffix("-")
                    && label.unicodeScalars.allSatisfy { $0 == "-" || isLetterOrDigit($0) }
            }
    }

    /// Replaces the email addresses in a text. In a link, the rest of the link stays.
    static func replacingEmails(in text: String, with replacement: String) -> String {
        replacing(in: text, with: replacement) { candidate, _ in candidate.hasLocalPart ? candidate.address : nil }
    }

    /// Replaces whole words that look like email addresses. A word can begin before its address, as in
    /// `to=ada@example.com`.
    static func replacingWords(
        in text: String,
        with replacement: String,
        where matches: (_ word: String, _ hasDomain: Bool) -> Bool
    ) -> String {
        replacing(in: text, with: replacement) { candidate, scalars in
            let word: String = String(String.UnicodeScalarView(scalars[candidate.word]))
            return matches(word, candidate.address != nil) ? candidate.word : nil
        }
    }

    /// The text around an `@`. `address` is nil if the domain cannot be one, as in `9V@1.5A` and `cup@3x.jpg`.
    private typealias Candidate = (word: Range<Int>, address: Range<Int>?, hasLocalPart: Bool)

    private static let fileExtensions: Set<String> = [
        "jpg", "jpeg", "png", "gif", "webp", "avif", "svg", "bmp", "ico", "tif", "tiff", "heic", "pdf", "html", "css",
        "js", "json", "csv", "txt", "webm",
    ]

    /// Reads each character at most twice.
    private static func replacing(
        in text: String,
        with replacement: String,
        select: (Candidate, [Unicode.Scalar]) -> Range<Int>?
    ) -> String {
        guard text.utf8.contains(where: "@%".utf8.contains) else { return text }
        let scalars: [Unicode.Scalar] = Array(text.unicodeScalars)
        func has(_ prefix: String, at index: Int) -> Bool { scalars[index...].starts(with: prefix.unicodeScalars) }
        var result: [Unicode.Scalar] = []
        var (copied, wordStart, partStart, isLink): (Int, Int, Int, Bool) = (0, 0, 0, false)
        for (index, scalar) in scalars.enumerated() where index >= copied {
            let markLength: Int = scalar == "@" ? 1 : isLink && has("%40", at: index) ? 3 : 0
            if markLength > 0, wordStart < index, let (end, addressEnd) = domain(in: scalars[(index + markLength)...]) {
                let start: Int = isLink ? partStart : wordStart
                let address: Range<Int>? = addressEnd.map { start..<$0 }
                if let range = select((wordStart..<end, address, start < index), scalars) {
                    result += scalars[copied..<range.lowerBound] + replacement.unicodeScalars
                    copied = range.upperBound
                }
            }
            if markLength > 0 || !isInLocalPart(scalar) { wordStart = max(index + max(markLength, 1), copied) }
            partStart = "/?&=#".unicodeScalars.contains(scalar) ? index + 1 : max(partStart, wordStart)
            isLink = isLink ? isVisible(scalar) : scalar == "?" || has("://", at: index) || has("www.", at: index)
        }
        return copied == 0 ? text : String(String.UnicodeScalarView(result + scalars[copied...]))
    }

    /// The end of the labels at the beginning of the text, and that of the last one that can be a top-level domain.
    private static func domain(in text: ArraySlice<Unicode.Scalar>) -> (end: Int, addressEnd: Int?)? {
        let all: ArraySlice<Unicode.Scalar> = text.prefix { $0 == "." || $0 == "-" || isLetterOrDigit($0) }
        guard let last = all.lastIndex(where: isLetterOrDigit), let dot = all[..<last].firstIndex(of: ".") else {
            return nil
        }
        let topLevel: ArraySlice<Unicode.Scalar>? = all[dot...last].split(separator: ".")
            .last { label in
                let letters: ArraySlice<Unicode.Scalar> = label.prefix { $0 > "9" }
                return letters.count >= 2
                    && !fileExtensions.contains(String(String.UnicodeScalarView(letters)).lowercased())
            }
        return (last + 1, topLevel?.endIndex)
    }

    private static func isInLocalPart(_ scalar: Unicode.Scalar) -> Bool {
        isVisible(scalar) && !"()<>[]\\,;:\"@".unicodeScalars.contains(scalar)
    }

    private static func isVisible(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .format, .surrogate, .privateUse, .unassigned, .lineSeparator, .paragraphSeparator,
            .spaceSeparator:
            false
        default: true
        }
    }

    /// Letters of all scripts. Marks are parts of letters in Hindi and Thai, and in decomposed text from macOS.
    private static func isLetterOrDigit(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
            || [.nonspacingMark, .spacingMark].contains(scalar.properties.generalCategory)
    }

    /// At least five digits with the usual separators. It may begin with `+` or `(+`.
    public static func isPhone(_ text: String) -> Bool {
        let rest = text.utf8.dropFirst(text.hasPrefix("+") ? 1 : text.hasPrefix("(+") ? 2 : 0)
        return text.utf8.count <= 32 && rest.allSatisfy("0123456789 -./()".utf8.contains)
            && text.unicodeScalars.count { ("0"..."9").contains($0) } >= 5
    }
}
