package import OrderEvents

/// An order as the order service returns it.
package struct ListedOrder: Sendable {
    package struct Page: PagedResponse, Sendable {
        package let orders: [ListedOrder]
        package let next: String?
    }

    package let order: Order
    package let status: OrderStatus
    package let statusReason: String?
    /// Nil if the order service does not count payments.
    package let payment: OrderPayment?
    /// All members, including the event and the journey.
    package let json: JSONValue

    package var journey: Journey { Journey(json) }
    /// The id of its `order.created`, and whether the broker has confirmed that event.
    package var eventID: String? { json.object?["event"]?.object?["id"]?.string }
    package var isPublished: Bool { json.object?["event"]?.object?["state"]?.string == "published" }

    package init(_ json: JSONValue) throws(CommandError) {
        let fields = json.object ?? JSONObject()
        do {
            order = try Order(fields)
            payment = try fields["payment"].map { try OrderPayment(eventBody: $0.bytes) }
        } catch {
            throw ServiceClient.undecodable(error)
        }
        status = fields["status"]?.string.flatMap { OrderStatus(rawValue: $0) } ?? .unknown
        statusReason = fields["status_reason"]?.string
        self.json = json
    }

    /// Of `order.created` and the event of its status, the types that a service handles.
    ///
    /// - Parameter types: Those of the service; nil if they are unknown.
    package func eventTypes(among types: [String]?) -> [String] {
        guard let types else { return [Order.Created.eventType] }
        let latest: String = status == .rejected ? Order.Rejected.eventType : "order.\(status.rawValue)"
        let own: [String] = [Order.Created.eventType] + ([.accepted, .unknown].contains(status) ? [] : [latest])
        return types.contains(HandledTypes.wildcard) ? own : own.filter(types.contains)
    }

    /// An amount with the decimals of the order's currency.
    package func text(of amount: Money) -> String { amount.decimalText(in: order.currency) }

    /// For example `44.25 GBP`.
    package var totalText: String { "\(text(of: order.total)) \(order.currency)" }
}
