import TestSupport
import Testing

@testable import ServiceKit

@Suite("The decision between ack, retry and dead letter", .withoutDatabase)
struct DispositionTests {
    struct Case {
        var run: HandlerRun
        var attempt = 1
        var delays: [Duration] = [.seconds(1), .seconds(5), .seconds(30)]
        var shutdown = Disposition.Shutdown.notBegun
        var expected: Disposition
    }

    private static let waiting = "Waits for the server, no attempt used: e"

    private static func failedCall(number: Int = 1, outage: String? = nil) -> CallNote {
        CallNote(history: CallHistory(failures: number), failure: CallFailure("e", hint: .server), outage: outage)
    }

    private static func retry(_ seconds: Int) -> Disposition { .retry(error: "e", delay: .seconds(seconds)) }

    private static func postpone(_ detail: String = "e", pause: Duration = .zero, delay: Duration? = nil) -> Disposition
    {
        .postpone(reason: "e", detail: detail, pause: pause, delay: delay)
    }

    private static let soon = HandlerResult.retry("e", after: .seconds(1))
    private static let later = HandlerResult.postpone("e", after: .seconds(9))

    static let cases = [
        Case(run: .returned(.done("d")), expected: .acknowledge(.done, detail: "d")),
        Case(run: .returned(.done), attempt: 9, shutdown: .canceled, expected: .acknowledge(.done, detail: nil)),
        Case(run: .returned(.rejected("r")), expected: .acknowledge(.rejected, detail: "r")),
        Case(run: .returned(.deadLetter("e")), expected: .deadLetter(.permanent, error: "e")),

        Case(run: .returned(.retry("e")), expected: retry(1)),
        Case(run: .returned(.retry("e")), attempt: 3, shutdown: .graceful, expected: retry(30)),
        Case(run: .returned(soon), attempt: 4, expected: .deadLetter(.exhausted, error: "e")),
        Case(run: .returned(.retry("e")), delays: [], expected: .deadLetter(.exhausted, error: "e")),
        // A handler may shorten the delay, but a server may only extend it.
        Case(run: .returned(soon), attempt: 3, expected: retry(1)),
        Case(run: .returned(soon, failedCall()), attempt: 3, expected: retry(30)),
        Case(run: .returned(.retry("e", after: .seconds(2)), failedCall()), expected: retry(5)),
        Case(run: .returned(.retry("e", after: .seconds(99))), expected: retry(30)),

        Case(run: .returned(later), attempt: 9, expected: postpone(delay: .seconds(30))),
        Case(run: .returned(later), delays: [], expected: postpone(pause: .seconds(5))),
        Case(
            run: .returned(later),
            delays: [.milliseconds(100)],
            expected: postpone(pause: .milliseconds(900), delay: .milliseconds(100))
        ),
        Case(run: .returned(.postpone("e", after: .zero)), delays: [], expected: postpone(pause: .milliseconds(10))),
        Case(run: .returned(later, failedCall()), delays: [], expected: postpone(waiting)),
        Case(run: .returned(later, failedCall(number: 2)), delays: [], expected: postpone(waiting, pause: .seconds(5))),

        Case(run: .returned(.release), expected: .requeue),
        Case(run: .returned(.release, failedCall()), expected: .moveToEndOfQueue(detail: nil)),
        Case(run: .returned(.release, failedCall(outage: "e")), expected: .moveToEndOfQueue(detail: waiting)),
        Case(run: .returned(.release, failedCall()), shutdown: .graceful, expected: .returnAsCopy),
        Case(run: .returned(.release, failedCall()), shutdown: .canceled, expected: .requeue),

        Case(run: .undecodable("e"), expected: .deadLetter(.undecodable, error: "e")),
        Case(run: .filtered, expected: .skip),
        Case(run: .unknownType, expected: .ignore),
        Case(run: .otherWorker, attempt: 9, expected: .passOn(pause: .zero, delay: .seconds(1))),
        Case(run: .otherWorker, delays: [], expected: .passOn(pause: .milliseconds(100), delay: nil)),
        Case(run: .stale, expected: .leaveUnsettled),
    ]

    @Test(arguments: cases)
    func disposition(_ test: Case) throws {
        let schedule = try RetrySchedule(delays: test.delays)
        let result = Disposition(after: test.run, attempt: test.attempt, schedule: schedule, shutdown: test.shutdown)
        #expect(result == test.expected)
    }
}
