import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Types that HTTP services announce")
struct AnnouncedTypeTests {
    private let rig: OrderRig
    private let start = Timestamp.now + .seconds(-3_600)

    init() async throws { rig = try await OrderRig() }

    private func announce(
        _ types: [String],
        at second: Int,
        as service: String = "mail",
        isJobsMode: Bool = true
    ) async throws {
        let record = ServiceRecord(
            version: "1",
            types: types,
            awaited: types,
            hasTimers: true,
            hasErasure: false,
            isJobsMode: isJobsMode,
            announcedAt: start + .seconds(second)
        )
        try await rig.database.write { try ServiceRecords.store(record, of: service, in: $0) }
    }

    private func post(_ type: String, key: String = "\(UUIDv7.next())") async throws -> Int {
        try await rig.post(#"{"type":"\#(type)"}"#, headers: [.idempotencyKey: key], path: "/events").status
    }

    @Test("a type is accepted until five minutes of announcements have lacked it, and a repeat also afterward")
    func deploy() async throws {
        try await announce(["a"], at: 0)
        #expect(try await post("b") == 422)
        try await announce(["a"], at: 61)
        // The announcement of the new worker arrives late.
        try await announce(["a", "b"], at: 60)
        #expect(try await post("b", key: "first") == 201)
        try await announce(["a"], at: 359)
        #expect(try await post("b") == 201)
        try await announce(["a"], at: 360)
        #expect(try await [post("b"), post("b", key: "first"), post("a")] == [422, 201, 201])
    }

    @Test("delayed events are sent while their type is accepted, unless its only service has removed it")
    func sendable() async throws {
        let types = EventTypes(["listed", "listed.removed", "listed.shared"])
        func sendable() async throws -> Set<String> {
            try await rig.database.read { types.sendable(try ServiceRecords.current(in: $0)) }
        }
        try await announce(["kept", "removed", "shared", "listed.removed", "listed.shared"], at: -200_000)
        try await announce(["shared"], at: 0, as: "other")
        try await announce(["listed.shared"], at: 0, as: "swift", isJobsMode: false)
        try await announce(["kept"], at: -199_940)
        #expect(try await sendable().isSuperset(of: ["removed", "listed.removed"]))
        try await announce(["kept"], at: 0)
        #expect(try await sendable() == ["kept", "shared", "listed", "listed.shared"])
    }

    @Test("a retired service has no types, also if an earlier announcement arrives")
    func retired() async throws {
        try await announce(["a"], at: 0)
        try await rig.database.write { try ServiceRecords.retire("mail", in: $0) }
        try await announce(["a"], at: 60)
        #expect(try await post("a") == 422)
    }

    @Test("no announcement lets a client post an order's event, a payment, an outcome or a timer")
    func reserved() async throws {
        let types = [
            "order.created", "order.reserved", "payment.completed", OutcomeBatch.eventType, "mail.timer",
            "fulfillment.booking",
        ]
        try await announce(types + ["mail.send"], at: 0)
        try await announce(["fulfillment.booking", "parcel.scanned"], at: 0, as: "fulfillment", isJobsMode: false)
        for type in types + ["parcel.scanned"] { #expect(try await post(type) == 422, "\(type)") }
        #expect(try await post("mail.send") == 201)
    }

    @Test("a record that 1.10.0 has stored keeps its types during a deploy")
    func earlierRecord() async throws {
        let json = #"{"types":["a"],"awaited":["a"],"is_jobs_mode":true,"announced_at":"\#(start.text)"}"#
        try await rig.database.write { [start] in
            try $0.enqueue(sql: "INSERT INTO services VALUES ('mail', \(json), \(start))")
        }
        #expect(try await post("a") == 201)
        try await announce(["b"], at: 60)
        #expect(try await [post("a"), post("b")] == [201, 201])
    }
}
