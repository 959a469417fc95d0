/// A function that must handle any bytes.
struct Fuzzer: Sendable {
    /// The name of the folder in `Corpus`, and the argument of `Tests/Scripts/fuzz`.
    let name: String
    /// Throws ``FuzzerFailure`` if a result is wrong. It must not crash or leak memory.
    let body: @Sendable ([UInt8]) throws -> Void

    static let all: [Fuzzer] = [
        Fuzzer(name: "envelope", body: EnvelopeFuzzer.run), Fuzzer(name: "frames", body: FramesFuzzer.run),
        Fuzzer(name: "filter", body: FilterFuzzer.run), Fuzzer(name: "settings", body: SettingsFuzzer.run),
        Fuzzer(name: "order", body: OrderFuzzer.run), Fuzzer(name: "event", body: EventFuzzer.run),
        Fuzzer(name: "mail", body: MailFuzzer.run), Fuzzer(name: "answers", body: AnswersFuzzer.run),
        Fuzzer(name: "table", body: TableFuzzer.run),
    ]
}

/// A condition that must be true for all inputs is false for this one.
struct FuzzerFailure: Error, CustomStringConvertible {
    let description: String
}

/// Throws unless the condition is true.
func require(_ condition: Bool, _ message: @autoclosure () -> String) throws(FuzzerFailure) {
    guard condition else { throw FuzzerFailure(description: message()) }
}

/// Throws unless the text is one line of at most 1 KiB without control characters, as errors and log fields must be.
func requireOneLine(_ text: String, _ what: @autoclosure () -> String) throws(FuzzerFailure) {
    try require(text.utf8.count <= 1_024, "\(what()) has \(text.utf8.count) bytes")
    let isPrintable = text.unicodeScalars.allSatisfy { scalar in
        scalar.value >= 0x20 && !(0x7F...0x9F).contains(scalar.value)
            && ![0x2028, 0x2029].contains(scalar.value)
            && !(0x202A...0x202E).contains(scalar.value) && !(0x2066...0x2069).contains(scalar.value)
    }
    try require(isPrintable, "\(what()) contains control characters: \(text.debugDescription)")
}
