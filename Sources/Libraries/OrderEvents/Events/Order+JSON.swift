// The members of an order are at the top level of all its events, so that one filter selects all of them or none.

extension Order {
    /// Converts version 1 of `order.created` into an order with one line.
    public init(_ short: ShortOrderCreated) {
        self.init(
            id: short.id,
            customerID: String(short.userID),
            items: [Item(sku: String(short.productID), quantity: short.quantity, price: short.price)],
            total: short.total,
            currency: short.currency,
            createdAt: short.createdAt
        )
        email = short.email
        phone = short.phone
        isErased = short.isErased
        isShort = true
    }

    /// The order as version 1 of `order.created`; nil for a basket.
    package var shortForm: ShortOrderCreated? {
        guard isShort, items.count == 1, let productID = Int64(items[0].sku),
            let userID = customerID.flatMap({ Int64($0) })
        else { return nil }
        var short = ShortOrderCreated(
            id: id,
            userID: userID,
            productID: productID,
            quantity: items[0].quantity,
            price: items[0].price,
            total: total,
            currency: currency,
            createdAt: createdAt,
            email: email,
            phone: phone
        )
        short.isErased = isErased
        return short
    }

    /// Reads an event or an HTTP response that has `items`; unknown members are ignored.
    package init(_ fields: JSONObject) throws(UndecodableEvent) {
        self.init(
            id: try fields.string("id"),
            customerID: try fields.optionalString("customer_id"),
            items: try Item.list(fields["items"]),
            total: try fields.money("total"),
            currency: try fields.string("currency"),
            createdAt: try fields.string("created_at")
        )
        reference = try fields.optionalString("reference")
        if fields["shipping"] != nil { shipping = try fields.money("shipping") }
        if fields["tax"] != nil { tax = try fields.money("tax") }
        isTaxIncluded = fields["tax_included"] == .bool(true)
        if fields["discount"] != nil { discount = try fields.money("discount") }
        name = try fields.optionalString("name")
        email = try fields.optionalString("email")
        phone = try fields.optionalString("phone")
        language = try fields.optionalString("language")
        metadata = fields["metadata"]?.object
        isErased = fields["erased"] == .bool(true)
        isShort = fields["product_id"] != nil
    }

    /// Writes all members, for an event.
    package func write(to writer: inout JSONWriter) {
        writeWithoutPersonalData(to: &writer)
        writePersonalData(to: &writer)
        if isErased { writer.member("erased", true) }
    }

    package func writePersonalData(to writer: inout JSONWriter) {
        writer.member("name", name)
        writer.member("email", email)
        writer.member("phone", phone)
        writer.member("language", language)
        writer.member("metadata", metadata.map { JSONValue.object($0) })
    }

    /// Writes the members that HTTP clients receive.
    package func writeWithoutPersonalData(to writer: inout JSONWriter) {
        writer.member("id", id)
        if let shortForm {
            shortForm.writeDetails(to: &writer)
        } else {
            writer.member("reference", reference)
            writer.member("shipping", shipping)
            writer.member("tax", tax)
            if isTaxIncluded { writer.member("tax_included", true) }
            writer.member("discount", discount)
            writer.member("total", total)
            writer.member("currency", currency)
            writer.member("created_at", createdAt)
        }
        writer.member("customer_id", customerID.map { JSONValue.string($0) } ?? .null)
        writer.member("items", json: Item.json(items))
    }
}

extension Order.Item {
    /// Reads `items`. Within the limits that it checks, no sum of quantities or amounts exceeds 64 bits.
    package static func list(_ value: JSONValue?) throws(UndecodableEvent) -> [Order.Item] {
        guard let elements = value?.array, (1...Order.maxLines).contains(elements.count) else {
            throw UndecodableEvent("items is not an array of 1 to \(Order.maxLines) lines")
        }
        var items: [Order.Item] = []
        var unitsLeft = Order.maxUnits
        for element in elements {
            do throws(UndecodableEvent) {
                let fields = element.object ?? JSONObject()
                let item = Order.Item(
                    sku: try fields.string("sku"),
                    name: try fields.optionalString("name"),
                    quantity: Int(try fields.integer("quantity")),
                    price: try fields.money("price")
                )
                guard item.sku.isSKU else { throw UndecodableEvent("sku \(String.skuRule)") }
                guard item.quantity >= 1, item.quantity <= unitsLeft else {
                    throw UndecodableEvent("quantity is out of range")
                }
                guard item.price.minorUnits >= 0, item.price <= Order.maxAmount else {
                    throw UndecodableEvent("price is out of range")
                }
                unitsLeft -= item.quantity
                items.append(item)
            } catch {
                throw UndecodableEvent("items[\(items.count)].\(error)")
            }
        }
        return items
    }

    package static func json(_ items: [Order.Item]) -> [UInt8] {
        var writer = JSONWriter()
        writer.array { writer in
            for item in items {
                writer.object { writer in
                    writer.member("sku", item.sku)
                    writer.member("name", item.name)
                    writer.member("quantity", item.quantity)
                    writer.member("price", item.price)
                }
            }
        }
        return writer.bytes
    }
}
