/// A set that can contain a text several times.
struct CountedTexts {
    private var counts: [String: Int]

    init(_ texts: [String]) {
        counts = texts.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }

    /// Removes one occurrence; returns false if there is none.
    mutating func remove(_ text: String) -> Bool {
        guard let count = counts[text], count > 0 else { return false }
        counts[text] = count - 1
        return true
    }
}
