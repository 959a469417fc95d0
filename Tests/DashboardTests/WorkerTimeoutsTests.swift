import Testing

@testable import Dashboard

@Suite("When a worker counts as frozen")
struct WorkerTimeoutsTests {
    @Test(
        "every request has timed out for a minute",
        arguments: [
            ([0: ["a"], 59: ["a"]], []), ([0: ["a"], 30: ["a", "b"], 60: ["a", "b"]], ["a"]),
            ([0: ["a"], 30: [], 60: ["a"]], []), ([0: ["a"], 60: ["a"], 61: []], []), ([0: ["a"], 120: ["a"]], []),
        ] as [([Int: [String]], Set<String>)]
    )
    func frozen(readings: [Int: [String]], expected: Set<String>) {
        var timeouts = WorkerTimeouts()
        let start = ContinuousClock.now
        var frozen: Set<String> = []
        for second in readings.keys.sorted() {
            frozen = timeouts.record(readings[second] ?? [], at: start + .seconds(second))
        }
        #expect(frozen == expected)
    }
}
