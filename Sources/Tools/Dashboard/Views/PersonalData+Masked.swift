import Operations
import OrderEvents

extension PersonalData {
    /// A body as the dashboard shows it.
    func masked(_ body: String) -> String {
        guard let json = try? JSONValue(Array(body.utf8)) else {
            // In malformed JSON, the end of a value is unknown, so everything after its start is hidden.
            let text: String = Self.withoutAddresses(body.shortened(to: Self.maxMaskedLength))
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
}
