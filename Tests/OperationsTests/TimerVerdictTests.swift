import TestSupport
import Testing

@testable import Operations

@Suite("Whether queued timers are lost", .withoutDatabase)
struct TimerVerdictTests {
    /// The timers a and b are unfinished. There are twelve readings, of which the first ones can differ.
    struct Case: CustomTestStringConvertible {
        var testDescription: String
        var readings: [TimerVerdict.Reading]
        /// Nil if they cannot be checked.
        var lost: Set<String>?

        init(
            _ name: String,
            first: (Int, TimerVerdict.Reading) = (0, .init()),
            _ rest: TimerVerdict.Reading = .init(),
            count: Int = 12,
            lost: Set<String>?
        ) {
            testDescription = name
            readings = Array(repeating: first.1, count: first.0) + Array(repeating: rest, count: count - first.0)
            self.lost = lost
        }
    }

    static let cases = [
        Case("empty queues", lost: ["a", "b"]),
        Case("too few readings", count: 11, lost: nil),
        Case("both are held behind a backlog", .init(ready: 9, held: ["a", "b"]), count: 1, lost: []),
        Case("other jobs run", .init(held: ["x"], unacknowledged: 1), lost: ["a", "b"]),
        Case("one was held once", first: (1, .init(held: ["a"])), lost: ["b"]),
        Case("one waits for a retry", .init(retryMessages: 2, retrying: ["a", "x"]), lost: ["b"]),
        Case("a retry without an outcome", .init(retryMessages: 2, retrying: ["x"]), lost: nil),
        Case("a backlog", .init(ready: 1), lost: nil),
        Case("a backlog in half of the readings", first: (6, .init(ready: 1)), lost: nil),
        Case("a short backlog", first: (5, .init(ready: 1)), lost: ["a", "b"]),
        Case("an idle worker without an address", .init(coversAllWorkers: false), lost: ["a", "b"]),
        Case("a busy one", first: (1, .init(coversAllWorkers: false, unacknowledged: 1)), lost: nil),
        Case("a stopping one", .init(held: ["x"], unacknowledged: 2), lost: nil),
        Case("old statistics", first: (9, .init(unacknowledged: 5)), lost: ["a", "b"]),
        Case("no statistics", .init(unacknowledged: nil), lost: nil),
        Case("an expired retry that its queue has not accepted", .init(betweenQueues: 1), lost: nil),
    ]

    @Test(arguments: cases)
    func verdict(_ test: Case) {
        switch TimerVerdict(open: ["a", "b"], readings: test.readings) {
        case .lost(let ids): #expect(ids == test.lost)
        case .notChecked(let reason): #expect(test.lost == nil, "\(reason)")
        }
    }
}
