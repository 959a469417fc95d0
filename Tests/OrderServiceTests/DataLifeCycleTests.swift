import Hummingbird
import InMemoryLogging
import Logging
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Erasure and retention in the order service")
struct DataLifeCycleTests {
    private static let basket: String =
        #"{"customer_id":"K","name":"Änne","email":"Änne@home.example","items":[{"sku":"1","quantity":1,"price":5}]}"#

    private func rig() async throws -> (OrderRig, HTTPFields) {
        let keys = try APIKeys("open,\(APIKeys.entry(name: "a", scopes: "admin", key: "secret"))")
        return (try await OrderRig(keys: keys, types: OrderRig.types), [.authorization: "Bearer secret"])
    }

    /// Searches and erases, and returns the orders that were found.
    private func erase(_ person: String, in rig: OrderRig, key: HTTPFields) async throws -> [JSONValue] {
        var (orders, next): ([JSONValue], String?) = ([], "")
        while let after = next {
            let response = try await rig.post(
                #"{\#(person),"after":"\#(after)"}"#,
                headers: key,
                path: "/erasures/search"
            )
            let found = try #require(JSONValue(Array(response.body.utf8)).object)
            let subjects = JSONValue.array((found["orders"]?.array ?? []) + (found["mentions"]?.array ?? []))
            let body = #"{\#(person),"subjects":\#(String(decoding: subjects.bytes, as: UTF8.self))}"#
            #expect(try await rig.post(body, headers: key, path: "/erasures").status == 200)
            orders += found["orders"]?.array ?? []
            next = found["next"]?.string
        }
        return orders
    }

    @Test("an erasure needs the scope admin and a person", arguments: ["/erasures", "/erasures/search"])
    func access(path: String) async throws {
        let (rig, key) = try await rig()
        #expect(try await rig.post(#"{"customer_id":"K"}"#, path: path).status == 401)
        #expect(try await rig.post("{}", headers: key, path: path).status == 422)
    }

    @Test("all pages of orders are erased, and a repeated request does not place an erased order again")
    func erasure() async throws {
        let (rig, key) = try await rig()
        let first = try await rig.post(Self.basket, headers: [.idempotencyKey: "k"])
        for _ in 0..<40 { _ = try await rig.post(Self.basket) }
        #expect(try await erase(#""email":"änne@HOME.example""#, in: rig, key: key).count == 41)
        #expect(try await rig.count("orders WHERE name IS NOT NULL OR email IS NOT NULL") == 0)
        #expect(try await rig.count("events WHERE body LIKE '%nne%'") == 0)
        #expect(try await rig.post(Self.basket, headers: [.idempotencyKey: "k"]).body == first.body)
        #expect(try await rig.send(.get, "/orders/\(first.orderID)").body.contains(#""erased":true"#))
    }

    @Test("an erasure reaches payments, reservations, shipments, subjects and keys, and a repeated payment stays one")
    func otherEvents() async throws {
        let (rig, key) = try await rig()
        let id = try await rig.post(Self.basket).orderID
        let orderID = try #require(UUIDv7(id))
        try await rig.decide(.done, [#require(await rig.store.order(orderID))])
        _ = try await rig.post(
            #"{"tracking_number":"secret","tracking_url":"http://a.example/secret"}"#,
            path: "/orders/\(id)/ship"
        )
        let data = #"{"amount":5,"metadata":{"card":"secret"}}"#
        let first = try await rig.pay(id, data: data, key: "secret@home.example")
        _ = try await rig.pay("Änne@home.example", data: data, key: "by-address")
        _ = try await rig.pay("", data: #"{"note":"from Änne@home.example"}"#)
        _ = try await rig.pay("", data: #"{"name":"Otto"}"#)
        try await rig.deliver(id: "pay-1", subject: "invoice", body: #"{"name": "secret", "customer_id": "K"}"#)

        _ = try await erase(#""customer_id":"K","email":"änne@home.example""#, in: rig, key: key)
        #expect(try await rig.count("events WHERE subject || body LIKE '%nne%' OR body LIKE '%secret%'") == 0)
        #expect(try await rig.count("event_keys WHERE key LIKE '%secret%'") == 0)
        #expect(try await [rig.count("events"), rig.count("events WHERE body LIKE '%Otto%'")] == [8, 1])
        #expect(try await rig.pay(id, data: data, key: "secret@home.example").body == first.body)
        #expect(try await rig.pay("Änne@home.example", data: data, key: "by-address").status == 201)
    }

    @Test("an order is deleted with its key after its event is published, and the event can still be erased")
    func retention() async throws {
        let (rig, key) = try await rig()
        let retention = DataRetention(
            rig.database,
            tables: [OrderSchema.expiringOrders],
            period: nil,
            metrics: PrometheusRegistry(),
            logger: .silent
        )
        let later = Timestamp(milliseconds: Timestamp.now.milliseconds + 3_600_000)
        let first = try await rig.post(Self.basket, headers: [.idempotencyKey: "k"])
        #expect(try await retention.prune(before: later) == 0)
        #expect(try await rig.send(.get, "/retention").body == "{}")
        try await rig.confirmEvents()
        #expect(try await retention.prune(before: later) == 1)
        #expect(try await rig.send(.get, "/retention").body.contains("orders_deleted_before"))
        #expect(try await rig.post("{}", path: "/orders/\(first.orderID)/cancel").status == 404)

        _ = try await erase(#""customer_id":"K""#, in: rig, key: key)
        #expect(try await rig.count("events WHERE body LIKE '%nne%'") == 0)
        #expect(try await rig.post(Self.basket, headers: [.idempotencyKey: "k"]).orderID > first.orderID)
    }

    @Test("a failure to delete old events is logged as an error")
    func failingRetention() async throws {
        let (rig, log) = (try await OrderRig(), InMemoryLogHandler())
        _ = try await rig.database.write { try $0.execute(sql: "DROP TABLE journey") }
        let logger = Logger(label: "test") { _ in log }
        let retention = Retention(
            events: rig.log,
            journeys: rig.journeys,
            period: .seconds(3_600),
            metrics: PrometheusRegistry(),
            logger: logger
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await retention.run() }
            defer { group.cancelAll() }
            try await eventually(within: .seconds(10), "the failure is logged") {
                log.entries.contains { $0.level == .error && $0.message == "Deleting old events failed; retrying" }
            }
        }
    }

    @Test(
        "data.retention is at least event.retention",
        arguments: [("30d", "30d", true), ("29d", "30d", false), ("3650d", "off", false), ("off", "off", true)]
    )
    func settings(data: String, events: String, isValid: Bool) {
        let environment = ["DATA_RETENTION": data, "EVENT_RETENTION": events]
        var reader = SettingsReader(SettingsSources(program: "test", arguments: [], environment: environment))
        _ = OrderServiceSettings(reading: &reader)
        #expect(((try? reader.finish()) != nil) == isValid)
    }
}
