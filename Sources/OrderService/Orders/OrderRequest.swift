import OrderEvents
import ServiceKit

/// A valid order of a client, before it is stored.
struct OrderDraft: Sendable {
    /// Its `id` and `createdAt` are empty.
    var order: Order
    /// Nil if the order has the default currency because the request names none.
    var requestedCurrency: String?
    /// The JSON members that have no effect: the invalid telephone number of a basket (an order with `items`), or the `conflicts`.
    var ignored: [String] = []
    /// The members that a short order (one with `product_id`) cannot store. They prevent a new order, but not the repeat of a
    /// stored one, whose client would otherwise conclude that the order was not placed.
    var conflicts: [HTTPProblem.InvalidField] = []
}

extension OrderDraft {
    private static let maxMetadataBytes: Int = 16_384
    /// Lower than the 32 levels that ``JSONValue`` reads, because responses nest the metadata in further objects.
    private static let maxMetadataDepth: Int = 24
    /// The largest difference in a total that counts as rounding, in the currency's smallest unit.
    private static let maxRounding: Int = 100
    private static let zero: Money = Money(minorUnits: 0)
    private static let orderSynonyms: [String: String] = [
        "lines": "items", "line_items": "items", "customer": "customer_id", "locale": "language",
    ]
    private static let basketMembers: [String] = [
        "items", "lines", "line_items", "reference", "customer_id", "name", "language", "metadata", "tax_included",
    ]
    private static let itemSynonyms: [String: String] = [
        "product_id": "sku", "qty": "quantity", "unit_price": "price", "title": "name", "description": "name",
    ]

    /// Reads the body of `POST /orders`; returns nil after adding all errors.
    init?(_ json: JSONValue, defaultCurrency: String, errors: inout [HTTPProblem.InvalidField]) {
        guard case .object(let object) = json else {
            errors.append(HTTPProblem.InvalidField("body", "must be a JSON object"))
            return nil
        }
        var reader = FieldReader(object)
        requestedCurrency = reader.value("currency", Currency.rule) {
            $0.string.flatMap { Currency.code($0.withoutOuterSpaces) }
        }
        let currency = requestedCurrency ?? defaultCurrency
        order = Order(id: "", customerID: nil, items: [], total: Self.zero, currency: currency, createdAt: "")
        order.isShort = Self.isShort(object)
        if order.isShort { readShortForm(&reader) } else { readBasket(&reader) }
        order.email = reader.trimmed("email", Contact.emailRule, Contact.isEmail)
        readPhone(&reader)
        let isComplete = !reader.hasErrors
        if order.isShort { checkBasketMembers(of: object, &reader) }
        reader.rejectUnknownMembers(synonyms: order.isShort ? [:] : Self.orderSynonyms)
        if object.members.isEmpty { reader.reject("items", "is missing; an order needs either items or product_id") }
        if order.isShort, isComplete {
            conflicts = reader.errors
            ignored = conflicts.map(\.name)
        } else if reader.hasErrors {
            errors += reader.errors
            return nil
        }
    }

    /// Refuses the members of a basket in a short order, except for amounts that agree with the order.
    private func checkBasketMembers(of object: JSONObject, _ reader: inout FieldReader) {
        let remedy = "; send a basket, which has items instead of product_id, quantity and price"
        func amount(_ value: JSONValue) -> Money? {
            Money(requested: value.string.flatMap(JSONValue.init(decimal:)) ?? value)
        }
        for name in ["discount", "shipping", "tax"] {
            _ = reader.value(name, "must be 0 in an order with product_id\(remedy)") {
                amount($0) == Self.zero ? $0 : nil
            }
        }
        // Without a valid line, the order has no total to compare.
        _ = reader.value(
            "total",
            "must be quantity times price, which is \(order.total.decimalText(in: order.currency))\(remedy)"
        ) { order.items.isEmpty || amount($0) == order.total ? $0 : nil }
        for name in Self.basketMembers where object[name] != nil {
            _ = reader.value(name, "cannot be combined with product_id\(remedy)") { _ in Never?.none }
        }
    }

    /// Whether the request has the short form. A request with neither `product_id` nor `items` counts as the form that
    /// its other members resemble, so that it gets the errors of that form.
    private static func isShort(_ object: JSONObject) -> Bool {
        if object["product_id"] != nil || object.members.isEmpty { return true }
        return object["items"] == nil && ["user_id", "quantity", "price"].contains { object[$0] != nil }
    }

    /// Reads `phone`. In a basket with an email address, an invalid number is ignored instead of refused: the customer
    /// gets an email anyway, so a mistake in this optional field must not lose the order.
    private mutating func readPhone(_ reader: inout FieldReader) {
        let isDispensable = !order.isShort && order.email != nil
        let phone = reader.value("phone", Contact.phoneRule) { value -> String? in
            value.string.flatMap { Contact.isPhone($0) ? $0 : nil } ?? (isDispensable ? "" : nil)
        }
        if phone == "" { ignored = ["phone"] } else { order.phone = phone }
    }

    private mutating func readShortForm(_ reader: inout FieldReader) {
        let userID = reader.integer("user_id", isRequired: true, in: 1...Int64.max)
        let productID = reader.integer("product_id", isRequired: true, in: 1...Int64.max)
        let quantity = reader.integer("quantity", isRequired: true, in: 1...10_000)
        let rule = "must be a number from 0.01 to 1000000.00 with at most two decimals"
        let price = reader.value("price", isRequired: true, rule) { value in
            Money(requested: value).flatMap { (1...100_000_000).contains($0.minorUnits) ? $0 : nil }
        }
        if let price { reader.checkDecimals("price", price, order.currency) }
        guard let userID, let productID, let quantity, let price else { return }
        order.customerID = String(userID)
        order.items = [Order.Item(sku: String(productID), quantity: Int(quantity), price: price)]
        order.total = order.items[0].total
    }

    private mutating func readBasket(_ reader: inout FieldReader) {
        readAmounts(&reader)
        order.reference = reader.identifier("reference", limit: String.maxIdentifierLength)
        let userID = reader.positiveInteger("user_id", upTo: .max).map { String($0) }
        order.customerID = reader.identifier("customer_id", limit: String.maxIdentifierLength) ?? userID
        if let userID, userID != order.customerID { reader.reject("user_id", "must equal customer_id, or be left out") }
        order.name =
            reader.text("name", "must be one line of at most 200 characters") {
                $0.withoutLineBreaks.isOneLine(limit: 200)
            }?
            .withoutLineBreaks
        order.language = reader.trimmed("language", "must be a language tag, such as en or en-GB", Self.isLanguageTag)
        let metadata = reader.value(
            "metadata",
            "must be a JSON object of at most 16 KiB, nested at most \(Self.maxMetadataDepth) levels deep"
        ) { value -> JSONValue? in
            let fits = value.depth <= Self.maxMetadataDepth && value.bytes.count <= Self.maxMetadataBytes
            // PHP writes an empty object as an empty array.
            return (value.object != nil && fits) || value == .array([]) ? value : nil
        }
        order.metadata = metadata?.object
    }

    private mutating func readAmounts(_ reader: inout FieldReader) {
        let currency: String = order.currency
        let errorCount: Int = reader.errors.count
        order.items = reader.objects("items", count: 1...Order.maxLines) { line in
            let sku = line.identifier("sku", isRequired: true, limit: 64)
            let name = line.text("name", limit: 1_000)
            let quantity = line.positiveInteger("quantity", isRequired: true, upTo: Int64(Order.maxUnits))
            let price = line.amount("price", isRequired: true, currency)
            line.rejectUnknownMembers(synonyms: Self.itemSynonyms)
            guard let sku, let quantity, let price else { return nil }
            return Order.Item(sku: sku, name: name, quantity: Int(quantity), price: price)
        }
        if order.units > Order.maxUnits {
            reader.reject("items", "must have a quantity of at most \(Order.maxUnits) in all lines together")
        }
        order.shipping = reader.amount("shipping", currency) ?? Self.zero
        order.tax = reader.amount("tax", currency) ?? Self.zero
        order.isTaxIncluded = reader.boolean("tax_included") ?? false
        order.discount = reader.amount("discount", currency) ?? Self.zero
        let statedTotal = reader.amount("total", currency, upTo: Order.maxTotal)
        // Skips the total if an amount is invalid, because the sum would be meaningless and might not fit 64 bits.
        guard reader.errors.count == errorCount else { return }
        let charges = order.items.reduce(order.shipping.minorUnits) { $0 + $1.total.minorUnits }
        let beforeTax = Money(minorUnits: charges - order.discount.minorUnits)
        let withTax = Money(minorUnits: beforeTax.minorUnits + order.tax.minorUnits)
        let total = order.isTaxIncluded ? beforeTax : withTax
        let other: Money = order.isTaxIncluded ? withTax : beforeTax
        // Accepts a stated total that differs only by rounding, unless it equals `other`, the total with the opposite
        // `tax_included`. That match shows a wrong `tax_included`, even if the tax is small enough to pass as rounding.
        let isAccepted: Bool =
            statedTotal.map {
                $0 == total || $0 != other && isRounded($0, from: total, addingTax: !order.isTaxIncluded)
            } ?? false
        order.total = isAccepted ? statedTotal ?? total : total
        let formula = order.isTaxIncluded ? "lines + shipping - discount" : "lines + shipping + tax - discount"
        var sum: String { "\(formula) is \(total.decimalText(in: currency))" }
        if !(Self.zero...Order.maxTotal).contains(order.total) {
            reader.reject("total", "must be from 0 to \(Order.maxTotal.jsonText), but \(sum)")
        } else if let statedTotal, !isAccepted {
            let hint: String =
                order.isTaxIncluded
                ? #"; the total fits without "tax_included", so the prices seem to be net"#
                : #"; if the prices include the tax, send "tax_included": true"#
            let fitsOther: Bool = isRounded(statedTotal, from: other, addingTax: order.isTaxIncluded)
            reader.reject("total", "is \(statedTotal.decimalText(in: currency)), but \(sum)\(fitsOther ? hint : "")")
        } else if order.isTaxIncluded, order.tax.minorUnits > charges {
            reader.reject("tax", "must not exceed lines + shipping, which include it")
        }
    }

    /// Whether rounding can explain the difference. A shop that keeps net prices with more decimals sends each price and
    /// each charge with an error of up to half of the currency's smallest unit.
    private func isRounded(_ total: Money, from sum: Money, addingTax: Bool) -> Bool {
        let charges: [Money] = [order.shipping, order.discount] + (addingTax ? [order.tax] : [])
        let halves: Int64 = Int64(min(order.units + charges.count { $0 != Self.zero }, 2 * Self.maxRounding))
        return 2 * abs(total.minorUnits - sum.minorUnits) <= halves * (Currency.hasDecimals(order.currency) ? 1 : 100)
    }

    /// BCP 47, also with the underscore of POSIX locales.
    private static func isLanguageTag(_ text: String) -> Bool {
        (2...35).contains(text.utf8.count) && text.first?.isLetter == true
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
    }
}

extension FieldReader {
    /// Reads text without the outer spaces that a form can leave.
    fileprivate mutating func trimmed(_ name: String, _ rule: String, _ isValid: (String) -> Bool) -> String? {
        let text: String? = value(name, rule) {
            ($0.string?.withoutOuterSpaces).flatMap { $0.isEmpty || isValid($0) ? $0 : nil }
        }
        return text == "" ? nil : text
    }

    /// Reads an integer, which may be in quotes as a form or a decimal column gives it: `"3"` or `"3.00"`.
    fileprivate mutating func positiveInteger(_ name: String, isRequired: Bool = false, upTo limit: Int64) -> Int64? {
        value(name, isRequired: isRequired, "must be an integer from 1 to \(limit)") { value -> Int64? in
            var number = value.integer
            if let text = value.string {
                let digits = text.prefix { $0 != "." }
                let zeros = text[digits.endIndex...].dropFirst()
                // Refuses exactly three zeros after the point, because in many languages, "3.000" is three thousand.
                guard zeros.allSatisfy({ $0 == "0" }), zeros.count != 3, text.last != "." else { return nil }
                number = Int64(digits).flatMap { String($0) == digits ? $0 : nil }
            }
            return number.flatMap { (1...limit).contains($0) ? $0 : nil }
        }
    }

    fileprivate mutating func amount(
        _ name: String,
        isRequired: Bool = false,
        _ currency: String,
        upTo limit: Money = Order.maxAmount
    ) -> Money? {
        let rule: String = "must be a number or a decimal string from 0 to \(limit.jsonText) with at most two decimals"
        let given: JSONValue? = value(name, isRequired: isRequired, rule) {
            $0.string.flatMap(JSONValue.init(decimal:)) ?? $0
        }
        guard let given else { return nil }
        guard let amount = Money(requested: given), amount.minorUnits >= 0, amount <= limit else {
            reject(name, rule + Self.remedy(for: given, in: name))
            return nil
        }
        checkDecimals(name, amount, currency)
        return amount
    }

    /// What to send in place of an invalid amount; empty if that is unknown.
    private static func remedy(for value: JSONValue, in name: String) -> String {
        guard case .number(let text) = value, let number = Double(text), !["total", "tax"].contains(name) || number > 0
        else {
            return ""
        }
        if number < 0 {
            return name == "discount"
                ? "; send the amount that is taken off, without a minus sign"
                : #"; leave a coupon or credit out here, and add its amount to "discount", without a minus sign"#
        }
        guard number < 1e9, value.money == nil else { return "" }
        return name == "total"
            ? "; send what the customer pays" : #"; round it, and send what the customer pays as "total""#
    }

    fileprivate mutating func checkDecimals(_ name: String, _ amount: Money, _ currency: String) {
        guard amount.minorUnits % 100 != 0, !Currency.hasDecimals(currency) else { return }
        reject(name, "must have no decimals in \(currency)")
    }
}

extension Money {
    /// Accepts the error of binary floating point, as in `3.3000000000000003`, but no other third decimal.
    fileprivate init?(requested value: JSONValue) {
        guard case .number(let text) = value else { return nil }
        if let exact = value.money {
            self = exact
            return
        }
        guard let cents = Double(text).map({ $0 * 100 }), let whole = Int64(exactly: cents.rounded()),
            abs(cents - cents.rounded()) <= max(1e-9, 8 * cents.ulp)
        else { return nil }
        self.init(minorUnits: whole)
    }
}

extension JSONValue {
    fileprivate init?(decimal text: String) {
        guard (try? JSONValue(Array(text.utf8))) == .number(text) else { return nil }
        self = .number(text)
    }

    var depth: Int {
        guard let children = array ?? object?.members.map(\.value) else { return 0 }
        return 1 + (children.map(\.depth).max() ?? 0)
    }
}
