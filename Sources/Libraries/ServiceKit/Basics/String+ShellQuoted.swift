extension String {
    /// The text as one word of a shell command.
    package var shellQuoted: String {
        // A quotation mark before a combining mark is part of another `Character`.
        let escaped: String = unicodeScalars.map { $0 == "'" ? #"'\''"# : String($0) }.joined()
        return wholeMatch(of: /[A-Za-z0-9_.\/:@%+=,-]+/) == nil ? "'\(escaped)'" : self
    }
}
