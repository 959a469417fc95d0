import Hummingbird
import OrderEvents
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The outcomes of jobs")
struct JobOutcomeTests {
    private static let key = "a-3f7c0e5b5d6a4e0c9d3b"

    private func rig() async throws -> OrderRig {
        let digest = Hex.text(Digest.sha256(Array(Self.key.utf8)))
        return try await OrderRig(keys: APIKeys("open,ops/admin/\(digest)"), types: ["export.requested"])
    }

    private func send(
        _ rig: OrderRig,
        _ path: String,
        _ body: String? = nil,
        key: String? = nil
    ) async throws -> TestResponse {
        var headers = OrderRig.json
        headers[.authorization] = "Bearer \(Self.key)"
        headers[.idempotencyKey] = key
        return try await rig.send(body == nil ? .get : .post, path, headers: headers, body: Array((body ?? "").utf8))
    }

    private func report(
        _ rig: OrderRig,
        _ id: String,
        _ state: JobState,
        type: String = "office.report",
        subject: String? = nil,
        attempt: Int = 1,
        age: Int = 0
    ) async throws {
        let time = Timestamp.now + .seconds(-age)
        let next = state == .retrying ? time + .seconds(600) : nil
        let outcome = Outcome(
            eventID: id,
            eventType: type,
            subject: subject,
            state: state,
            attempt: attempt,
            at: time,
            nextAt: next
        )
        _ = try await rig.record(OutcomeBatch(service: "office", outcomes: [outcome, outcome]))
    }

    @Test("they are kept once, by the event's id, but not for orders, and expire by the time of their arrival")
    func kept() async throws {
        let rig = try await rig()
        let order = try await rig.place(1)[0]
        try await report(rig, order.eventID, .done, type: "order.created", subject: order.order.id)
        try await report(rig, "a\0b", .done)
        #expect(try await rig.count("job_outcomes") == 0)
        #expect(try await send(rig, "/events/\(order.eventID)").body.contains(#""journey":[{"service":"office""#))

        try await report(rig, "run/7", .done, subject: "\(UUIDv7.next())", age: 90_000)
        let expired = UUIDv7.next().description
        try await report(rig, expired, .done, type: "export.requested")
        #expect(try await send(rig, "/events/\(expired)").status == 200)
        try await rig.database.write { try RetentionHorizon.advance(.events, past: [expired], in: $0) }
        #expect(try await rig.count("job_outcomes") == 2)
        let timer = try await send(rig, "/events/run%2F7").body
        #expect(timer.contains(#""state":"unlogged","journey":[{"service":"office","state":"done""#), "\(timer)")
        #expect(try await send(rig, "/events/\(expired)").status == 404)
        #expect(try await rig.send(.get, "/jobs/office/retrying").status == 401)
        #expect(try await JobOutcomes.prune(before: .now + .seconds(-60), limit: 9, in: rig.database) == 0)
        #expect(try await JobOutcomes.prune(before: .now + .seconds(1), limit: 9, in: rig.database) == 2)
    }

    @Test("a job is retrying while its last outcome is a retry that is not due, in whatever order outcomes arrive")
    func retrying() async throws {
        let rig = try await rig()
        for subject in [try await rig.place(1)[0].order.id, nil] {
            let prefix = subject == nil ? "job" : "order"
            try await report(rig, "\(prefix)-twice", .retrying, subject: subject, attempt: 2, age: 5)
            try await report(rig, "\(prefix)-twice", .retrying, subject: subject, age: 9)
            try await report(rig, "\(prefix)-done", .done, subject: subject, attempt: 2)
            try await report(rig, "\(prefix)-done", .retrying, subject: subject, age: 9)
            try await report(rig, "\(prefix)-due", .retrying, subject: subject, age: 700)
            try await report(rig, "\(prefix)-replayed", .deadLettered, subject: subject, attempt: 6, age: 9)
            try await report(rig, "\(prefix)-replayed", .retrying, subject: subject)
        }
        let body = try await send(rig, "/jobs/office/retrying").body
        let ids = body.matches(of: /"event_id":"([^"]+)"/).map { String($0.1) }
        #expect(ids.sorted() == ["job-replayed", "job-twice", "order-replayed", "order-twice"])
        #expect(try await send(rig, "/jobs/office/retrying?limit=1").body.hasPrefix(#"{"count":4,"#))
        #expect(try await send(rig, "/jobs/office/last?event_id=order-done").body.contains(#""state":"done""#))
    }

    @Test(
        "a refused event names its cause and remedy",
        arguments: [
            ("backoffice.export", "k", "begin with the name of their service"),
            ("order.created", "k", "built-in types"),
            ("export.requested", nil, "is missing; send this header"),
        ] as [(String, String?, String)]
    )
    func refusals(type: String, key: String?, text: String) async throws {
        let response = try await send(rig(), "/events", #"{"type":"\#(type)"}"#, key: key)
        #expect(response.status == 422 && response.body.contains(text), "\(response.body)")
        #expect(response.body.contains("built-in") == (type == "order.created"))
    }
}
