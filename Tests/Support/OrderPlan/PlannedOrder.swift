/// An order of the fault scripts and the soak test. Its number determines its contents.
///
/// A product has either more stock than a run can sell, or none. So the right results do not depend on the order in
/// which events arrive.
package struct PlannedOrder: Sendable {
    struct Line: Sendable {
        let sku: String
        let quantity: Int
        let cents: Int
    }

    private static let skus: [String] = ["1", "2", "3", "4", "007", "MUG-L", "mug-l", "TEA 1/2"]
    private static let soldOut: String = "9"

    static var initialStock: [String: Int] {
        Dictionary(uniqueKeysWithValues: skus.map { ($0, 1_000_000_000) } + [(soldOut, 0)])
    }

    /// The contents of `catalog.file`.
    package static var catalog: String {
        "sku,name,stock\n" + initialStock.map { "\($0.key),Product \($0.key),\($0.value)\n" }.sorted().joined()
    }

    private let number: Int
    private let isShort: Bool
    let lines: [Line]
    let currency: String
    /// Whether the shop requests the cancellation as soon as the order is accepted.
    package let isToBeCanceled: Bool

    /// Quantities and prices differ, so that sums reveal a lost and a repeated order.
    package init(_ number: Int) {
        self.number = number
        let isShort = number % 3 == 0
        self.isShort = isShort
        isToBeCanceled = number % 7 == 4
        currency = number % 13 < 4 ? "EUR" : "USD"
        let count = isShort ? 1 : 2 + number % 10
        lines = (1...count)
            .map { line in
                let isSoldOut = number % 11 == 7 && line == count
                let sku = isSoldOut ? Self.soldOut : Self.skus[(number + line) % (isShort ? 4 : Self.skus.count)]
                return Line(sku: sku, quantity: 1 + (number + line) % 5, cents: 25 + 100 * line)
            }
    }

    /// A short order that becomes a dead letter of inventory.
    package init(unknownProduct: Int) {
        (number, isShort, isToBeCanceled, currency) = (0, true, false, "USD")
        lines = [Line(sku: String(unknownProduct), quantity: 1, cents: 125)]
    }

    private var shippingCents: Int { isShort ? 0 : 495 }
    var totalCents: Int { lines.reduce(shippingCents) { $0 + $1.quantity * $1.cents } }

    /// The final status, unless the order is canceled.
    package var status: String {
        if lines.contains(where: { $0.sku == Self.soldOut }) { return "rejected" }
        return lines.allSatisfy { Self.skus.contains($0.sku) } ? "reserved" : "accepted"
    }

    /// The right responses to the cancellation, which races with a rejection.
    package var cancellationResponses: Set<Int> { status == "rejected" ? [200, 409] : [200] }

    /// The body of `POST /orders`.
    package var body: String {
        func amounts(_ line: Line) -> String { #""quantity":\#(line.quantity),"price":\#(Double(line.cents) / 100)"# }
        let customer = 1 + number % 50_000
        if isShort {
            return #"{"user_id":\#(customer),"product_id":\#(lines[0].sku),\#(amounts(lines[0])),"#
                + #""currency":"\#(currency)"}"#
        }
        let buyer = number % 5 == 0 ? #""email":"guest@customers.example""# : #""customer_id":"K-\#(customer)""#
        let items = lines.map { #"{"sku":"\#($0.sku)",\#(amounts($0))}"# }.joined(separator: ",")
        return #"{\#(buyer),"reference":"R-\#(number)","currency":"\#(currency)","#
            + #""shipping":\#(Double(shippingCents) / 100),"items":[\#(items)]}"#
    }
}
