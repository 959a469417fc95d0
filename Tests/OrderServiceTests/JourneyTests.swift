import Hummingbird
import OrderEvents
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The journey of an order")
struct JourneyTests {
    private struct Step: Hashable {
        var state: ReportedState
        var attempt: Int64
        var at: Int64
        var detail: String?

        init(_ state: ReportedState, _ attempt: Int64, at: Int64, _ detail: String? = nil) {
            self.state = state
            self.attempt = attempt
            self.at = at
            self.detail = detail
        }
    }

    /// An order and the reports of one service.
    private struct Rig {
        let orders: OrderRig
        let order: StoredOrder

        init() async throws {
            orders = try await OrderRig()
            order = try await orders.place(1)[0]
        }

        /// Returns how many outcomes changed the journey.
        @discardableResult
        func report(_ steps: Step..., event: String? = nil, service: String = "inventory") async throws -> Int {
            let outcomes = steps.map { step in
                Outcome(
                    eventID: event ?? order.eventID,
                    eventType: ShortOrderCreated.eventType,
                    subject: order.id,
                    state: step.state,
                    attempt: Int(step.attempt),
                    at: Timestamp(milliseconds: step.at),
                    nextAt: step.state == .retrying ? Timestamp(milliseconds: step.at + 5_000) : nil,
                    detail: step.detail
                )
            }
            let batch = OutcomeBatch(service: service, outcomes: outcomes)
            let summary = try await orders.record(batch)
            #expect(summary.kept + summary.known == steps.count)
            return summary.kept
        }

        /// The journey in the order in which HTTP shows it.
        var journey: [Step] {
            get async throws {
                try await orders.journeys.entries(of: order.id)
                    .sorted { ($0.at, $0.number) < ($1.at, $1.number) }
                    .map { Step($0.state, $0.attempt, at: $0.at.milliseconds, $0.detail) }
            }
        }
    }

    @Test("an order shows the outcomes of all services, sorted by time")
    func shown() async throws {
        let rig = try await Rig()
        try await rig.report(Step(.done, 1, at: 3_000, "Remaining stock: 48"))
        try await rig.report(Step(.retrying, 1, at: 2_000, "busy"), service: "notification")
        let body = try await rig.orders.send(.get, "/orders/\(rig.order.id)").body
        let retrying =
            #"{"service":"notification","state":"retrying","attempt":1,"at":"1970-01-01T00:00:02.000Z","#
            + #""detail":"busy","event_type":"order.created","event_id":"\#(rig.order.eventID)","next_at":"1970-01-01T00:00:07.000Z"}"#
        let done =
            #"{"service":"inventory","state":"done","attempt":1,"at":"1970-01-01T00:00:03.000Z","#
            + #""detail":"Remaining stock: 48","event_type":"order.created","event_id":"\#(rig.order.eventID)"}"#
        #expect(body.hasSuffix(#","journey":[\#(retrying),\#(done)]}"#))
        #expect(!(try await rig.orders.send(.get, "/orders").body.contains("journey")))
    }

    @Test(
        "a batch that is delivered again changes nothing; an attempt that fails again counts with its latest time"
    )
    func repeatedBatch() async throws {
        let rig = try await Rig()
        let batch = [Step(.retrying, 1, at: 1_000), Step(.done, 2, at: 2_000)]
        #expect(try await rig.report(batch[0], batch[1]) == 2)
        #expect(try await rig.report(batch[0], batch[1]) == 0)
        #expect(try await rig.report(Step(.retrying, 1, at: 9_000)) == 1)
        #expect(try await rig.report(batch[0], batch[1]) == 0)
        // A changed entry has a new number, so that clients which follow the order receive it.
        let entries = try await rig.orders.journeys.entries(of: rig.order.id)
        #expect(entries.map(\.number) == [2, 3])
        #expect(entries.map(\.at.milliseconds) == [2_000, 9_000])
    }

    @Test("the entries of a long journey are numbered consecutively")
    func longJourney() async throws {
        let rig = try await Rig()
        for number in Int64(1)...40 { try await rig.report(Step(.done, 1, at: number), event: "event-\(number)") }
        #expect(try await rig.orders.journeys.entries(of: rig.order.id).map(\.number) == Array(1...40))
    }

    @Test("outcomes that belong to no order are counted and left out")
    func foreign() async throws {
        let rig = try await Rig()
        let outcomes = [nil, "nonsense", UUIDv7.next().description, rig.order.id]
            .map { Outcome(eventID: "e", eventType: "x", subject: $0, state: .done, attempt: 1, at: .now) }
        let summary = try await rig.orders.record(OutcomeBatch(service: "inventory", outcomes: outcomes))
        #expect(summary == JourneyStore.Summary(kept: 1, known: 0, foreign: 3))
    }

    @Test("a result that is reported again keeps its time and its detail")
    func repeatedResult() async throws {
        let rig = try await Rig()
        let done = Step(.done, 1, at: 1_000, "Remaining stock: 48")
        #expect(try await rig.report(done) == 1)
        #expect(try await rig.report(Step(.done, 1, at: 9_000)) == 0)
        #expect(try await rig.report(Step(.done, 1, at: 9_000, "Remaining stock: 3")) == 0)
        #expect(try await rig.report(Step(.done, 2, at: 9_000)) == 0)
        #expect(try await rig.report(Step(.done, 3, at: 9_000, "Remaining stock: 48")) == 0)
        #expect(try await rig.journey == [done])
    }

    @Test("after a rejection, only a result with a detail, or of another event, is new")
    func replayAfterRejection() async throws {
        let rig = try await Rig()
        let rejected = Step(.rejected, 2, at: 1_000, "Only 3 left")
        #expect(try await rig.report(rejected) == 1)
        #expect(try await rig.report(Step(.done, 1, at: 9_000), Step(.done, 2, at: 9_100)) == 0)
        #expect(try await rig.report(Step(.rejected, 2, at: 9_200, "Only 1 left")) == 0)
        #expect(try await rig.journey == [rejected])
        #expect(try await rig.report(Step(.done, 1, at: 9_500), event: "another") == 1)
        let done = Step(.done, 1, at: 9_900, "Remaining stock: 5")
        #expect(try await rig.report(done) == 1)
        #expect(try await rig.journey == [rejected, Step(.done, 1, at: 9_500), done])
    }

    @Test("a missing detail is added")
    func addedDetail() async throws {
        let rig = try await Rig()
        try await rig.report(Step(.done, 1, at: 1_000))
        #expect(try await rig.report(Step(.done, 1, at: 9_000, "Remaining stock: 48")) == 1)
        #expect(try await rig.journey == [Step(.done, 1, at: 1_000, "Remaining stock: 48")])
        #expect(try await rig.orders.journeys.entries(of: rig.order.id).map(\.number) == [2])
    }

    @Test("if a repeated event fails first, its result is the last entry again")
    func retriedRepeat() async throws {
        let rig = try await Rig()
        try await rig.report(
            Step(.retrying, 1, at: 1_000, "busy"),
            Step(.rejected, 2, at: 2_000, "Only 3 left")
        )
        #expect(try await rig.report(Step(.retrying, 1, at: 5_000, "locked")) == 1)
        #expect(try await rig.report(Step(.done, 2, at: 6_000)) == 1)
        let journey = [
            Step(.retrying, 1, at: 5_000, "locked"), Step(.rejected, 2, at: 6_000, "Only 3 left"),
        ]
        #expect(try await rig.journey == journey)
        // The same batches again.
        #expect(try await rig.report(Step(.retrying, 1, at: 5_000), Step(.done, 2, at: 6_000)) == 0)
        #expect(try await rig.journey == journey)
        #expect(try await rig.report(Step(.deadLettered, 3, at: 7_000, "broken")) == 1)
        #expect(try await rig.journey.last?.state == .deadLettered)
    }

    @Test("an entry in a state that only a newer version knows is left out")
    func unknownState() async throws {
        let rig = try await Rig()
        try await rig.report(Step(.retrying, 1, at: 1_000), Step(.done, 2, at: 2_000))
        _ = try await rig.orders.database.write {
            try $0.execute(sql: "UPDATE journey SET state = 'pondering' WHERE state = 'retrying'")
        }
        #expect(try await rig.journey == [Step(.done, 2, at: 2_000)])
        let response = try await rig.orders.send(.get, "/orders/\(rig.order.id)")
        #expect(response.status == 200)
        #expect(response.body.contains(#""state":"done""#))
    }

    @Test("old entries of old orders are deleted in small batches")
    func pruning() async throws {
        let rig = try await Rig()
        try await rig.report(
            Step(.retrying, 1, at: 1_000),
            Step(.retrying, 2, at: 2_000),
            Step(.done, 3, at: 3_000)
        )
        let journeys = rig.orders.journeys
        var position = ""
        #expect(try await journeys.prune(before: Timestamp(milliseconds: 9_000), limit: 2, from: &position) == 0)
        // An hour more than needed, because ids that are created in bursts run ahead of the clock.
        let future = Timestamp(milliseconds: Timestamp.now.milliseconds + 3_600_000)
        let late = Step(.done, 1, at: future.milliseconds)
        try await rig.report(late, event: "refund", service: "accounting")
        for count in [2, 1, 0] { #expect(try await journeys.prune(before: future, limit: 2, from: &position) == count) }
        #expect(try await rig.journey == [late])
    }

    @Test(
        "a replay marks only its own failure, and a newer result wins in either order of arrival",
        arguments: [ReportedState.done, .retrying, .deadLettered],
        [false, true]
    )
    func replayed(result: ReportedState, isMarkLate: Bool) async throws {
        let rig = try await Rig()
        func last() async throws -> JourneyEntry {
            try #require(await rig.orders.journeys.entries(of: rig.order.id).last)
        }
        let mark = Step(.replayed, 1, at: 1_000)
        #expect(try await rig.report(mark) == 0)
        try await rig.report(Step(.deadLettered, 1, at: 1_000, "broken"))
        if !isMarkLate {
            let before = try await last()
            #expect(try await rig.report(mark, mark, Step(.deadLettered, 1, at: 1_000, "broken")) == 1)
            let marked = try await last()
            #expect(marked.isReplayed && marked.json == before.json && marked.number == before.number)
        }
        try await rig.report(Step(result, 1, at: 2_000))
        #expect(try await rig.report(mark) == 0)
        let newest = try await last()
        #expect(newest.state == result && !newest.isReplayed)
    }

    @Test("the success of a later timer clears a failure, but not that of an earlier one")
    func laterSuccess() async throws {
        let rig = try await Rig()
        try await rig.report(Step(.deadLettered, 1, at: 2_000), event: "failed")
        for (time, isFailing) in [(Int64(1_000), true), (3_000, false)] {
            try await rig.report(Step(.done, 1, at: time), event: "timer-\(time)")
            #expect(try await rig.orders.send(.get, "/orders?status=failing").body.contains(rig.order.id) == isFailing)
        }
    }
}
