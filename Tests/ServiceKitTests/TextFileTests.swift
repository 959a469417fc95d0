import FoundationEssentials
import Glibc
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Text files", .withoutDatabase)
struct TextFileTests {
    private let directory: TemporaryDirectory
    private var path: String { directory.text(of: "shop.yaml") }

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func settings(_ bytes: some Sequence<UInt8>) throws -> SettingsFile {
        try Data(bytes).write(to: URL(filePath: path))
        return SettingsFile(directory: directory.text(of: "."), program: "shop")
    }

    @Test("UTF-8 is read with and without a byte order mark", arguments: ["", "\u{FEFF}"])
    func unicode(mark: String) throws {
        let file = try settings((mark + "name: Tür 🚪\r\n").utf8)
        #expect(file.text(for: "name") == "Tür 🚪")
        #expect(file.warnings.isEmpty)
    }

    @Test("UTF-16 with a byte order mark is read in both byte orders")
    func utf16() throws {
        let pairs = "\u{FEFF}name: Łódź 🚪\r\n".utf16.map { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        for bytes in [pairs.flatMap { $0 }, pairs.flatMap { $0.reversed() }] {
            #expect(try settings(bytes).text(for: "name") == "Łódź 🚪")
        }
    }

    @Test(
        "other content is refused, with the first invalid line if it is text",
        arguments: [
            // Windows-1250, and UTF-8 with a line in Windows-1252.
            ([0x61, 0x0D, 0x0A, 0xA3, 0xF3, 0x64, 0x9F], " line 2"), ([0xC3, 0xBC, 0x0A, 0x0A, 0xFC], " line 3"),
            // UTF-16 that is cut off, UTF-16 without a byte order mark, UTF-32, and a workbook.
            ([0xFF, 0xFE, 0x61], ""), ([0x61, 0, 0x3A, 0], ""), ([0xFF, 0xFE, 0, 0, 0x61, 0, 0, 0], ""),
            ([0x50, 0x4B, 3, 4, 0x14, 0], ""),
        ] as [([UInt8], String)]
    )
    func refused(bytes: [UInt8], line: String) throws {
        let problem = try #require(try settings(bytes).problem)
        #expect(problem.hasSuffix("is not UTF-8 text; save the file as UTF-8"))
        #expect(problem.contains("shop.yaml\(line)") && problem.contains(" line ") == !line.isEmpty, "\(problem)")
    }

    @Test("a file that would not fit into memory is refused, and so is an endless device")
    func limit() throws {
        _ = try settings([])
        try #require(unsafe truncate(path, 1 << 40) == 0)
        #expect(throws: FileProblem("is larger than the limit of 1 MiB")) { try TextFile(path: path, maxMiB: 1) }
        #expect(throws: FileProblem("is a device, not a file")) { try TextFile(path: "/dev/zero", maxMiB: 1) }
        #expect(try TextFile(path: "/dev/null", maxMiB: 1).text == "")
    }

    @Test("a pipe has a timeout and the same limit")
    func pipe() throws {
        try #require(unsafe mkfifo(path, 0o600) == 0)
        #expect(throws: FileProblem("cannot be read: no data for 10ms")) {
            try TextFile(path: path, maxMiB: 1, timeout: .milliseconds(10))
        }
        let writer = unsafe open(path, O_RDWR | O_CLOEXEC)
        defer { close(writer) }
        try #require(unsafe write(writer, "ab", 2) == 2)
        #expect(throws: FileProblem("is larger than the limit of 0 MiB")) { try TextFile(path: path, maxMiB: 0) }
    }

    @Test(
        "a YAML error has the file, the line and the cause, but no value",
        arguments: [
            ("a:\n\tb: hunter2\n", 2, "tab"), ("x: 1\na:\n  b: hunter2\na:\n  c: 1\n", 2, "\"a\" is repeated"),
            ("a:\n  b: hunter2: c\n", 2, "quotes"), ("a: 1\nb: \"C:\\hunter2\"\n", 2, "backslash"),
            ("a:\n  - b: hunter2\n", 1, "list"), ("# x\na=hunter2\n", 2, "key: value"),
            ("a: 1\nb: hunter2\u{1}\n", 2, "control"), ("a: 1\nb: *hunter2\n", 2, "alias"),
        ]
    )
    func yaml(text: String, line: Int, cause: String) throws {
        let problem = try #require(try settings(text.utf8).problem)
        #expect(problem.contains("shop.yaml line \(line): ") && problem.contains(cause), "\(problem)")
        #expect(!problem.contains("hunter2"))
    }

    @Test("each setting has its line, and a file with the ending .yml is reported")
    func location() throws {
        try Data().write(to: URL(filePath: directory.text(of: "shop.yml")))
        let file = try settings("---\nhttp:\n  port: 1\n".utf8)
        #expect(file.location(of: "http.port").hasPrefix("line 3 of "))
        #expect(file.warnings.map { $0.hasSuffix("shop.yml is ignored; the file must be named shop.yaml") } == [true])
    }
}
