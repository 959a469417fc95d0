import OrderEvents

@testable import OrderService
@testable import ServiceKit

/// The body of `POST /orders`.
enum OrderFuzzer {
    static func run(_ bytes: [UInt8]) throws {
        guard let json = try? JSONValue(bytes) else { return }
        var errors: [HTTPProblem.InvalidField] = []
        let draft = OrderDraft(json, defaultCurrency: "USD", errors: &errors)
        try require((draft == nil) == !errors.isEmpty, "an order with errors, or neither")
        for error in errors { try requireOneLine("\(error.name) \(error.message)", "an error") }
        if let draft { try check(draft.order) }
    }

    private static func check(_ order: Order) throws {
        try require((1...Order.maxUnits).contains(order.units), "quantity \(order.units)")
        let lines = order.items.reduce(0) { $0 + $1.price.minorUnits * Int64($1.quantity) }
        let tax = order.isTaxIncluded ? 0 : order.tax.minorUnits
        let total = lines + order.shipping.minorUnits + tax - order.discount.minorUnits
        try require(order.total.minorUnits == total && total >= 0, "total \(order.total)")
        for text in [order.email, order.phone].compactMap({ $0 }) { try requireOneLine(text, "an address") }
        let event = Order.Created(order)
        let again = try Order.Created(json: event.json(), version: event.encodedEventVersion)
        try require(again == event, "the order changes when it is written and read")
    }
}
