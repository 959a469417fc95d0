/// Selects the data of one person, and removes the personal parts from events and texts.
///
/// The person's *own* events lose all personal members and get `"erased": true`. Other data may *mention* the email
/// address, for example the metadata of a gift. It loses only the address, and the name and number beside it.
package struct Erasure: Sendable {
    package static let placeholder: String = "[erased]"
    /// At the top level of an event. The `name` of a line is that of a product.
    private static let personalMembers: Set<String> = [
        "name", "email", "phone", "language", "metadata", "reason", "tracking_number", "tracking_url",
    ]

    package let customerID: String?
    /// In lower case.
    package let email: String?

    package init(customerID: String?, email: String?) {
        self.customerID = customerID
        self.email = email?.lowercased()
    }

    /// Whether the body of an event has the customer's id or address.
    package func owns(_ body: JSONValue) -> Bool {
        guard let object = body.object else { return false }
        let ids = [object["customer_id"], object["user_id"]].compactMap { $0?.string ?? $0?.integer.map(String.init) }
        return isEmail(object["email"]?.string)
            || ids.contains { isEmail($0) || ExactText($0) == customerID.map(ExactText.init) }
    }

    /// - Parameter isOwn: Whether the event is known to belong to an order of the person.
    package func applied(to body: JSONValue, isOwn: Bool = false) -> JSONValue {
        guard var object = body.object, isOwn || owns(body) else { return redacted(body, isOwn: isOwn) }
        object.members.removeAll { Self.personalMembers.contains($0.name) || $0.name == "erased" }
        object.members.append(("erased", .bool(true)))
        return redacted(.object(object), isOwn: true)
    }

    package func applied(to order: Order, isOwn: Bool = false) throws -> Order {
        try Order(applied(to: JSONValue(JSONWriter.object(order.write)), isOwn: isOwn).object ?? JSONObject())
    }

    /// Replaces the person's address. In the person's own data, it replaces every address, because an address can also
    /// come from the customer directory.
    package func redacted(_ text: String, isOwn: Bool = false) -> String {
        Contact.replacingEmails(in: text, with: Self.placeholder) { isOwn || endsWithEmail($0) }
    }

    /// The error of a failed attempt. Only inventory and analytics are known not to quote a customer's data.
    package func redacted(error: String, of service: String, isOwn: Bool) -> String {
        let mayQuote = ![.inventory, .analytics].contains(StandardService(rawValue: service))
        return isOwn && mayQuote ? Self.placeholder : redacted(error, isOwn: isOwn)
    }

    private func redacted(_ value: JSONValue, isOwn: Bool) -> JSONValue {
        switch value {
        case .null, .bool, .number: return value
        case .string(let text): return .string(redacted(text, isOwn: isOwn))
        case .array(let elements): return .array(elements.map { redacted($0, isOwn: isOwn) })
        case .object(var object):
            if isEmail(object["email"]?.string) {
                object.members.removeAll { ["name", "email", "phone"].contains($0.name) }
            }
            object.members = object.members.map { name, value in
                // Another person's address may end with this one, as in `sales/ada@example.com`.
                let isOtherAddress =
                    !isOwn && ["email", "customer_id"].contains(name)
                    && value.string.map { Contact.isEmail($0) && !isEmail($0) } == true
                // Inventory must still find the product.
                return (
                    redacted(name, isOwn: isOwn),
                    name == "sku" || isOtherAddress ? value : redacted(value, isOwn: isOwn)
                )
            }
            return .object(object)
        }
    }

    private func isEmail(_ text: String?) -> Bool { email != nil && text?.lowercased() == email }

    /// `to=ada@example.com` ends with `ada@example.com`, but `nada@example.com` and `d'ada@example.com` are other
    /// addresses.
    private func endsWithEmail(_ word: String) -> Bool {
        guard let email, case let word = word.lowercased(), word.hasSuffix(email) else { return false }
        var prefix = word.dropLast(email.count)
        if prefix.last == "'" || prefix.last == "&" { prefix.removeLast() }
        guard let previous = prefix.last else { return true }
        return !previous.isCased && !previous.isNumber && !"._+-".contains(previous)
    }
}
