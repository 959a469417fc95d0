/// An error or a warning about a file, or about one of its lines.
package struct FileProblem: Error, Hashable, Sendable {
    /// One line, without secrets or personal data.
    package let rule: String
    /// Counted from 1.
    package let line: Int?

    package init(_ rule: String, line: Int? = nil) {
        self.rule = rule
        self.line = line
    }

    /// `a.csv line 3: a quote is never closed`, or `a.csv is a device, not a file`.
    package func message(for path: String) -> String {
        "\(LogText.escaped(path)) \(line.map { "line \($0): " } ?? "")\(rule)"
    }
}
