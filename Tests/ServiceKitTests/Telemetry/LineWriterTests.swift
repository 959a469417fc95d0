import Foundation
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("LineWriter", .withoutDatabase)
struct LineWriterTests {
    /// The reader of the output, which can be slow.
    private final class Sink: Sendable {
        private let calls = Mutex<[String]>([])
        private let isInside = Atomic<Bool>(false)
        private let entered = Latch()
        private let released = Latch()

        /// - Parameter isHeld: Blocks the first call until `release()`.
        init(isHeld: Bool = false) {
            if !isHeld { released.open() }
        }

        func release() { released.open() }
        func waitUntilInside() { entered.wait() }

        func take(_ bytes: [UInt8]) {
            let isAlone = !isInside.exchange(true, ordering: .acquiringAndReleasing)
            #expect(isAlone, "concurrent calls")
            entered.open()
            released.wait()
            calls.withLock { $0.append(String(decoding: bytes, as: UTF8.self)) }
            isInside.store(false, ordering: .releasing)
        }

        var taken: [String] { calls.withLock { $0 } }
    }

    /// All lines that were written.
    private final class Written: Sendable {
        private let lines = Mutex<Set<String>>([])

        func take(_ bytes: [UInt8]) {
            let text = String(decoding: bytes, as: UTF8.self)
            lines.withLock { $0.formUnion(text.split(separator: "\n").map(String.init)) }
        }

        func contains(_ line: String) -> Bool { lines.withLock { $0.contains(line) } }
        var count: Int { lines.withLock { $0.count } }
    }

    @Test("writes without a flush")
    func withoutFlush() async throws {
        let sink = Sink()
        let writer = LineWriter(sink.take) { _, _ in }
        for line in ["0\n", "1\n"] { writer.write(Array(line.utf8)) }
        try await eventually("both are written") { sink.taken.joined() == "0\n1\n" }
    }

    @Test("flush writes at once")
    func atOnce() {
        let sink = Sink()
        let writer = LineWriter(sink.take) { _, _ in }
        for number in 0..<3 {
            writer.write(Array("\(number)\n".utf8))
            writer.flush()
            #expect(sink.taken.count == number + 1)
        }
        #expect(sink.taken == ["0\n", "1\n", "2\n"])
    }

    @Test("a flush writes the line of its task, even with many tasks", arguments: 1...3)
    func flushManyTasks(round: Int) async {
        let written = Written()
        let writer = LineWriter(written.take) { _, _ in }
        await withTaskGroup(of: Void.self) { group in
            for task in 0..<64 {
                group.addTask {
                    for number in 0..<20 {
                        writer.write(Array("\(task) \(number)\n".utf8))
                        writer.flush()
                        #expect(written.contains("\(task) \(number)"))
                    }
                }
            }
        }
        #expect(written.count == 64 * 20)
    }

    @Test(
        "a reader that has stopped blocks no caller: lines are dropped, and their number is reported when it continues",
        .timeLimit(.minutes(1))
    )
    func blockedReader() async throws {
        let sink = Sink(isHeld: true)
        let dropped = Atomic<Int>(0)
        let writer = LineWriter(sink.take) { _, lines in dropped.add(lines, ordering: .relaxed) }
        let line = [UInt8](repeating: 0x61, count: 1_023) + [0x0A]
        for _ in 0..<1_000 {
            writer.write(line)
            writer.flush()
        }
        #expect(sink.taken.isEmpty)
        sink.release()
        try await eventually("every line is written or counted") {
            let written = sink.taken.joined().utf8.count / line.count
            return written > 0 && written + dropped.load(ordering: .relaxed) == 1_000
        }
        #expect(dropped.load(ordering: .relaxed) > 0)
        writer.write(Array("next\n".utf8))
        try await eventually("writing works again") { sink.taken.last == "next\n" }
    }

    @Test("writes without a flush after a record larger than the limit")
    func afterFull() async throws {
        let sink = Sink()
        let writer = LineWriter(sink.take) { _, _ in }
        writer.write(Array(repeating: 0x61, count: LineWriter.defaultLimit + 1))
        writer.write(Array("next\n".utf8))
        try await eventually("the line is written") { sink.taken.last == "next\n" }
    }

    /// Starts a call that does not return, on another thread.
    private static func begin(_ writer: LineWriter, _ sink: Sink) {
        Thread.detachNewThread {
            writer.write(Array("first\n".utf8))
            writer.flush()
        }
        sink.waitUntilInside()
    }

    @Test(
        "lines that arrive during a slow call do not block their callers and are written together, in order"
    )
    func together() {
        let sink = Sink(isHeld: true)
        let writer = LineWriter(sink.take) { _, _ in }
        Self.begin(writer, sink)
        for number in 0..<100 { writer.write(Array("\(number)\n".utf8)) }
        #expect(sink.taken.isEmpty)
        sink.release()
        writer.flush(timeout: .seconds(30))
        let rest = (0..<100).map { "\($0)\n" }.joined()
        #expect(sink.taken == ["first\n", rest])
    }

    @Test("flush returns when all earlier lines are written")
    func flush() async {
        let sink = Sink(isHeld: true)
        let writer = LineWriter(sink.take) { _, _ in }
        writer.flush()
        Self.begin(writer, sink)
        writer.write(Array("second\n".utf8))
        await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                writer.flush()
                continuation.resume()
            }
            sink.release()
        }
        #expect(sink.taken == ["first\n", "second\n"])
    }

    @Test("each line of many tasks is written once, in order")
    func manyTasks() async {
        let sink = Sink()
        let writer = LineWriter(sink.take) { _, _ in }
        await withTaskGroup { group in
            for task in 0..<8 {
                group.addTask { for number in 0..<500 { writer.write(Array("\(task) \(number)\n".utf8)) } }
            }
        }
        writer.flush()
        let lines = sink.taken.joined().split(separator: "\n")
        #expect(lines.count == 4_000)
        for task in 0..<8 {
            #expect(lines.filter { $0.hasPrefix("\(task) ") } == (0..<500).map { "\(task) \($0)" })
        }
    }
}
