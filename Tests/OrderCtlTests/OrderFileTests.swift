import ArgumentParser
import Testing

@testable import Operations
@testable import OrderCtl

@Suite("Files for orderctl submit")
struct OrderFileTests {
    private func source(_ bytes: some Collection<UInt8>, chunk: Int = 4_096) -> () -> [UInt8] {
        var rest = ArraySlice(bytes)
        return {
            defer { rest = rest.dropFirst(chunk) }
            return Array(rest.prefix(chunk))
        }
    }

    private func lines(_ bytes: [UInt8], chunk: Int = 1) throws -> [LineReader.Line] {
        var reader = LineReader(limit: 8, read: source(bytes, chunk: chunk))
        var lines: [LineReader.Line] = []
        while let line = try reader.next() { lines.append(line) }
        return lines
    }

    /// The key of each order, or the number of a bad line.
    private func keys(_ lines: String...) throws -> [String] {
        var file = OrderFile(read: source(lines.joined(separator: "\n").utf8))
        var keys: [String] = []
        while let entry = try file.next() {
            if case .order(_, let key) = entry { keys.append(key) } else { keys.append("bad \(file.lines.number)") }
        }
        return keys
    }

    @Test("line breaks and a byte order mark are removed", arguments: ["\n", "\r\n", "\r"], ["", "\u{FEFF}"])
    func lineBreaks(lineBreak: String, mark: String) throws {
        let expected = ["12345678", "", "上😀", "é"]
        for end in ["", lineBreak] {
            let text = mark + expected.joined(separator: lineBreak) + end
            for chunk in [1, 3, 100] {
                #expect(try lines(Array(text.utf8), chunk: chunk) == expected.map { .text(Array($0.utf8)) })
            }
        }
    }

    @Test("a line that is too long or in another encoding does not affect the next one")
    func badLines() throws {
        let bytes = Array("123456789\naéééééééééééé\n".utf8) + [0xE9, 0x0A, 0x31]
        #expect(try lines(bytes) == [.tooLong, .tooLong, .invalidEncoding, .text([0x31])])
        #expect(try lines([0xFF, 0xFE, 0x31, 0, 0x0A, 0, 0x31, 0]) == [.invalidEncoding, .invalidEncoding])
        #expect(try lines([]).isEmpty)
        #expect(try keys("", " \t", "{", "[{}]", "7") == ["bad 3", "bad 4", "bad 5"])
    }

    @Test("a key depends on the content and its occurrence, not on the position or the notation")
    func stableKeys() throws {
        let line = #"{"a":"x","b":19.9}"#
        // printf '{"a":"x","b":19.9}' | sha256sum
        let key = "file-4a4b140679db6520802e7332c71a4a18224fedd47a597441ff029d0db637e5a7"
        #expect(try keys(line, "{", line) == ["\(key)-1", "bad 2", "\(key)-2"])
        let edited = try keys(#"{"a":"X","b":19.9}"#, #" { "b": 19.90, "a": "\u0078" } "#, "", line)
        #expect(!edited[0].hasPrefix(key) && edited[1...] == ["\(key)-1", "\(key)-2"])
    }

    @Test(
        "options that would have no effect are refused",
        arguments: [
            "submit", "submit --user 1", "submit --file a --user 1", "submit --file a --count 2", "stock --set 1",
            "stock A --add 1 --set 1", "stock A --set=-1", "stock A --set 1 --dry-run", "stock A --import a",
            "stock A --add 1 --on-hand", "stock A --set unlimited --on-hand", "stock --skip-bad-rows",
            "stock --csv --json",
            "stock --empty-stock unlimited", "stock --import a --empty-stock 5", "stock A --below 3",
        ]
    )
    func usage(arguments: String) throws {
        let error = try #require(throws: (any Error).self) {
            _ = try OrderCtl.parseAsRoot(arguments.split(separator: " ").map { String($0) })
        }
        #expect(OrderCtl.exitCode(for: error) == .validationFailure)
    }
}
