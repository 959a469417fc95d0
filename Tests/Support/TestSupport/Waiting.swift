import Dispatch
import Synchronization

/// A condition that was not met in time, or another reason why a test cannot continue.
package struct TestFailure: Error, CustomStringConvertible {
    package let description: String

    package init(description: String) {
        self.description = description
    }
}

extension Duration {
    /// For a wait that includes the start of a broker. `orderctl up` times out earlier, with a clearer error.
    package static let brokerStart = Duration.seconds(330)
}

/// Waits until a condition is true.
///
/// A condition that throws counts as false. `message` is the condition in words.
package func eventually(
    within timeout: Duration = .seconds(30),
    every interval: Duration? = nil,
    _ message: @autoclosure () -> String,
    _ condition: () async throws -> Bool
) async throws {
    _ = try await eventualValue(within: timeout, every: interval, message()) {
        try await condition() ? true : nil
    }
}

/// Waits until `value` returns a value other than `nil`.
package func eventualValue<Value>(
    within timeout: Duration = .seconds(30),
    every interval: Duration? = nil,
    _ message: @autoclosure () -> String,
    _ value: () async throws -> Value?
) async throws -> Value {
    let limit = ContinuousClock.now.advanced(by: timeout)
    var lastError: (any Error)?
    while true {
        // Checked once more after the timeout, because this process may have been suspended.
        let start = ContinuousClock.now
        let isLast = start >= limit
        do {
            if let value = try await value() { return value }
            lastError = nil
        } catch {
            lastError = error
        }
        if isLast { break }
        // An expensive check, such as one that starts a program, must not keep a processor busy.
        let pause = min(max((.now - start) * 3, .milliseconds(50)), .milliseconds(500))
        try await Task.sleep(for: interval ?? pause)
    }
    let reason = lastError.map { "; last error: \($0)" } ?? ""
    throw TestFailure(description: "did not happen within \(timeout): \(message())\(reason)")
}

/// Sleeps. Use it only if the time is the input of the test, or if there is no event to wait for; `reason` says which.
package func letPass(_ duration: Duration, because reason: StaticString) async throws {
    try await Task.sleep(for: duration)
}

/// Suspends tasks until the test opens it, or until they are cancelled.
package final class Gate: Sendable {
    private struct State {
        var isOpen = false
        var waiting: [Int: CheckedContinuation<Void, Never>] = [:]
        var last = 0
    }

    private let state = Mutex(State())

    package init() {}

    package func open() {
        let waiting = state.withLock { state in
            state.isOpen = true
            defer { state.waiting = [:] }
            return state.waiting.values.map { $0 }
        }
        for continuation in waiting { continuation.resume() }
    }

    package func wait() async {
        let id = state.withLock { state in
            state.last += 1
            return state.last
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isThrough = state.withLock { state in
                    if state.isOpen || Task.isCancelled { return true }
                    state.waiting[id] = continuation
                    return false
                }
                if isThrough { continuation.resume() }
            }
        } onCancel: {
            state.withLock { $0.waiting.removeValue(forKey: id) }?.resume()
        }
    }
}

/// A ``Gate`` for threads: blocks them until the test opens it, for a minute at most.
package final class Latch: Sendable {
    private let opened = DispatchSemaphore(value: 0)

    package init() {}

    package func open() { opened.signal() }

    package func wait() {
        // All tests start at once, so on two cores, the task that opens the latch can wait a minute for a thread.
        guard opened.wait(timeout: .now() + 300) == .success else { return }
        opened.signal()
    }
}

/// A random number generator that repeats its numbers for the same seed (SplitMix64).
package struct SeededGenerator: RandomNumberGenerator {
    private var state: UInt64

    package init(seed: UInt64) {
        state = seed
    }

    /// Gives each test of a run its own numbers.
    ///
    /// (FNV-1a, because `hashValue` differs in every process.)
    package init(seed: UInt64, name: String) {
        state = name.utf8.reduce(seed ^ 0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
    }

    package mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
        return mixed ^ (mixed >> 31)
    }
}

/// Runs a function for each number below `count`, up to `limit` at a time, and returns the results in that order.
///
/// The default `limit` is the number of HTTP connections of a test system. The timeout of a request includes its wait for a
/// connection, so without a limit, all requests together would have to finish within one timeout.
package func concurrently<Value: Sendable>(
    _ count: Int,
    limit: Int = 16,
    _ body: @escaping @Sendable (Int) async throws -> Value
) async throws -> [Value] {
    try await withThrowingTaskGroup(of: (Int, Value).self) { group in
        var results: [(Int, Value)] = []
        for number in 0..<count {
            if number >= limit, let result = try await group.next() { results.append(result) }
            group.addTask { (number, try await body(number)) }
        }
        return try await group.reduce(into: results) { $0.append($1) }.sorted { $0.0 < $1.0 }.map(\.1)
    }
}
