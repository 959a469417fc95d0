import OrderEvents
import ServiceKit

/// An event about which customers receive a message.
indirect enum CustomerEvent: Sendable {
    case created(Order.Created)
    case reserved(Order.Reserved)
    case rejected(Order.Rejected)
    case canceled(Order.Canceled)
    case shipped(Order.Shipped)

    /// The raw value is the first part of the names of the templates.
    enum Kind: String, CaseIterable, Sendable {
        case confirmation = "order-created"
        case rejection = "inventory-rejected"
        case cancellation = "order-canceled"
        case shipment = "order-shipped"
    }

    var kind: Kind {
        switch self {
        case .created, .reserved: .confirmation
        case .rejected: .rejection
        case .canceled: .cancellation
        case .shipped: .shipment
        }
    }

    var order: Order {
        switch self {
        case .created(let event): event.order
        case .rejected(let event): event.order
        case .canceled(let event): event.order
        case .reserved(let event): event.order
        case .shipped(let event): event.order
        }
    }

    /// Nil if the event cannot cause the confirmation.
    var trigger: ConfirmationChoice.Trigger? {
        switch self {
        case .created: .created
        case .reserved: .reserved
        case .rejected, .canceled, .shipped: nil
        }
    }

    /// The key of the claim on this event's message. Both triggers of a confirmation use the id of `order.created`.
    func claimID(eventID: String) -> String {
        guard case .reserved(let event) = self else { return eventID }
        return event.createdEventID.singleLine(limit: 255)
    }

    /// The reason why the customer must receive nothing, whatever happened before.
    var reasonForNoMessage: String? {
        // The customer directory may still have an address, which must not be used.
        if order.isErased { return "the customer's data was erased" }
        if case .shipped(let event) = self, !event.notify { return "the shipment has notify: false" }
        if case .canceled(let event) = self, !event.notify { return "the cancellation has notify: false" }
        return nil
    }
}
