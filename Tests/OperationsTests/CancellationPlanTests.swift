import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("Which jobs a cancellation includes", .withoutDatabase)
struct CancellationPlanTests {
    private let job = CancellationPlan.Candidate(id: "7", type: "export.requested", subject: "a")

    /// The receipt, the refusal for `--id`, and the numbers of open, finished and earlier canceled jobs for `--type`.
    private static let receipts: [(JobCancellation.Receipt, String, [Int])] = [
        (.absent, "accepted", [1, 0, 0]), (.done, "is done", [0, 1, 0]), (.rejected, "is rejected.", [0, 1, 0]),
        (.canceled, "canceled already", [0, 1, 1]), (.expired, "data.retention", [0, 0, 0]),
    ]

    @Test("an id with a receipt is refused, and only an earlier cancellation is reported again", arguments: receipts)
    func receiptOfOne(receipt: JobCancellation.Receipt, text: String, counts: [Int]) {
        var plan = CancellationPlan(service: "shop")
        plan.refuseIfEnded("7", job, receipt: receipt)
        let message = plan.refusal?.message ?? "accepted"
        #expect(message.contains(text) && plan.canceledEarlier.count == counts[2])
    }

    @Test("jobs with a receipt are left alone", arguments: receipts)
    func receiptsOfMany(receipt: JobCancellation.Receipt, _: String, counts: [Int]) throws {
        var plan = CancellationPlan(service: "shop")
        try plan.add([job], receipts: [receipt])
        #expect([plan.open.count, plan.report.finished, plan.canceledEarlier.count] == counts)
    }

    private static let refusals: [(JobPlace, Bool, String)] = [
        (.queuedOrMissing, true, "accepted"), (.queuedOrMissing, false, "not among the stored"),
        (.dead, false, "dead-lettered"), (.discarded, true, "discarded"), (.edited, true, "was edited"),
        (.running, true, "jobs fail shop --id 7"),
    ]

    @Test("an id is refused unless its job is known and waits", arguments: refusals)
    func placeOfOne(place: JobPlace, isKnown: Bool, text: String) {
        var plan = CancellationPlan(service: "shop")
        var message = "accepted"
        do { try plan.add("7", isKnown ? job : nil, at: place) } catch { message = error.message }
        #expect(message.contains(text) && plan.open.isEmpty == (text != "accepted"))
    }

    /// With the numbers of open, finished, dead and running jobs.
    private static let places: [(JobPlace, [Int])] = [
        (.queuedOrMissing, [1, 0, 0, 0]), (.edited, [0, 1, 0, 0]), (.dead, [0, 0, 1, 0]), (.discarded, [0, 0, 1, 0]),
        (.running, [0, 0, 0, 1]),
    ]

    @Test("dead, edited and running jobs are left alone", arguments: places)
    func placesOfMany(place: JobPlace, counts: [Int]) throws {
        var plan = CancellationPlan(service: "shop")
        try plan.add([job], receipts: [.absent])
        plan.keepCancelable { _ in place }
        #expect([plan.open.count, plan.report.finished, plan.report.dead, plan.report.running.count] == counts)
    }

    private static let types: [(String, Bool, String, String)] = [
        ("shop", false, #""handled_types":["t"]"#, "accepted"), ("shop", false, #""handled_types":["*"]"#, "accepted"),
        ("shop", false, #""handled_types":null"#, "accepted"), ("shop", true, #""handled_types":[]"#, "accepted"),
        ("shop", false, #""handled_types":[]"#, "does not handle"),
        ("shop", true, #""types_without_receipts":["t"]"#, "onExternalWithoutReceipt"),
        ("inventory", false, #""handled_types":["t"]"#, "the stock"),
    ]

    @Test("a type needs a handler that reads receipts", arguments: types)
    func handler(service: String, isTimer: Bool, member: String, text: String) throws {
        let stored = try JobCancellation.Candidates(snakeCaseJSON: Array(#"{"timers":[],\#(member)}"#.utf8))
        var message = "accepted"
        do { try CancellationPlan(service: service).check("t", isTimer: isTimer, stored) } catch {
            message = error.message
        }
        #expect(message.contains(text))
    }

    @Test("each job is in one batch", arguments: [(0, []), (2, [[0, 1]]), (3, [[0, 1], [2]])] as [(Int, [[Int]])])
    func batches(count: Int, expected: [[Int]]) {
        #expect(Array(0..<count).batches(of: 2) == expected)
    }
}
