import Hummingbird
import OrderEvents
import Testing

@testable import OrderService
@testable import ServiceKit

/// The compiler does not report a place where an optional property of `Order` is missing. This suite does, by its name.
@Suite("Every property of an order")
struct OrderFieldsTests {
    private static let amounts = #""shipping":2,"tax":1,"tax_included":true,"discount":1,"total":4,"currency":"EUR""#
    /// Add a new field here.
    private static let members = """
        "reference":"W-9","customer_id":"4","user_id":4,"name":"Bo","email":"bo@shop.example","phone":"030/1234567",\
        "language":"de","metadata":{"gift":true},\(amounts)
        """
    static let basket = #"{"items":[{"sku":"7","name":"Lid","quantity":2,"price":1.5}],\#(members)}"#
    /// A short order ignores most of the members.
    private static let short = #"{"product_id":7,"quantity":2,"price":1.5,\#(members)}"#

    /// Every other property counts as personal data.
    private static let notPersonal: Set = [
        "id", "reference", "customerID", "items", "sku of a line", "name of a line", "quantity of a line",
        "price of a line", "shipping", "tax", "isTaxIncluded", "discount", "total", "currency", "createdAt", "isErased",
        "isShort",
    ]

    private static let empty = Order(
        id: "",
        customerID: nil,
        items: [Order.Item(sku: "", quantity: 0, price: Money(minorUnits: 0))],
        total: Money(minorUnits: 0),
        currency: "",
        createdAt: ""
    )

    private func properties(of order: Order) -> [String: String] {
        let own = Mirror(reflecting: order).children.map { ($0.label ?? "", "\($0.value)") }
        let line = Mirror(reflecting: order.items[0]).children.map { ("\($0.label ?? "") of a line", "\($0.value)") }
        return Dictionary(uniqueKeysWithValues: own + line)
    }

    private func differences(_ actual: [String: String], _ expected: [String: String]) -> [String] {
        expected.keys.filter { actual[$0] != expected[$0] }.sorted()
    }

    private func place(_ body: String, in rig: OrderRig) async throws -> Order {
        var errors: [HTTPProblem.InvalidField] = []
        let parsed = OrderDraft(try JSONValue(Array(body.utf8)), defaultCurrency: "USD", errors: &errors)
        let placement = try await rig.store.place(#require(parsed, "\(errors)"), key: nil, traceParent: nil)
        let stored: StoredOrder? = if case .accepted(let stored) = placement { stored } else { nil }
        return try #require(stored).order
    }

    /// The order in its row, and in its `order.created`.
    private func copies(of order: Order, in rig: OrderRig) async throws -> (row: Order, event: Order) {
        let id = try #require(UUIDv7(order.id))
        let stored = try #require(await rig.store.order(id))
        let event = try #require(await rig.events(Order.Created.eventType).first)
        return (stored.order, try Order.Created(json: event.body, version: Int(event.version)).order)
    }

    @Test("the sample basket sets each property")
    func sample() async throws {
        let order = properties(of: try await place(Self.basket, in: OrderRig()))
        let unset = Set(order.keys).subtracting(differences(order, properties(of: Self.empty)))
        #expect(unset.subtracting(["isErased", "isShort"]) == [], "add it to the sample, and read it in OrderRequest")
    }

    @Test(
        "the row and the event have each property, and lose the personal ones in an erasure",
        arguments: [false, true]
    )
    func roundTrip(isShort: Bool) async throws {
        let keys = try APIKeys("open,\(APIKeys.entry(name: "a", scopes: "admin", key: "secret"))")
        let rig = try await OrderRig(keys: keys)
        let order = try await place(isShort ? Self.short : Self.basket, in: rig)
        let placed = properties(of: order)
        let stored = try await copies(of: order, in: rig)
        #expect(differences(properties(of: stored.row), placed) == [], "see StoredOrder")
        #expect(
            differences(properties(of: stored.event), placed) == [],
            isShort ? "the event of a short order lacks it, so read it only in readBasket" : "see Order+JSON"
        )

        var expected = placed.merging(properties(of: Self.empty).filter { !Self.notPersonal.contains($0.key) }) { $1 }
        let response = try await rig.send(.get, "/orders/\(order.id)")
        let shown = try Order(JSONObject(body: Array(response.body.utf8)))
        #expect(differences(properties(of: shown), expected) == [], "see writeWithoutPersonalData and notPersonal")

        let request = #"{"email":"bo@shop.example","subjects":["\#(order.id)"]}"#
        try #require(
            await rig.post(request, headers: [.authorization: "Bearer secret"], path: "/erasures").status == 200
        )
        expected["isErased"] = "true"
        let erased = try await copies(of: order, in: rig)
        try #require(differences(properties(of: erased.event), expected) == [], "see PersonalData.ofOrders")
        #expect(differences(properties(of: erased.row), expected) == [], "see StoredOrder.textColumns")
    }
}
