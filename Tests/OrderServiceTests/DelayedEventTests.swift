import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Delayed events")
struct DelayedEventTests {
    private let types = ["mail.send", "payment.completed"]

    private func post(
        _ members: String,
        key: String = "\(UUIDv7.next())",
        to rig: OrderRig
    ) async throws -> TestResponse {
        try await rig.post("{\(members)}", headers: [.idempotencyKey: key], path: "/events")
    }

    private func id(_ response: TestResponse) throws -> String {
        try #require(response["event"]?.object?["id"]?.string)
    }

    @Test(
        "an invalid delay is refused",
        arguments: [
            #""type":"mail.send","after":60"#, #""type":"mail.send","after":"3651d""#,
            #""type":"mail.send","at":"2030-01-01""#,
            #""type":"mail.send","after":"1s","at":"2030-01-01T00:00:00Z""#,
            #""type":"payment.completed","after":"1s""#,
        ]
    )
    func invalid(members: String) async throws {
        let rig = try await OrderRig(types: types)
        #expect(try await post(members, to: rig).status == 422)
        #expect(try await rig.count("event_keys") == 0)
    }

    @Test("a CloudEvent ignores a delay")
    func cloudEvent() async throws {
        let rig = try await OrderRig(types: types)
        let body = #"{"specversion":"1.0","source":"a","id":"1","type":"mail.send","after":"1h"}"#
        #expect(
            try await rig
                .send(.post, "/events", headers: [.contentType: "application/cloudevents+json"], body: Array(body.utf8))
                .status
                == 201
        )
        #expect(try await rig.count("outbox") == 1)
    }

    @Test("a repeat keeps the first due time, and a canceled event stays so until retention deletes it with its key")
    func repeats() async throws {
        let rig = try await OrderRig(types: types)
        let members = #""type":"mail.send","subject":"user-9","data":{"a":1}"#
        let first = try await post(members + #","after":"1h""#, key: "a", to: rig)
        #expect(try await post(members + #","after":"2h""#, key: "a", to: rig).body == first.body)
        #expect(try await post(#""type":"mail.send""#, key: "a", to: rig).status == 422)
        for _ in 1...2 { #expect(try await rig.send(.delete, "/events/\(id(first))").status == 204) }
        let again = try await post(members, key: "a", to: rig)
        #expect(try id(again) == id(first) && again["event"]?.object?["state"]?.string == "canceled")
        #expect(try await rig.count("event_timers WHERE subject = '' AND body = '{}'") == 1)
        _ = try await post(members + #","after":"1m""#, to: rig)
        for (seconds, count) in [(3_500, 0), (3_700, 1)] {
            #expect(
                try await DelayedEvents.pruneMarkers(before: .now + .seconds(seconds), limit: 9, in: rig.database)
                    == count
            )
        }
        #expect(try await [rig.count("event_timers"), rig.count("event_keys"), rig.count("events")] == [1, 1, 0])
    }

    @Test("due events leave room for orders in the outbox, and cannot be canceled once they are in it")
    func fullOutbox() async throws {
        let rig = try await OrderRig(outboxLimit: 20, types: types)
        var ids: [String] = []
        for _ in 1...30 { ids.append(try id(await post(#""type":"mail.send","at":"2001-01-01T00:00:00Z""#, to: rig))) }
        let relay = DelayedEventRelay(
            database: rig.database,
            outbox: rig.outbox,
            outboxLimit: 20,
            types: EventTypes(types),
            journeys: rig.journeys,
            metrics: PrometheusRegistry(),
            logger: OrderRig.quiet
        )
        async let _: Void = relay.run()
        try await eventually("the first have moved") { try await rig.count("outbox") == 2 }
        try await letPass(.milliseconds(600), because: "no further event must move")
        #expect(try await rig.place(18).count == 18)
        #expect(try await rig.count("event_timers") == 28)
        let moved = try #require(await rig.events("mail.send").first)
        #expect(ids.contains(moved.id))
        #expect(try await rig.send(.delete, "/events/\(moved.id)").status == 409)
        let order = try #require(await rig.events("order.created").first)
        #expect(try await rig.send(.delete, "/events/\(order.id)").status == 404)
    }
}
