@testable import Operations
@testable import OrderCtl

/// Parses responses of the order service.
enum AnswersFuzzer {
    static func run(_ bytes: [UInt8]) throws {
        guard let choice = bytes.first else { return }
        let rest = Array(bytes.dropFirst())
        let step = Int(choice >> 2) + 1
        switch choice & 3 {
        case 1: try require(events(rest, rest.count) == events(rest, step), "the split matters")
        case 3: try table(String(decoding: rest, as: UTF8.self))
        default: break
        }
    }

    private static func pieces(_ bytes: [UInt8], _ step: Int) -> [ArraySlice<UInt8>] {
        stride(from: 0, to: bytes.count, by: max(step, 1))
            .map { bytes[$0..<min($0 + max(step, 1), bytes.count)] }
    }

    private static func events(_ bytes: [UInt8], _ step: Int) -> [ServerSentEvents.Event] {
        var stream = ServerSentEvents()
        return pieces(bytes, step).flatMap { stream.take(Array($0)) }
    }

    private static func table(_ text: String) throws {
        var table = Table("A", "B")
        table.add(text, "1")
        let lines = table.text.split(separator: "\n", omittingEmptySubsequences: false)
        try require(lines.count == 2, "a cell adds a line")
        for line in lines { try requireOneLine(String(line.prefix(60)), "a line of a table") }
    }
}
