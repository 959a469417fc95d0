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
        let others = ["events:write", "orders:read"]
            .map { APIKeys.entry(name: String($0.prefix(5)), scopes: $0, key: $0) }.joined(separator: ",")
        return try await OrderRig(keys: APIKeys("open,ops/admin/\(digest),\(others)"), types: ["export.requested"])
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
        _ state: ReportedState,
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

    @Test("a key that may post events reads the state of a posted event, and of no other")
    func state() async throws {
        let rig = try await rig()
        func state(_ id: String, key: String? = "events:write") async throws -> TestResponse {
            try await rig.send(
                .get,
                "/events/\(id)/state",
                headers: key.map { [.authorization: "Bearer \($0)"] } ?? [:]
            )
        }
        func announce(_ service: String, _ types: [String]?) async throws {
            let record = types.map {
                ServiceRecord(version: "1", types: $0, awaited: [], hasTimers: false, hasErasure: false)
            }
            try await rig.database.write { tx in
                guard let record else { return try ServiceRecords.retire(service, in: tx) }
                try ServiceRecords.store(record, of: service, in: tx)
            }
        }
        let posted = try await send(
            rig,
            "/events",
            #"{"type":"export.requested","subject":"ann","data":{"to":"ann"}}"#,
            key: "k"
        )
        let id = String(try #require(posted.headers[.location]).suffix(36))
        func report(_ service: String, _ state: ReportedState, attempt: Int) async throws {
            let outcome = Outcome(
                eventID: id,
                eventType: "export.requested",
                subject: "ann",
                state: state,
                attempt: attempt,
                at: .now,
                detail: "to pat@shop.example"
            )
            _ = try await rig.record(OutcomeBatch(service: service, outcomes: [outcome]))
        }
        func expect(_ finished: Bool, _ services: String...) async throws {
            let list = services.map { #"{"service":\#($0)}"# }.joined(separator: ",")
            #expect(
                try await state(id).body
                    == #"{"id":"\#(id)","type":"export.requested","finished":\#(finished),"services":[\#(list)]}"#
            )
        }
        try await expect(false)
        try await announce("office", ["export.requested"])
        try await announce("hooks", ["*"])
        try await announce("other", ["order.created"])
        try await report("office", .retrying, attempt: 1)
        try await expect(false, #""hooks","state":"pending","attempt":0"#, #""office","state":"retrying","attempt":1"#)
        for (service, state) in [("office", #""retrying","attempt":1"#), ("later", #""pending","attempt":0"#)] {
            let one = try await rig.send(
                .get,
                "/events/\(id)/state?service=\(service)",
                headers: [.authorization: "Bearer events:write"]
            )
            #expect(one.body.hasSuffix(#""finished":false,"services":[{"service":"\#(service)","state":\#(state)}]}"#))
        }
        try await announce("hooks", nil)
        try await report("office", .done, attempt: 2)
        try await report("python", .deadLettered, attempt: 1)
        try await expect(
            true,
            #""office","state":"done","attempt":2,"detail":"to …@…""#,
            #""python","state":"dead-lettered","attempt":1"#
        )

        #expect(try await state(id, key: nil).status == 401)
        #expect(try await state(id, key: "orders:read").status == 403)
        for other in [try await rig.place(1)[0].eventID, "\(UUIDv7.next())"] {
            #expect(try await state(other).status == 404)
        }
        #expect(
            try await rig.send(.get, "/events/\(id)", headers: [.authorization: "Bearer events:write"]).status == 403
        )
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
