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
        let others: [String] = identifiers("other_addresses", limit: 1_000)
        if !others.allSatisfy(Contact.isEmail) { reject("other_addresses", "must have only email addresses") }
        rejectUnknownMembers()
        try finish()
        return Erasure(
            customerID: customerID,
            email: email,
            otherAddresses: others,
            personalData: PersonalData(adding: names)
        )
    }
}

// `LIKE` only selects candidates, so these patterns may match too much.
extension Erasure {
    /// Matches the address in `LOWER(column)`. SQLite changes the case of ASCII letters only.
    package var emailPattern: String? { email.map { "%\(Self.pattern($0, keepsNonASCII: false))%" } }

    /// Conditions, of which one holds if a column has one of the other addresses.
    ///
    /// A pattern per address would read each text once per address. So the characters around each `@` are looked up instead.
    package func conditionsForOtherAddresses(in column: SQLStatement, _ tx: Transaction) -> [SQLStatement] {
        let ascii: Set<String> = otherAddresses.filter { $0.allSatisfy(\.isASCII) }
        let patterns: [SQLStatement] = otherAddresses.subtracting(ascii)
            .map { "LOWER(\(sql: column)) LIKE \("%\(Self.pattern($0, keepsNonASCII: false))%")" }
        let parts: [[Substring]] = ascii.map { $0.split(separator: "@") }
        guard let before = parts.map({ $0[0].count }).min(), let after = parts.map({ $0[1].count }).min() else {
            return patterns
        }
        let excerpts: [String] = parts.map { "\($0[0].suffix(before))@\($0[1].prefix(after))" }
        let find: String = tx.isPostgreSQL ? "strpos" : "instr"
        let distance: SQLStatement = "\(unescaped: find)(substr(\(sql: column), mark + 1), '@')"
        let excerpt: SQLStatement = "substr(\(sql: column), \(unescaped: "mark - \(before), \(before + 1 + after)"))"
        let hasExcerpt: SQLStatement = """
            (\(sql: column) LIKE '%@%' AND EXISTS (
                WITH RECURSIVE marks (mark) AS (
                    SELECT \(unescaped: find)(\(sql: column), '@')
                    UNION ALL SELECT mark + \(sql: distance) FROM marks WHERE \(sql: distance) > 0
                )
                SELECT 1 FROM marks WHERE LOWER(\(sql: excerpt)) \(in: excerpts)
            ))
            """
        return patterns + [hasExcerpt]
    }

    /// Matches `customer_id`, `customerId` and `customer.id`, and the same for `user`, in a column `body` with JSON without spaces.
    package var customerCondition: SQLStatement? {
        guard let id = customerID.map({ Self.pattern($0, keepsNonASCII: true) }) else { return nil }
        // `_` matches any character.
        let members: [SQLStatement] = [#"%r_id":"#, #"%rid":"#, #"%r":{%"id":"#]
            .flatMap { ["\($0)\"\(id)\"%", "\($0)\(id),%", "\($0)\(id)}%"] }
            .map { (pattern: String) in "LOWER(body) LIKE LOWER(\(pattern))" }
        // The first condition saves reading most bodies nine times.
        return "(body LIKE \("%\(id)%") AND (\(sql: members.joined(separator: " OR "))))"
    }

    /// Has wildcards in place of the characters that JSON escapes.
    private static func pattern(_ text: String, keepsNonASCII: Bool) -> String {
        text.unicodeScalars.map { $0 == "\"" || $0 == "\\" || !($0.isASCII || keepsNonASCII) ? "%" : String($0) }
            .joined()
    }
}
