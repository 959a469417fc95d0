import OrderEvents
import ServiceKitTesting
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Erasing personal data in timers", .withoutDatabase)
struct TimerErasureTests {
    private struct Reminder: EventPayload, Codable, Equatable {
        struct Address: Codable, Equatable {
            var street: String
            var number: Int
        }

        static let eventType = "reminders.due"
        var name = "Mira"
        var email = "mira@home.example"
        var metadata = Address(street: "Elm Street", number: 7)
        var note = ""
        var order: Order?
    }

    @Test("the person's timers lose their data and still fire, and others are unchanged")
    func erase() async throws {
        let fired = Mutex<[Reminder]>([])
        let worker = try await TestWorker(
            WorkerProgram(service: "reminders", summary: "", migrations: Timers.migrations) { worker in
                worker.on(Reminder.self) { reminder, _ in
                    fired.withLock { $0.append(reminder) }
                    return .done
                }
            },
            repeatsWrites: false
        )
        let id = UUIDv7.next().description
        var order = Order(
            id: id,
            customerID: "K",
            items: [Order.Item(sku: "1", quantity: 1, price: Money(minorUnits: 1))],
            total: Money(minorUnits: 1),
            currency: "EUR",
            createdAt: ""
        )
        order.name = "Mira"
        let other = Reminder(name: "Otto", email: "otto@home.example", metadata: .init(street: "Oak", number: 1))
        var (gift, nested) = (other, other)
        (gift.note, nested.order) = ("for MIRA@home.example", order)
        let timers = [
            id.uppercased(): Reminder(email: "second@home.example"), "Mira@home.example": Reminder(),
            "a/mira@home.example": Reminder(), "other": other, "gift": gift, "nested": nested,
        ]
        try await worker.database.write { tx in
            let due = Timestamp(milliseconds: Timestamp.now.milliseconds + 3_600_000)
            for (key, reminder) in timers { try tx.schedule(reminder, at: due, key: key) }
        }

        let route = TimerErasureRoute(database: worker.database)
        let erasure = Erasure(customerID: "K", email: "mira@home.example")
        #expect(try await route.erase(erasure, orders: [id]) == 5)
        #expect(try await route.erase(erasure, orders: [id]) == 0)
        let rows = try await worker.database.read {
            try $0.query(sql: "SELECT LOWER(key || subject || body) FROM event_timers", as: String.self)
        }
        for secret in ["mira", "second@", "elm street"] { #expect(!rows.joined().contains(secret), "\(secret)") }

        _ = try await worker.advance(by: .seconds(7_200))
        let reminders = fired.withLock { $0 }
        #expect(reminders.count == 6 && reminders.contains(other))
        #expect(reminders.compactMap(\.order).map { $0.isErased && $0.name == nil } == [true])
    }
}
