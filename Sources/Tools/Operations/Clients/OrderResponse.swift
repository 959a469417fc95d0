package import OrderEvents

/// A response with one order. Each part is decoded on demand, so an order in an unknown format still has a journey.
package struct OrderResponse: Sendable {
    package let json: JSONValue

    package init(json: JSONValue) {
        self.json = json
    }

    package var id: String? { json.object?["id"]?.string }
    package var reference: String? { json.object?["reference"]?.string }
    /// After a repeated shipment, the members of the request that had no effect.
    package var ignored: [String]? { json.object?["ignored"]?.array?.compactMap(\.string) }
    var journey: Journey { Journey(json) }

    package func decoded() throws(CommandError) -> ListedOrder { try ListedOrder(json) }
}
