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

    @Test("UTF-8 and UTF-16 are read with and without a byte order mark", arguments: ["", "\u{FEFF}"])
    func unicode(mark: String) throws {
        let text = mark + "name: Tür 🚪\r\n"
        let little = text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        let big = text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        for bytes in [Array(text.utf8), little, big] {
            let file = try settings(bytes)
            #expect(file.text(for: "name") == "Tür 🚪")
            #expect(file.warnings.isEmpty)
        }
    }

    @Test("Windows-1252 is read with a warning")
    func windows() throws {
        let file = try TextFile(decoding: [0x61, 0x0A, 0xFC, 0x20, 0x80, 0x92, 0x9F])
        #expect(file.text == "a\nü €’Ÿ")
        #expect(file.warning?.line == 2)
    }

    @Test(
        "other content is refused with the cause",
        arguments: [
            ([0x50, 0x4B, 3, 4], "workbook"), ([0xFF, 0xFE, 0, 0, 0x61, 0, 0, 0], "is not text"),
            ([0xFF, 0xFE, 0x61], "UTF-16"), ([0x0A, 0x81], "line 2: has an unknown encoding"),
            ([0xC3, 0xBC, 0x0A, 0xFC], "line 2: is not UTF-8, unlike"),
        ] as [([UInt8], String)]
    )
    func refused(bytes: [UInt8], cause: String) throws {
        #expect(try settings(bytes).problem?.contains(cause) == true)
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
