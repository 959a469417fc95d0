import OrderEvents
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Outcomes", .withoutDatabase)
struct OutcomeTests {
    @Test("a batch reads back as it was written")
    func roundTrip() throws {
        let details = [nil, "Remaining stock: 48", "\"quoted\" \\ é 漢 🙂 </script>", "", "x"]
        let outcomes = zip(details, ReportedState.outcomes)
            .map { detail, state in
                Outcome(
                    eventID: "event",
                    eventType: "order.created",
                    subject: detail == nil ? nil : "order",
                    state: state,
                    attempt: 2,
                    at: Timestamp(milliseconds: 1_767_323_045_678),
                    nextAt: state == .retrying ? Timestamp(milliseconds: 5) : nil,
                    detail: detail
                )
            }
        for batch in [
            OutcomeBatch(service: "in\"ventory", outcomes: outcomes), OutcomeBatch(service: "x", outcomes: []),
        ] {
            #expect(try OutcomeBatch(json: batch.json(), version: 1) == batch)
        }
    }

    @Test("the members have the documented names")
    func format() {
        let outcome = Outcome(
            eventID: "e",
            eventType: "order.created",
            subject: "o",
            state: .deadLettered,
            attempt: 6,
            at: Timestamp(milliseconds: 7),
            detail: "d"
        )
        #expect(
            String(decoding: OutcomeBatch(service: "inventory", outcomes: [outcome]).json(), as: UTF8.self) == """
                {"service":"inventory","outcomes":[{"event_id":"e","event_type":"order.created","subject":"o",\
                "state":"dead-lettered","attempt":6,"at":7,"detail":"d"}]}
                """
        )
    }

    @Test("an outcome with an unknown state is ignored; an incomplete one makes the batch undecodable")
    func unknownState() throws {
        let text = """
            {"service":"x","outcomes":[{"event_id":"a","event_type":"t","state":"delegated","attempt":1,"at":1},
            {"event_id":"b","event_type":"t","state":"done","attempt":1,"at":1,"detail":"\\u001b[31mred"}]}
            """
        let outcomes = try OutcomeBatch(json: Array(text.utf8), version: 1).outcomes
        #expect(outcomes.map(\.eventID) == ["b"] && outcomes[0].detail == " [31mred")
        #expect(throws: UndecodableEvent.self) {
            try OutcomeBatch(json: Array(#"{"service":"x","outcomes":[{"state":"done"}]}"#.utf8), version: 1)
        }
    }
}
