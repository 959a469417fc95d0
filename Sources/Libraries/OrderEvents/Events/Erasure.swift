/// Selects the data of one person, and removes the personal parts from events and texts.
///
/// The person's *own* events lose all ``PersonalData`` and get `"erased": true`. Other data may *mention* the email
/// address, for example the metadata of a gift. It loses only the address, and the personal members beside it.
package struct Erasure: Sendable {
    package static let placeholder: String = "[erased]"
    /// The results of these services never name a person. Audits and restores read some of them.
    package static let servicesWithImpersonalResults: Set<String> = Set(
        StandardService.names + ["fulfillment", OrderEvents.orderService]
    )
    /// These are removed at the top level, because they are optional in an order's events. Others keep a placeholder.
    private static let optionalMembers: Set<String> = Set(PersonalData.ofOrders + PersonalData.erasedOnly)
    package static let orderMembers: [String] = ["order_id", "orderId", "orderID"]
    /// The recipient of a gift does not own its events.
    private static let owners: Set<String> = Set(PersonalData.prefixes)
        .subtracting(["recipient", "shipping", "delivery"])
    private static let emailKeys: Set<String> = Set(([""] + owners).flatMap { ["\($0)email", "\($0)emailaddress"] })

    package let customerID: String?
    /// In lower case.
    package let email: String?
    /// Further addresses of the person, in lower case. They are removed from texts, but select no orders or events.
    package let otherAddresses: Set<String>
    package let personalData: PersonalData

    package init(
        customerID: String?,
        email: String?,
        otherAddresses: [String] = [],
        personalData: PersonalData = PersonalData()
    ) {
        self.otherAddresses = Set(otherAddresses.map { $0.lowercased() })
        self.personalData = personalData
        self.customerID = customerID
        self.email = email?.lowercased()
    }

    /// Whether the body of an event has the customer's id or address, also in a member such as `customer`.
    package func owns(_ body: JSONValue) -> Bool {
        guard let object = body.object else { return false }
        return hasEmail(object)
            || object.members.contains { name, value in
                let key: String = PersonalData.key(name)
                guard let nested = value.object else { return ["customerid", "userid"].contains(key) && isID(value) }
                return Self.owners.contains(key) && hasEmail(nested)
                    || ["customer", "user"].contains(key) && nested["id"].map(isID) == true
            }
    }

    /// The order that the body of an event names.
    package static func orderID(in body: JSONValue) -> String? {
        orderMembers.lazy.compactMap { body.object?[$0]?.string }.first
    }

    private func isID(_ value: JSONValue) -> Bool {
        guard let id = value.string ?? value.integer.map(String.init) else { return false }
        return isEmail(id) || ExactText(id) == customerID.map(ExactText.init)
    }

    /// - Parameter isOwn: Whether the event is known to belong to an order of the person.
    package func applied(to body: JSONValue, isOwn: Bool = false) -> JSONValue {
        guard isOwn || owns(body) else { return withoutMentions(body) }
        guard var object = body.object else { return erased(body) }
        let isProduct: Bool = object["sku"] != nil && erased(body).object?["name"] == object["name"]
        object.members.removeAll {
            $0.name == "name" ? !isProduct : Self.optionalMembers.contains($0.name) || $0.name == "erased"
        }
        object.members.append(("erased", .bool(true)))
        return erased(.object(object))
    }

    private func erased(_ value: JSONValue, parent: String = "") -> JSONValue {
        personalData.replacing(in: value, for: .erasing, parent: parent, member: Self.placeholder(for:)) {
            redacted($0, isOwn: true)
        }
    }

    /// A value of the same form, so that the event can still be decoded.
    package static func placeholder(for value: JSONValue) -> JSONValue {
        switch value {
        case .null, .bool: value
        case .number: .number("0")
        case .string: .string(placeholder)
        case .array: .array([])
        case .object(let object):
            .object(
                JSONObject(members: object.members.filter { !$0.name.contains("@") }.map { ($0, placeholder(for: $1)) })
            )
        }
    }

    package func applied(to order: Order, isOwn: Bool = false) throws -> Order {
        try Order(applied(to: JSONValue(JSONWriter.object(order.write)), isOwn: isOwn).object ?? JSONObject())
    }

    /// Replaces the person's address. In the person's own data, it replaces every address, because an address can also
    /// come from the customer directory.
    package func redacted(_ text: String, isOwn: Bool = false) -> String {
        Contact.replacingWords(in: text, with: Self.placeholder) { word, hasDomain in
            (isOwn && hasDomain) || endsWithAddress(word)
        }
    }

    /// The error of a failed attempt. Only inventory and analytics are known not to quote a customer's data.
    package func redacted(error: String, of service: String, isOwn: Bool) -> String {
        let mayQuote = ![.inventory, .analytics].contains(StandardService(rawValue: service))
        return isOwn && mayQuote ? Self.placeholder : redacted(error, isOwn: isOwn)
    }

    private func withoutMentions(_ value: JSONValue, parent: String = "") -> JSONValue {
        switch value {
        case .null, .bool, .number: return value
        case .string(let text):
            // Another person's address may end with this one, as in `sales/ada@example.com`.
            let isOtherAddress: Bool =
                ["email", "customer_id"].contains(parent) && Contact.isEmail(text) && !isEmail(text)
            // Inventory must still find the product.
            return parent == "sku" || isOtherAddress ? value : .string(redacted(text))
        case .array(let elements): return .array(elements.map { withoutMentions($0, parent: parent) })
        // Beside a `payer_email`, the metadata of another person's order can have that person's address.
        case .object(let object) where hasEmail(object, under: ["email", "emailaddress", "customeremail"]):
            return erased(value, parent: PersonalData.key(parent))
        case .object(let object):
            return .object(JSONObject(members: object.members.map { (redacted($0), withoutMentions($1, parent: $0)) }))
        }
    }

    private func hasEmail(_ object: JSONObject, under keys: Set<String> = emailKeys) -> Bool {
        object.members.contains {
            isEmail($1.string) && keys.contains(PersonalData.key($0))
        }
    }

    private func isEmail(_ text: String?) -> Bool { email != nil && text?.lowercased() == email }

    /// `to=ada@example.com` ends with `ada@example.com`, but `nada@example.com` and `d'ada@example.com` are other
    /// addresses.
    private func endsWithAddress(_ word: String) -> Bool {
        let word: String = word.lowercased()
        // No address is longer.
        return word.indices.suffix(254)
            .contains { start in
                guard Self.canPrecedeAddress(word[..<start]), case let end = String(word[start...]) else {
                    return false
                }
                return end == email || otherAddresses.contains(end)
            }
    }

    private static func canPrecedeAddress(_ text: Substring) -> Bool {
        let text: Substring = text.last == "'" || text.last == "&" ? text.dropLast() : text
        guard let previous = text.last else { return true }
        return !previous.isCased && !previous.isNumber && !"._+-".contains(previous)
    }
}
