import ArgumentParser
import OrderEvents
import ServiceKit
import TestSupport
import Testing

@testable import Operations
@testable import OrderCtl

@Suite("What the audit concludes from its facts", .withoutDatabase)
struct AuditVerdictTests {
    /// Each word is the id and the subject of an event. The one named `pending` is in the outbox.
    static func events(_ ids: String) throws -> [LoggedEvent] {
        try ids.split(separator: " ")
            .map { id in
                let state = id == "pending" ? "pending" : "published"
                let json =
                    #"{"id":"\#(id)","type":"t","version":1,"source":"","subject":"\#(id)","time":"","state":"\#(state)","data":{}}"#
                return try LoggedEvent(try JSONValue(Array(json.utf8)))
            }
    }

    private static func outcome(_ state: ReportedState, of id: String?) -> Journey.Entry {
        Journey.Entry(service: "shop", state: state, attempt: 1, at: .now, eventId: id)
    }

    private static func queues(ready: Int = 0, retrying: Int = 0, held: Int = 0) -> ServiceQueues {
        ServiceQueues(waiting: ready + retrying + held, dead: ["dead": "why"], retrying: retrying, ready: ready)
    }

    private static func reading(_ ids: String, in queues: ServiceQueues) throws -> UnhandledEvents.Reading {
        UnhandledEvents.Reading(service: "shop", queues: queues, events: try events(ids))
    }

    /// The last outcome, its event id, and the category in which the event `own` counts.
    private static let outcomes: [(ReportedState, String?, String?)] = [
        (.skipped, "own", "skipped"), (.done, "own", nil), (.done, nil, nil), (.done, "copy", "done"),
        (.rejected, "own", nil), (.rejected, "copy", "refused"),
        (.deadLettered, "dead", "dead"), (.deadLettered, "copy", nil), (.retrying, "copy", nil),
    ]

    @Test("only a filter or an edited copy explains a missing receipt", arguments: outcomes)
    func explanation(state: ReportedState, id: String?, expected: String?) throws {
        var report = AuditReport()
        let reading = try Self.reading("own", in: Self.queues())
        let isCounted = reading.countIfSkippedOrEdited(
            reading.events[0],
            lastOutcome: Self.outcome(state, of: id),
            in: &report
        )
        let counts: [String: Int]? = expected.map { [$0: 1] }
        #expect(isCounted == (expected != nil))
        #expect(report.services["shop"] == counts)
    }

    @Test(
        "an event from before its handler can be queued or dead, but not lost",
        arguments: [(0, ["dead", "new"], 1), (1, ["dead", "new"], 0), (2, ["dead", "old", "new"], 0)]
    )
    func earlierEvents(ready: Int, kept: [String], missing: Int) throws {
        var reading = try Self.reading("dead old new", in: Self.queues(ready: ready))
        _ = reading.removeLostEvents { $0.id != "new" }
        let ids = reading.events.map(\.id)
        #expect(ids == kept && reading.lost.count == missing)
    }

    @Test("an event without a receipt is not published, dead, in a queue, or missing")
    func places() throws {
        var report = AuditReport()
        let queues = ServiceQueues(waiting: 1, dead: ["dead": "why", "pending": "-"], ready: 1)
        try Self.reading("lost pending dead new", in: queues).add(to: &report)
        let unfinished = [
            "pending  shop: waiting: not published yet", "dead  shop: dead: why", "new  shop: waiting: in a queue",
        ]
        let lost = report.findings.map(\.order)
        #expect(report.unfinished == unfinished)
        #expect(lost == ["lost"])
    }

    /// The queues, the event that was last reported as retrying, and the lost ones.
    private static let losses: [(ServiceQueues, String, String)] = [
        (queues(ready: 1, held: 2), "", ""), (queues(), "", "abc"), (queues(ready: 1), "", "ab"),
        (queues(ready: 1, retrying: 1), "a", "b"),
        (queues(ready: 1), "a", "??"), (queues(retrying: 1), "", "??"), (queues(ready: 1, held: 1), "", "?"),
    ]

    @Test("lost events are named only if the counts agree with the journeys", arguments: losses)
    func loss(queues: ServiceQueues, retrying: String, expected: String) throws {
        var report = AuditReport()
        var reading = try Self.reading("a dead b c pending", in: queues)
        reading.lastOutcomes[retrying] = Self.outcome(.retrying, of: retrying)
        reading.add(to: &report)
        let lost = report.findings.map { $0.order ?? "?" }.joined()
        #expect(lost == expected)
        #expect(report.deadLetters == ["dead  shop: dead: why"])
        #expect(report.services["shop"]?["waiting"] == queues.waiting + 1)
    }

    private static let oldID = UUIDv7(firstAt: Timestamp(milliseconds: 1_000)).description
    /// The service, the id, whether it is between two events, and the numbers of suspects and foreign receipts.
    private static let receipts: [(String, String, Bool, [Int])] = [
        ("inventory", "x", true, [1, 0]), ("inventory", oldID, false, [1, 0]), ("inventory", "x", false, [0, 1]),
        ("shop", oldID, false, [1, 0]), ("shop", "x", false, [0, 0]), ("timed", oldID, true, [0, 0]),
    ]

    @Test("a receipt without an event is suspect, foreign, or expected", arguments: receipts)
    func receipt(service: String, id: String, isBetweenEvents: Bool, expected: [Int]) async throws {
        let location = try await LocationOptions.parse(["--order-service", "http://127.0.0.1:1"]).locate()
        var scope = AuditScope(client: ServiceClient(location), readsQueues: false, since: nil)
        scope.handledTypes[service] = HandledTypes(["timed.deadline"])
        var receipts = UnmatchedReceipts()
        receipts.add([id], of: service, isBetweenEvents: isBetweenEvents, scope)
        #expect([receipts.suspects.count, receipts.foreign.count] == expected)
    }

    @Test(
        "a suspect is a finding only at a standard service, and without a backlog",
        arguments: [("inventory", false, true), ("inventory", true, false), ("shop", false, false)]
    )
    func suspect(service: String, hasBacklog: Bool, isFinding: Bool) {
        var report = AuditReport()
        UnmatchedReceipts.judge([(service, "x")], hasBacklog: hasBacklog, &report)
        #expect(report.clean != isFinding && report.notJudged.isEmpty == isFinding)
    }

    private static let doubts: [(SumComparison.Doubts, AuditReport.Category, String, String?)] = [
        (.init(), .missing, "analytics", nil),
        (.init(hasChanged: true, isPruned: true), .double, "inventory", "its data changed during the audit"),
        (.init(lacksRejections: true), .missing, "analytics", "some rejections are not in the event log"),
        (.init(lacksRejections: true), .double, "analytics", nil),
        (.init(lacksRejections: true), .missing, "inventory", nil),
        (.init(isPruned: true), .double, "inventory", "old events were deleted"),
        (.init(servicesWithEdits: ["inventory"]), .double, "inventory", "it handled edited events"),
        (.init(servicesWithEdits: ["inventory"]), .missing, "analytics", "inventory may have rejected edited events"),
        (.init(servicesWithEdits: ["analytics"]), .double, "inventory", nil),
    ]

    @Test("a different sum is a finding unless something else can explain it", arguments: doubts)
    func sums(doubts: SumComparison.Doubts, kind: AuditReport.Category, service: String, expected: String?) {
        #expect(doubts.reason(toIgnore: kind, at: service) == expected)
    }
}
