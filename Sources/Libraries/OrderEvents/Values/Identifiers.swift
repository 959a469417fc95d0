/// The rules for SKUs, customer ids and references, which are the same in requests, events and files.
extension String {
    package static let skuRule: String = "must be one line of 1 to 64 characters"
    /// The maximum length of a customer id or a reference.
    package static let maxIdentifierLength: Int = 255

    package var isSKU: Bool { isOneLine(limit: 64) }

    /// Whether it has 1 to `limit` Unicode scalars, and no control characters or line separators.
    package func isOneLine(limit: Int) -> Bool {
        (1...limit).contains(unicodeScalars.count)
            && unicodeScalars.allSatisfy { scalar in
                switch scalar.value {
                case 0..<0x20, 0x7F...0x9F, 0x2028, 0x2029: false
                default: true
                }
            }
    }

    /// A name with one space in place of each tab or line break and the spaces around it.
    public var withoutLineBreaks: String {
        func isBreak(_ character: Character) -> Bool { character == "\t" || character.isNewline }
        guard utf8.contains(where: { $0 < 0x20 || $0 == 0xC2 || $0 == 0xE2 }), contains(where: isBreak) else {
            return self
        }
        let lines: [Substring] = split(whereSeparator: isBreak)
            .compactMap { line in line.lastIndex { $0 != " " }.map { line[...$0].drop { $0 == " " } } }
        return lines.joined(separator: " ")
    }

    /// The `product_id` of a SKU, or the `user_id` of a customer id: 123 for `123`, but nil for `00123`.
    public var numericID: Int64? {
        Int64(self).flatMap { $0 > 0 && String($0) == self ? $0 : nil }
    }
}
