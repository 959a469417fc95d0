extension Order {
    /// The lines of one SKU, added up.
    public struct Product: Hashable, Sendable {
        /// The product.
        public let sku: String
        /// The units of all its lines.
        public var quantity: Int
        /// The sum of the totals of its lines.
        public var total: Money
    }

    /// One element per SKU, in the order of the lines.
    public var products: [Product] {
        var products: [Product] = []
        var indices: [ExactText: Int] = [:]
        for item in items {
            if let index = indices[item.sku] {
                products[index].quantity += item.quantity
                products[index].total = Money(minorUnits: products[index].total.minorUnits + item.total.minorUnits)
            } else {
                indices[item.sku] = products.count
                products.append(Product(sku: item.sku, quantity: item.quantity, total: item.total))
            }
        }
        return products
    }
}

extension Order.Product {
    /// Reads what ``json(_:)`` has written.
    public static func list(json: String) throws -> [Order.Product] {
        try (JSONValue(Array(json.utf8)).array ?? [])
            .map { element in
                guard let values = element.array, values.count == 3, let sku = values[0].string,
                    let quantity = values[1].integer, let total = values[2].integer
                else { throw UndecodableEvent("the stored products of the order are invalid") }
                return Order.Product(sku: sku, quantity: Int(quantity), total: Money(minorUnits: total))
            }
    }

    /// Products as text for a column: `[[sku, quantity, total in hundredths], …]`.
    public static func json(_ products: [Order.Product]) -> String {
        var writer = JSONWriter()
        writer.array { writer in
            for product in products {
                writer.array { writer in
                    writer.value(product.sku)
                    writer.value(product.quantity)
                    writer.value(product.total.minorUnits)
                }
            }
        }
        return String(decoding: writer.bytes, as: UTF8.self)
    }
}
