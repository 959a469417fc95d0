/// What counts as personal data in an event, for erasures, webhooks and the dashboard: the members with certain names, at
/// any depth, and email addresses in any text.
public struct PersonalData: Sendable {
    /// The personal members of an order's events. Each must be optional there.
    static let ofOrders: [String] = ["name", "email", "phone", "metadata", "reason"]
    private static let ofOtherEvents: [String] = [
        "first_name", "middle_name", "last_name", "full_name", "given_name", "family_name", "surname", "username",
        "email_address", "phone_number", "telephone", "mobile", "address", "addresses", "address1", "address2",
        "address_line1", "address_line2", "street", "street_address", "house_number", "city", "zip", "zip_code",
        "postcode", "postal_code", "ip", "ip_address", "iban", "cardholder", "birthday", "birth_date", "date_of_birth",
    ]
    /// Each also counts after one of the `prefixes`. Letter case, `_`, `-` and spaces do not matter.
    package static let names: [String] = ofOrders + ofOtherEvents
    package static let prefixes: [String] = [
        "customer", "user", "buyer", "payer", "recipient", "contact", "cardholder", "billing", "shipping", "delivery",
    ]
    /// Like `ofOrders`, but only an erasure removes these, because other systems need them to inform the customer.
    package static let erasedOnly: [String] = ["tracking_number", "tracking_url", "language"]

    /// No setting can add these, because orders and payments would become unreadable.
    private static let required: Set<String> = [
        "id", "orderid", "customerid", "userid", "productid", "items", "shortages", "sku", "quantity", "price",
        "amount", "total", "currency", "createdat", "createdeventid", "erased",
    ]
    private static let standard: Set<String> = Set(
        ([""] + prefixes).flatMap { prefix in names.map { key(prefix + $0) } }
    )
    private static let erasedOnlyKeys: Set<String> = Set(erasedOnly.map(key))
    private static let productLists: Set<String> = ["items", "lineitems", "shortages", "products", "product"]
    /// Beside one of these members, a `name` is that of a person.
    private static let ofPersons: Set<String> = [
        "customerid", "userid", "email", "emailaddress", "phone", "phonenumber", "mobile", "firstname", "lastname",
        "birthday", "birthdate", "dateofbirth",
    ]
    private static let ofProducts: Set<String> = [
        "productid", "variantid", "itemid", "quantity", "qty", "price", "unitprice", "amount", "unitamount", "total",
        "count", "ean", "gtin", "barcode",
    ]

    package enum Use: Sendable {
        case sending, showing, erasing
    }

    package let addedNames: [String]
    private let added: Set<String>

    /// The standard names and further ones, except those of an order's ids, lines and amounts.
    public init(adding names: [String] = []) {
        addedNames = names.filter { !Self.required.contains(Self.key($0)) }
        added = Set(addedNames.map(Self.key))
    }

    /// The value without its personal members, and with `[erased]` in place of other email addresses.
    public func removed(from value: JSONValue) -> JSONValue {
        replacing(
            in: value,
            for: .sending,
            member: { _ in nil },
            text: { Self.replacingEmails(in: $0, with: Erasure.placeholder) }
        )
    }

    /// Like ``removed(from:)``, but keeps the members whose path ends with one of these, such as `warehouse.city`.
    public func removed(from value: JSONValue, keeping paths: [String]) -> JSONValue {
        guard !paths.isEmpty else { return removed(from: value) }
        let suffixes: [String] = paths.map { ".\(Self.key($0))" }
        return Self.restoring(removed(from: value), from: value, path: "", suffixes) ?? value
    }

    private static func restoring(
        _ rest: JSONValue?,
        from original: JSONValue,
        path: String,
        _ suffixes: [String]
    ) -> JSONValue? {
        if suffixes.contains(where: path.hasSuffix) { return original }
        if let elements = original.array {
            let restored: [JSONValue] = elements.indices.compactMap {
                restoring(rest?.array?[$0], from: elements[$0], path: path, suffixes)
            }
            return restored.isEmpty ? rest : .array(restored)
        }
        guard let members = original.object?.members else { return rest }
        // The members that have remained are in their original order.
        var remaining: ArraySlice<(name: String, value: JSONValue)> = rest?.object?.members[...] ?? []
        var result: JSONObject = JSONObject()
        for (name, value) in members {
            let shown: String = replacingEmails(in: name, with: Erasure.placeholder)
            let kept: JSONValue? = remaining.first?.name == shown ? remaining.popFirst()?.value : nil
            guard let new = restoring(kept, from: value, path: "\(path).\(key(name))", suffixes) else { continue }
            result.members.append((shown, new))
        }
        return result.members.isEmpty ? rest : .object(result)
    }

    /// Whether a member with this name is personal, unless it is the name of a product.
    package func contains(_ name: String) -> Bool { contains(key: Self.key(name)) }

    private func contains(key: String) -> Bool { Self.standard.contains(key) || added.contains(key) }

    /// - Parameters:
    ///   - member: Returns the new value of a personal member, or nil to remove it.
    ///   - text: Receives all other strings and names, except SKUs.
    package func replacing(
        in value: JSONValue,
        for use: Use = .showing,
        parent: String = "",
        member: (JSONValue) -> JSONValue?,
        text: (String) -> String
    ) -> JSONValue {
        switch value {
        case .null, .bool, .number: return value
        case .string(let string): return parent == "sku" ? value : .string(text(string))
        case .array(let elements):
            return .array(
                elements.map { replacing(in: $0, for: use, parent: parent, member: member, text: text) }
            )
        case .object(let object):
            let keys: [String] = object.members.map { Self.key($0.name) }
            let isProduct: Bool = Self.isProduct(keys, parent: parent, for: use)
            var result: JSONObject = JSONObject()
            for (key, (name, value)) in zip(keys, object.members) {
                let isListed: Bool = contains(key: key) || (use == .erasing && Self.erasedOnlyKeys.contains(key))
                // An order's `shipping` is an amount, even if a setting adds this name for an address.
                let isAmount: Bool =
                    if case .number = value { ["shipping", "tax", "discount"].contains(key) } else { false }
                let new: JSONValue? =
                    isListed && !isAmount && !(isProduct && key == "name")
                    ? member(value)
                    : replacing(in: value, for: use, parent: key, member: member, text: text)
                if let new { result.members.append((text(name), new)) }
            }
            return .object(result)
        }
    }

    /// `items` can be a list of anything. In doubt, its names are not sent, but they are not erased either, because that
    /// cannot be undone.
    private static func isProduct(_ keys: [String], parent: String, for use: Use) -> Bool {
        guard !keys.contains(where: ofPersons.contains) else { return false }
        if keys.contains("sku") { return !prefixes.contains(parent) }
        guard productLists.contains(parent) else { return false }
        return parent != "items" || use != .sending || keys.contains(where: ofProducts.contains)
    }

    package static func replacingEmails(in text: String, with replacement: String) -> String {
        Contact.replacingEmails(in: text, with: replacement)
    }

    /// Regular expressions are slow, and an open page of the dashboard is rendered every second.
    package static let maxMaskedLength: Int = 10_000

    /// Hides email addresses and telephone numbers, for lists and pages.
    package static func withoutAddresses(_ text: String) -> String {
        let text: String = replacingEmails(in: text, with: "…@…")
        guard text.utf8.contains(UInt8(ascii: "+")) else { return text }
        let rest: String = text.dropFirst(maxMaskedLength).isEmpty ? "" : "…"
        return String(text.prefix(maxMaskedLength)).replacing(/\+[0-9][0-9 ().\-]{5,20}/, with: "+…") + rest
    }

    static func key(_ name: String) -> String {
        String(decoding: name.lowercased().utf8.filter { !"_- ".utf8.contains($0) }, as: UTF8.self)
    }
}
