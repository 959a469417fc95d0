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

    /// Replaces words that look like email addresses. A word can begin before its address, as in `to=ada@example.com`.
    static func replacingEmails(in text: String, with replacement: String, where matches: (String) -> Bool) -> String {
        guard text.utf8.contains(UInt8(ascii: "@")) else { return text }
        let scalars = Array(text.unicodeScalars)
        var (result, copied) = (String.UnicodeScalarView(), 0)
        for at in scalars.indices where scalars[at] == "@" && at >= copied {
            let start = scalars[copied..<at].lastIndex { !isInLocalPart($0) }.map { $0 + 1 } ?? copied
            let domain = scalars[(at + 1)...].prefix { $0 == "." || $0 == "-" || isLetterOrDigit($0) }
            guard start < at, let last = domain.lastIndex(where: isLetterOrDigit), domain[..<last].contains("."),
                matches(String(String.UnicodeScalarView(scalars[start...last])))
            else { continue }
            result.append(contentsOf: scalars[copied..<start])
            result.append(contentsOf: replacement.unicodeScalars)
            copied = last + 1
        }
        result.append(contentsOf: scalars[copied...])
        return String(result)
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
