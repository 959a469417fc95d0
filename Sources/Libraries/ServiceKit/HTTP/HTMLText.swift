/// Makes text safe for HTML, in elements and in quoted attributes.
public enum HTMLText {
    /// The text with character references, and with spaces for control characters other than line feeds.
    ///
    /// Replaces Unicode scalars, because a quotation mark and a combining accent are one `Character`, and the mark
    /// still ends an attribute.
    public static func escaped(_ text: String) -> String {
        text.unicodeScalars.reduce(into: "") { result, scalar in
            switch scalar {
            case "<": result += "&lt;"
            case ">": result += "&gt;"
            case "&": result += "&amp;"
            case "\"": result += "&quot;"
            case "'": result += "&#39;"
            case "\n": result += "\n"
            case _ where LogText.isUnsafe(scalar): result += " "
            default: result.unicodeScalars.append(scalar)
            }
        }
    }
}
