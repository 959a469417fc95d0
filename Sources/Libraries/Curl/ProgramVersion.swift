/// The version of all programs and libraries. It is in this library because every HTTP request contains it.
package enum ProgramVersion {
    package static let text: String = "3.0.0"

    /// For example `webhooks-worker/3.0.0`. The name must be a token (RFC 9110, section 10.1.5).
    static let userAgent: String = {
        let file: Substring = CommandLine.arguments.first?.split(separator: "/").last ?? ""
        let name: String = String(file.filter { $0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0)) })
        return "\(name.isEmpty ? "order-events" : name)/\(text)"
    }()
}
