import OrderEvents
import ServiceKit

/// The setting `event.types`: the types that the log keeps besides the built-in ones.
struct EventTypes: Sendable {
    let listed: [String]

    /// Listing a built-in type has no effect, so that a list can name all types that the workers handle.
    init(_ names: [String] = []) {
        listed = Set(names).subtracting(OrderEvents.builtInTypes).subtracting([OutcomeBatch.eventType]).sorted()
    }

    init(reading reader: inout SettingsReader) {
        let names = reader.list(
            "event.types",
            "further types of events to accept and keep, comma-separated; order.reserved is published if listed",
            rule: "must be types such as payment.completed, separated by commas, without spaces or wildcards"
        ) { name in
            (1...255).contains(name.utf8.count)
                && name.utf8.allSatisfy { (0x21...0x7E).contains($0) && !"*#".utf8.contains($0) }
        }
        self.init(names)
    }

    var countsPayments: Bool { listed.contains(PaymentEvent.completed) }
    var publishesReservations: Bool { listed.contains(Order.Reserved.eventType) }

    /// The types that clients can post and workers can publish.
    var external: [String] { listed.filter { $0 != Order.Reserved.eventType } }

    func isLogged(_ type: String) -> Bool { listed.contains(type) || OrderEvents.builtInTypes.contains(type) }
}
