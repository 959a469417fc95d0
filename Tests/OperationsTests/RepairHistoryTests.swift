import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("The repairs that a restore respects")
struct RepairHistoryTests {
    @Test("discards and edits are known after their messages have expired")
    func expired() async throws {
        let directory = try TemporaryDirectory("repairs")
        let store = try RepairStore(TestDatabase.location(directory.text(of: "dashboard.db")))
        defer { store.close() }
        let day: Int64 = 86_400_000
        let ids = [9, 8].map { UUIDv7(firstAt: Timestamp(milliseconds: Timestamp.now.milliseconds - $0 * day)) }
        let letter = OutgoingMessage(
            exchange: "",
            routingKey: "",
            properties: MessageProperties(messageID: "a"),
            body: Array("ada@home.example".utf8)
        )
        let message = try MessageDetails(letter).snakeCaseJSON()
        try await store.database.write { tx in
            try tx.execute(sql: "INSERT INTO discarded_messages VALUES (\(ids[0]), 'inventory', \(message))")
            try tx.execute(
                sql: "INSERT INTO actions VALUES (\(ids[1]), 'x', 'replayed b to inventory with an edited body, as c')"
            )
        }
        for _ in 1...2 { try await store.prune() }
        #expect(try await store.database.read { try $0.query(sql: "SELECT * FROM discarded_messages").isEmpty })

        let later = Timestamp(milliseconds: Timestamp.now.milliseconds + 20 * day)
        let history = try await RepairHistory(store.database, at: later)
        #expect(history.isSetAside("a", for: "inventory") && !history.isSetAside("a", for: "analytics"))
        #expect(history.lastCopy(of: "b", for: "inventory") == "c")
        // An event that dies today and is replayed in 20 days does not count as discarded.
        #expect(history.start < .now)
    }

    @Test("a dead or discarded event has the id of its header or its structured body, not its message_id")
    func eventIDs() async throws {
        let directory = try TemporaryDirectory("repairs")
        let store = try RepairStore(TestDatabase.location(directory.text(of: "dashboard.db")))
        defer { store.close() }
        // Its version makes the first one undecodable.
        let binary = MessageProperties(
            headers: ["cloudEvents_id": "a", "cloudEvents_type": "t", "event-version": "x"],
            messageID: "transport",
            type: "message"
        )
        let structured = MessageProperties(contentType: "application/cloudevents+json", messageID: "transport")
        let deliveries = [(binary, "{}"), (structured, #"{"specversion":"1.0","id":"b","type":"t"}"#)]
            .map { properties, body in
                Delivery(
                    tag: DeliveryTag(epoch: 1, number: 1),
                    wasRedelivered: false,
                    exchange: "",
                    routingKey: "",
                    properties: properties,
                    body: Array(body.utf8)
                )
            }
        let letters = deliveries.map { DeadLetter($0) }
        #expect(letters.map(\.id) == ["a", "b"] && letters.map(\.type) == ["t", "t"])
        try await store.keep(letters, of: "inventory", discardedBy: "ada")
        var history = try await RepairHistory(store.database, at: .now)
        history.addDeadLetters(deliveries.map { $0.copy(exchange: "", routingKey: "analytics.dead") })
        for service in ["inventory", "analytics"] {
            #expect(["a", "b", "transport"].map { history.isSetAside($0, for: service) } == [true, true, false])
        }
    }
}
