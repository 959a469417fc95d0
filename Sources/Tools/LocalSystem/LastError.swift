/// Finds the error with which a program has ended: a line that begins with its name, and the indented lines below it.
///
/// The error comes through standard error, so the log's last lines can arrive after it.
struct LastError {
    private static let maxLength: Int = 8_000

    private let service: String
    private var isReadingError: Bool = false
    private(set) var text: String = ""

    init(of service: String) {
        self.service = service
    }

    mutating func read(_ lines: [String]) {
        for line in lines {
            if line.hasPrefix(service) {
                text = String(line.prefix(Self.maxLength))
                isReadingError = true
            } else if isReadingError, line.hasPrefix("  ") {
                text = String("\(text)\n\(line)".prefix(Self.maxLength))
            } else {
                isReadingError = false
            }
        }
    }
}
