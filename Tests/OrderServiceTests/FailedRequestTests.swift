import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Failed and refused orders")
struct FailedRequestTests {
    private static let admin = "a-3f7c0e5b5d6a4e0c9d3b"
    private static let reader = "r-2f7c0e5b5d6a4e0c9d3b"

    private func bearer(_ key: String) -> HTTPFields { [.authorization: "Bearer \(key)"] }

    private func counter(_ name: String, of rig: OrderRig) async throws -> Int? {
        let lines = try await rig.send(.get, "/metrics", headers: bearer(Self.admin)).body.split(separator: "\n")
        return lines.first { $0.hasPrefix("\(name) ") }.flatMap { Int($0.dropFirst(name.count + 1)) }
    }

    @Test("a 503 counts for an order, but not for a posted event")
    func failed() async throws {
        let rig = try await OrderRig(outboxLimit: 1, types: OrderRig.types)
        #expect(try await rig.post(OrderRig.good).status == 201)
        #expect(try await rig.pay("s").status == 503)
        #expect(try await counter("orders_failed_total", of: rig) == 0)
        #expect(try await rig.post(OrderRig.good).status == 503)
        #expect(try await counter("orders_failed_total", of: rig) == 1)
        #expect(try await counter("orders_refused_total", of: rig) == 0)
    }

    @Test("401, 403 and 422 count for an order, but not for other routes or a form without a key")
    func refused() async throws {
        let entries = [("ops/admin", Self.admin), ("desk/orders:read", Self.reader)]
            .map { "\($0.0)/\(Hex.text(Digest.sha256(Array($0.1.utf8))))" }
        let rig = try await OrderRig(keys: APIKeys(entries.joined(separator: ",")))
        #expect(try await rig.send(.post, "/orders", body: Array("a=1".utf8)).status == 401)
        #expect(try await rig.send(.get, "/orders", headers: OrderRig.json).status == 401)
        #expect(try await rig.post("{}", path: "/orders/1/cancel").status == 401)
        #expect(try await rig.post("{", headers: bearer(Self.admin)).status == 400)
        #expect(try await counter("orders_refused_total", of: rig) == 0)

        #expect(try await rig.post(OrderRig.good).status == 401)
        #expect(try await rig.send(.post, "/orders", headers: bearer("removed")).status == 401)
        #expect(try await rig.post(OrderRig.good, headers: bearer(Self.reader)).status == 403)
        #expect(try await rig.post("{}", headers: bearer(Self.admin)).status == 422)
        #expect(try await counter("orders_refused_total", of: rig) == 4)
        #expect(try await counter("orders_failed_total", of: rig) == 0)
    }

    @Test("a posted event with a refused key is counted apart from the orders")
    func refusedEvents() async throws {
        let entries = [("ops/admin", Self.admin), ("desk/orders:read", Self.reader)]
            .map { "\($0.0)/\(Hex.text(Digest.sha256(Array($0.1.utf8))))" }
        let rig = try await OrderRig(keys: APIKeys(entries.joined(separator: ",")))
        #expect(try await rig.post("{}", path: "/events").status == 401)
        #expect(try await rig.post("{}", headers: bearer(Self.admin), path: "/events").status == 422)
        #expect(try await rig.post("{}", headers: bearer("removed"), path: "/events").status == 401)
        #expect(try await rig.post("{}", headers: bearer(Self.reader), path: "/events").status == 403)
        #expect(try await counter(#"events_refused_total{status="401"}"#, of: rig) == 1)
        #expect(try await counter(#"events_refused_total{status="403"}"#, of: rig) == 1)
        #expect(try await counter("orders_refused_total", of: rig) == 0)
    }

    @Test(
        "refusals last if five are a minute apart, follow the last order, and are recent",
        arguments: [
            ([0, 60, 120, 180, 240], -1, 240, true), (Array(0...900), 600, 900, true),
            ([0, 10, 70, 130, 190, 250], 5, 250, true), ([0, 60, 120, 180, 239], -1, 240, false),
            ([0, 60, 120, 180, 240], 1, 240, false), ([0, 60, 120, 180, 240], -1, 2_041, false),
            ([0, 60, 120, 180, 240], -8 * 86_400, 240, false),
        ] as [([Int], Int, Int, Bool)]
    )
    func lasting(seconds: [Int], lastOrder: Int, now: Int, isLasting: Bool) {
        let start = Timestamp.now
        var refusals = RecentRefusals()
        for second in seconds { refusals.add(status: 401, at: start + .seconds(second)) }
        #expect(refusals.isLasting(lastOrder: start + .seconds(lastOrder), at: start + .seconds(now)) == isLasting)
        #expect(!refusals.isLasting(lastOrder: nil, at: start + .seconds(now)))
    }

    @Test("the log names the status and the fields, without values, at most once a minute")
    func log() throws {
        let screen = Screen()
        let refusals = RefusalLog("Order refused")
        let invalid = HTTPProblem.invalid([
            .init("total", "is 7777.50"), .init("items[0].qty", "is not a known member"),
            .init("grace@customers.example", "is not a known member"),
        ])
        let start = ContinuousClock.now
        refusals.log(invalid, to: screen.logger, at: start)
        refusals.log(invalid, to: screen.logger, at: start + .seconds(59))
        refusals.log(HTTPProblem(.unauthorized, "No key."), to: screen.logger, at: start + .seconds(60))
        let lines = screen.shown
        try #require(lines.count == 2)
        #expect(lines[0].contains("status=422") && lines[0].contains("total,items[0].qty,(unknown)"))
        #expect(!lines[0].contains("7777") && !lines[0].contains("grace"))
        #expect(lines[1].contains("status=401"))
    }
}
