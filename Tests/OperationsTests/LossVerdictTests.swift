import TestSupport
import Testing

@testable import Operations

@Suite("The arithmetic of the check for missing events", .withoutDatabase)
struct LossVerdictTests {
    /// The events a, b and c have no receipt.
    struct Case {
        var name: String
        var first: LossVerdict.Reading?
        var later: LossVerdict.Reading
        var moved: Set<String> = []
        var newDeadLetters = 0
        var missing = 0
        var among = ""
    }

    static let cases: [Case] = [
        Case(name: "empty queues", later: .init(atMost: 0), missing: 3, among: "abc"),
        Case(name: "a backlog", later: .init(atMost: 3)),
        Case(name: "a smaller backlog", later: .init(atMost: 2), missing: 1, among: "abc"),
        Case(name: "one high count", first: .init(atMost: 3), later: .init(atMost: 0)),
        Case(name: "a new outcome", later: .init(atMost: 2), moved: ["a"]),
        Case(name: "a new dead letter", later: .init(atMost: 2), newDeadLetters: 1),
        Case(
            name: "new events in progress",
            later: .init(atMost: 3, held: ["c", "x", "y"], unacknowledged: 3),
            missing: 2,
            among: "ab"
        ),
        Case(name: "held and ready", later: .init(atMost: 0, queued: 1, held: ["a", "b"])),
        Case(name: "held earlier", first: .init(atMost: 0, held: ["a"]), later: .init(atMost: 0, held: ["b", "c"])),
        Case(name: "a silent worker", first: .init(atMost: 3), later: .init(atMost: 3, held: ["x", "y", "z"])),
        Case(name: "an unknown, stopping worker", later: .init(atMost: 3, held: [], unacknowledged: 3)),
    ]

    @Test("an event is missing only if no message can be its own", arguments: cases)
    func verdict(_ row: Case) {
        let readings = [row.first ?? row.later] + Array(repeating: row.later, count: 12)
        let verdict = LossVerdict(
            open: ["a", "b", "c"],
            moved: row.moved,
            readings: readings,
            newDeadLetters: row.newDeadLetters
        )
        #expect(
            verdict.count == row.missing && verdict.suspects.sorted().joined() == row.among,
            "\(row.name): \(verdict)"
        )
    }
}
