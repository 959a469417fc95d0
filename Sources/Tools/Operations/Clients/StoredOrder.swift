package import OrderEvents

/// The response to `GET /orders/<id>`. Each part is decoded on demand, so an order in an unknown format still has a journey.
package struct StoredOrder: Sendable {
    package let json: JSONValue

    package var reference: String? { json.object?["reference"]?.string }
    var journey: Journey { Journey(json) }

    package func decoded() throws(CommandError) -> ListedOrder { try ListedOrder(json) }
}
