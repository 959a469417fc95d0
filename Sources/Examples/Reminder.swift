import OrderEvents
import ServiceKit

private struct Reminder: EventPayload, Codable {
    static let eventType: String = "reminders.due"
    /// `orderctl erase` replaces it with a placeholder.
    var email: String
}

/// Asks the customer two days after shipping whether the parcel has arrived.
let reminders: WorkerProgram<Mailer.Settings> = WorkerProgram(
    service: "reminders",
    summary: "asks about parcels",
    settings: Mailer.Settings.init
) { settings, worker in
    let mailer: Mailer = try worker.mailer(settings)
    worker.on(Order.Shipped.self) { order, tx in
        guard let email = order.email else { return .done("No address") }
        try tx.schedule(Reminder(email: email), at: .now + .seconds(2 * 86_400), key: order.id)
        return .done("Reminder scheduled")
    }
    worker.onExternal(Reminder.self, timeout: .seconds(120), breaker: mailer.breaker) { reminder, context in
        guard Contact.isEmail(reminder.email) else { return .done("The address was erased") }
        try await mailer.send(to: reminder.email, subject: "Has it arrived?", text: "Order \(context.subject ?? "")")
        return .done("Reminded")
    }
}
