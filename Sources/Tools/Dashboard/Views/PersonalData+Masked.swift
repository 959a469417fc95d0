import Operations
import OrderEvents

extension PersonalData {
    /// Regular expressions are slow, and an open page is rendered every second.
    private static let maxTextLength: Int = 10_000

    /// A body as the dashboard shows it.
    func masked(_ body: String) -> String {
        guard let json = try? JSONValue(Array(body.utf8)) else {
            // In malformed JSON, the end of a value is unknown, so everything after its start is hidden.
            let text: String = Self.withoutAddresses(body.shortened(to: Self.maxTextLength))
            let first = text.matches(of: /"([^"]{1,64})"\s*:(?!"…@…")/).first { contains(String($0.1)) }
            return first.map { "\(text[..<$0.range.upperBound]) …" } ?? text
        }
        let masked: JSONValue = replacing(
            in: json,
            member: { $0 == .null ? $0 : .string("…") },
            text: Self.withoutAddresses
        )
        return String(decoding: masked.bytes, as: UTF8.self)
    }

    private static func withoutAddresses(_ text: String) -> String {
        let text: String = replacingEmails(in: text, with: "…@…")
        guard text.utf8.contains(UInt8(ascii: "+")) else { return text }
        return text.shortened(to: maxTextLength).replacing(/\+[0-9][0-9 ().\-]{5,20}/, with: "+…")
    }
}
