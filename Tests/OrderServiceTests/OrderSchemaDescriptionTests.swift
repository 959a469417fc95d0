import DefaultFiles
import Hummingbird
import OrderEvents
import ServiceKit
import Testing
import Yams

@testable import OrderService

@Suite("The schemas of orders in OpenAPI and AsyncAPI")
struct OrderSchemaDescriptionTests {
    private static let basket = OrderFieldsTests.basket

    /// Together, the objects must have exactly the schema's properties, and each must have the required ones.
    private func expect(_ objects: [JSONValue?], match name: String, in document: String, besides: [String] = []) throws
    {
        let schema = try #require(try compose(yaml: document)?["components"]?["schemas"]?[name])
        let properties = try #require(schema["properties"]?.mapping).keys.compactMap(\.string)
        let required = try #require(schema["required"]?.sequence).compactMap(\.string)
        let members = objects.map { Set($0?.object?.members.map(\.name) ?? []) }
        #expect(Set(members.joined()).symmetricDifference(properties + besides) == [], "the schema \(name) differs")
        #expect(members.allSatisfy { $0.isSuperset(of: required) }, "\(name)")
    }

    @Test("the service accepts the examples and every described member, and its responses are described")
    func http() async throws {
        let document = APIDescriptions.openAPI(isOpen: true)
        try expect([JSONValue(Array(Self.basket.utf8))], match: "Basket", in: document)
        let rig = try await OrderRig(types: OrderRig.types)
        var orders: [JSONValue?] = []
        for body in [Self.basket] + document.matches(of: /value: (\{.*\})/).map({ String($0.1) }) {
            let placed = try await rig.post(body)
            let path = try #require(placed.headers[.location], "\(placed.body)")
            _ = try await rig.database.write { try $0.execute(sql: "UPDATE orders SET is_erased = 1") }
            let canceled = try await rig.post(#"{"reason":"late"}"#, path: "\(path)/cancel")
            orders += [
                try JSONValue(Array(placed.body.utf8)).object?["order"], try JSONValue(Array(canceled.body.utf8)),
            ]
        }
        try expect(orders, match: "Order", in: document, besides: ["event", "journey"])
        try expect(orders.map { $0?.object?["items"]?.array?.first }, match: "Item", in: document)
        #expect(document.contains("enum: [\(OrderStatus.allCases.map(\.rawValue).joined(separator: ", "))]"))
    }

    @Test("the members that personal=true adds are described")
    func personal() throws {
        let order = try Order(JSONObject(body: Array((#"{"id":"","created_at":"","# + Self.basket.dropFirst()).utf8)))
        let added = try JSONObject(body: JSONWriter.object(order.writePersonalData)).members.map(\.name)
        let schema = try compose(yaml: APIDescriptions.openAPI)?["components"]?["schemas"]?["ShownOrder"]
        let properties = try #require(schema?["allOf"]?.sequence?.last?["properties"]?.mapping)
        #expect(Set(properties.keys.compactMap(\.string)).symmetricDifference(added + Parcel.names + ["ignored"]) == [])
    }

    @Test("OpenAPI and AsyncAPI state the limits of an order that the service applies")
    func limits() throws {
        let open = try #require(try compose(yaml: APIDescriptions.openAPI)?["components"]?["schemas"])
        let events = try #require(try compose(yaml: APIDescriptions.asyncAPI)?["components"]?["schemas"])
        let basket = try #require(open["Basket"]?["properties"])
        #expect(basket["items"]?["maxItems"]?.int == Order.maxLines)
        #expect(basket["total"]?["anyOf"]?.sequence?.first?["maximum"]?.string == Order.maxTotal.jsonText)
        #expect(open["Amount"]?["anyOf"]?.sequence?.first?["maximum"]?.string == Order.maxAmount.jsonText)
        #expect(open["NewItem"]?["properties"]?["quantity"]?["maximum"]?.int == Order.maxUnits)
        #expect(open["Identifier"]?["maxLength"]?.int == String.maxIdentifierLength)
        #expect(events["order.created.v2"]?["properties"]?["items"]?["maxItems"]?.int == Order.maxLines)
        #expect(events["item"]?["properties"]?["quantity"]?["maximum"]?.int == Order.maxUnits)
    }

    @Test(
        "the events that contain an order describe its members as order.created does",
        arguments: ["inventory.rejected.v2", "order.canceled", "order.reserved", "order.shipped"]
    )
    func sharedMembers(event: String) throws {
        let schemas = try #require(try compose(yaml: APIDescriptions.asyncAPI)?["components"]?["schemas"])
        for (name, schema) in try #require(schemas["order.created.v2"]?["properties"]?.mapping) {
            #expect(schemas[event]?["properties"]?[name] == schema)
        }
    }

    @Test("the events with items have the described members")
    func events() throws {
        let document = APIDescriptions.asyncAPI(retry: .standard)
        let order = try Order(JSONObject(body: Array((#"{"id":"","created_at":"","# + Self.basket.dropFirst()).utf8)))
        var guest = Order(id: "", customerID: nil, items: order.items, total: order.total, currency: "", createdAt: "")
        guest.isErased = true
        var short = order
        short.isShort = true
        let shortages = [Order.Shortage(sku: "7", name: "Lid", quantity: 2, remaining: 1)]
        let created = try [order, guest].map { try JSONValue(Order.Created($0).json()) }
        let rejected = try [order, guest]
            .map { try JSONValue(Order.Rejected($0, shortages: shortages, rejectedAt: .now).json()) }
        let canceled = try [order, guest, short]
            .map {
                var event = Order.Canceled($0, createdEventID: "", reason: $0.name, canceledAt: .now)
                event.notify = $0.name == nil
                return try JSONValue(event.json())
            }
        let reserved = try [order, guest, short]
            .map { try JSONValue(Order.Reserved($0, createdEventID: "", reservedAt: .now).json()) }
        let shipped = try [order, guest, short]
            .map {
                var event = Order.Shipped($0, createdEventID: "", shippedAt: .now)
                (event.carrier, event.trackingNumber, event.trackingURL) = ($0.name, $0.name, $0.name)
                return try JSONValue(event.json())
            }
        try expect(reserved, match: "order.reserved", in: document)
        try expect(shipped, match: "order.shipped", in: document)
        try expect(created, match: "order.created.v2", in: document)
        try expect(rejected, match: "inventory.rejected.v2", in: document)
        try expect(canceled, match: "order.canceled", in: document)
        try expect([created[0].object?["items"]?.array?.first], match: "item", in: document)
        try expect([rejected[0].object?["shortages"]?.array?.first], match: "shortage", in: document)
    }
}
