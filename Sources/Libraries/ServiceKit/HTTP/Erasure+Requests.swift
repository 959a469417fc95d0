package import OrderEvents

extension FieldReader {
    /// Reads the person, who is named by the last members of a request of `orderctl erase`.
    package mutating func finishWithErasure() throws(HTTPProblem) -> Erasure {
        let customerID = identifier("customer_id", limit: 255)
        let email = text("email", Contact.emailRule, Contact.isEmail)
        if customerID == nil, email == nil, errors.isEmpty {
            reject("customer_id", "is missing; provide customer_id or email")
        }
        let names: [String] = identifiers("names", limit: 1_000)
        rejectUnknownMembers()
        try finish()
        return Erasure(customerID: customerID, email: email, personalData: PersonalData(adding: names))
    }
}

// `LIKE` only selects candidates, so these patterns may match too much.
extension Erasure {
    /// Matches the address in `LOWER(column)`. SQLite changes the case of ASCII letters only.
    package var emailPattern: String? { email.map { "%\(Self.pattern($0, keepsNonASCII: false))%" } }

    /// These match `customer_id`, `customerId` and `customer.id`, and the same for `user`, in JSON without spaces.
    package var customerPatterns: [String] {
        guard let id = customerID.map({ Self.pattern($0, keepsNonASCII: true) }) else { return [] }
        // PostgreSQL distinguishes letter case, and `_` matches any character.
        return [#"%r_id":"#, #"%rI_":"#, #"%r":{%"id":"#]
            .flatMap { ["\($0)\"\(id)\"%", "\($0)\(id),%", "\($0)\(id)}%"] }
    }

    /// Has wildcards in place of the characters that JSON escapes.
    private static func pattern(_ text: String, keepsNonASCII: Bool) -> String {
        text.unicodeScalars.map { $0 == "\"" || $0 == "\\" || !($0.isASCII || keepsNonASCII) ? "%" : String($0) }
            .joined()
    }
}
