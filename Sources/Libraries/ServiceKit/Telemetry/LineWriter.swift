import CLinux
import Dispatch
import Glibc
import Logging
import Synchronization

/// The destination of log lines.
package struct LogOutput: Sendable {
    /// Takes complete lines; called from any thread.
    package let write: @Sendable ([UInt8]) -> Void
    /// Returns when all earlier lines have left the process, or after a short time if the reader does not continue.
    package let flush: @Sendable () -> Void

    package init(_ write: @escaping @Sendable ([UInt8]) -> Void, flush: @escaping @Sendable () -> Void = {}) {
        self.write = write
        self.flush = flush
    }

    package static let standardOutput = LogOutput(
        LineWriter.standardOutput.write,
        flush: LineWriter.standardOutput.flush
    )
    package static let standardError = LogOutput(
        LineWriter.standardError.write,
        flush: LineWriter.standardError.flush
    )
}

/// Writes lines in the background, so that a reader that has stopped never blocks the program.
///
/// The lines of all threads are collected for up to 5 ms and written in order with one call; at thousands of lines per
/// second, one call per line costs more than creating the lines. If the reader has stopped (a paused terminal, a
/// pager), lines wait up to the limit. Further lines are dropped, and their number is reported when the reader
/// continues.
package final class LineWriter: Sendable {
    static let defaultLimit = 256 << 10
    private static let collectionTime = DispatchTimeInterval.milliseconds(5)
    /// How long a caller waits for a slow reader.
    private static let timeout = Duration.milliseconds(500)

    private struct State {
        /// Bytes that are not being written yet.
        var waiting: [UInt8] = []
        /// Number of bytes in the current call of `send`.
        var sending = 0
        /// Lines dropped since the last call of `send` returned.
        var dropped = 0
        var isSendScheduled = false
        /// A caller has already waited for the current call of `send`; no other caller does until it returns.
        var hasStopped = false
    }

    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "log")
    private let limit: Int
    private let send: @Sendable ([UInt8]) -> Void
    private let reportDropped: @Sendable (LineWriter, Int) -> Void

    /// - Parameters:
    ///   - limit: Maximum number of bytes that wait.
    ///   - send: Writes bytes and blocks until the reader has taken them; never called concurrently.
    ///   - reportDropped: Logs the number of dropped lines; it may use this writer.
    init(
        limit: Int = defaultLimit,
        _ send: @escaping @Sendable ([UInt8]) -> Void,
        reportDropped: @escaping @Sendable (LineWriter, Int) -> Void
    ) {
        self.limit = limit
        self.send = send
        self.reportDropped = reportDropped
    }

    package convenience init(
        descriptor: Int32,
        limit: Int,
        reportDropped: @escaping @Sendable (LineWriter, Int) -> Void
    ) {
        self.init(limit: limit, { Self.write($0, to: descriptor) }, reportDropped: reportDropped)
    }

    /// Writes complete lines; waits for a slow reader, but not for one that has stopped.
    package func write(_ lines: [UInt8]) {
        if append(lines, dropIfFull: false) { return }
        flush()
        _ = append(lines, dropIfFull: true)
    }

    /// Returns when all earlier lines are written, or at once if the reader has stopped.
    package func flush() {
        let isNeeded = state.withLock { !$0.hasStopped && (!$0.waiting.isEmpty || $0.sending > 0) }
        if isNeeded, !flush(timeout: Self.timeout) { state.withLock { $0.hasStopped = true } }
    }

    /// Waits until all earlier lines are written; returns false after the timeout.
    @discardableResult
    package func flush(timeout: Duration) -> Bool {
        let isWritten = DispatchSemaphore(value: 0)
        queue.async {
            self.sendWaiting()
            isWritten.signal()
        }
        return isWritten.wait(timeout: .now() + .milliseconds(Int(timeout.milliseconds))) == .success
    }

    private func append(_ lines: [UInt8], dropIfFull: Bool) -> Bool {
        let (isAppended, mustSchedule) = state.withLock { state in
            guard state.waiting.count + state.sending < limit else {
                if dropIfFull { state.dropped += lines.count { $0 == UInt8(ascii: "\n") } }
                return (false, false)
            }
            state.waiting += lines
            return (true, !exchange(&state.isSendScheduled, with: true))
        }
        if mustSchedule { queue.asyncAfter(deadline: .now() + Self.collectionTime) { self.sendWaiting() } }
        return isAppended
    }

    /// Runs on the queue.
    private func sendWaiting() {
        let lines = state.withLock { state in
            state.isSendScheduled = false
            state.sending = state.waiting.count
            return exchange(&state.waiting, with: [])
        }
        if lines.isEmpty { return }
        send(lines)
        let dropped = state.withLock { state in
            state.sending = 0
            state.hasStopped = false
            return exchange(&state.dropped, with: 0)
        }
        // On another queue, because the report may wait for this one.
        if dropped > 0 { DispatchQueue.global().async { self.reportDropped(self, dropped) } }
    }

    /// Writes all bytes, or stops if the reader has closed its end.
    private static func write(_ bytes: [UInt8], to descriptor: Int32) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes {
                unsafe Glibc.write(descriptor, $0.baseAddress, $0.count)
            }
            if count > 0 {
                rest = rest.dropFirst(count)
            } else if errno == EAGAIN {
                // Another process has made the shared pipe or terminal non-blocking.
                _ = clinux_poll(-1, descriptor, 1, 100_000_000)
            } else if errno != EINTR {
                return
            }
        }
    }
}

extension LineWriter {
    static let standardOutput = LineWriter(descriptor: STDOUT_FILENO, limit: defaultLimit) { _, lines in
        Logger(label: "log")
            .warning("Log lines were dropped because the output was not read", metadata: ["lines": "\(lines)"])
    }

    static let standardError = LineWriter(descriptor: STDERR_FILENO, limit: defaultLimit) { _, _ in }
}
