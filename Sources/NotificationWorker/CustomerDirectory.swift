import DataFiles
import FoundationEssentials
import OrderEvents
import SMTP
import ServiceKit

struct Customer: Equatable, Sendable {
    var name: String?
    var email: String?
    var phone: String?
    var channel: Message.Channel?
    /// A language that has templates, such as `en`.
    var language: String?
}

/// The customers of the CSV file `customers.file`.
struct CustomerDirectory: Sendable {
    /// The default of `customers.file`, and the only file that may be missing.
    static let defaultFile = "Config/customers.csv"
    static let layout: TableLayout = TableLayout(
        key: ["customer_id"],
        numericKey: "user_id",
        columns: [
            ["name", "Customer Name", "Full Name", "ContactName"], ["email", "Email Address"],
            ["phone", "Phone Number", "Telephone"], ["channel"], ["language", "Locale"],
        ],
        extras: [
            .init("First Name", "Given Name", replacing: "name"),
            .init("Last Name", "Surname", "Family Name", replacing: "name"),
        ]
    )

    private let customers: Table<Customer>

    init(_ customers: [String: Customer] = [:]) {
        self.customers = Table(customers)
    }

    subscript(customerID: String) -> Customer? { customers[customerID] }

    /// Problems that do not prevent the start, without personal data.
    var warnings: [String] { customers.warnings }

    /// Reads a file; the error names the invalid lines, without personal data.
    init(file: String, columns: ColumnNames = ColumnNames(), languages: Set<String>) throws(SettingsError) {
        if file == Self.defaultFile, !FileManager.default.fileExists(atPath: file) {
            customers = Table([:])
            return
        }
        let languages = languages.sorted()
        let noTemplates =
            "language has no templates, so the default applies; available: \(languages.joined(separator: ", "))"
        func parse(_ row: inout Table<Customer>.Row) throws(InvalidValue) -> Customer {
            var customer = try Self.customer(&row)
            if let tag = customer.language, !languages.contains(tag) {
                customer.language = Self.language(for: tag, among: languages)
                if customer.language == nil { row.warn(noTemplates) }
            }
            return customer
        }
        // Exports of payment providers include guests.
        func hasID(_ row: inout Table<Customer>.Row) -> Bool {
            if row.key.isEmpty { row.warn("the row has no id, and is skipped") }
            return !row.key.isEmpty
        }
        customers = try Table(
            path: file,
            setting: "customers.file",
            layout: Self.layout.with(columns),
            parse: parse,
            include: hasID
        )
    }

    private static func customer(_ row: inout Table<Customer>.Row) throws(InvalidValue) -> Customer {
        let names = [row[5], row[6]].compactMap(\.self)
        let fullName = row[0] ?? (names.isEmpty ? nil : names.joined(separator: " "))
        var customer = Customer(name: fullName?.withoutLineBreaks, email: row[1], phone: row[2], language: row[4])
        if let name = customer.name, name.unicodeScalars.count > 200 || name.singleLine() != name {
            throw InvalidValue("name must be one line of at most 200 characters")
        }
        let channel: String? = row[3]?.lowercased()
        customer.channel = channel == "e-mail" ? .email : channel.flatMap(Message.Channel.init)
        try checkAddresses(of: &customer, in: &row)
        if channel != nil, customer.channel == nil { throw InvalidValue("channel must be email or sms") }
        if customer.channel == .sms, customer.phone == nil { row.warn("channel is sms, but phone is empty") }
        return customer
    }

    /// Drops an address that no transport accepts, if the customer can be reached at the other one.
    private static func checkAddresses(
        of customer: inout Customer,
        in row: inout Table<Customer>.Row
    ) throws(InvalidValue) {
        // Existing files can have addresses that a transport accepts but an order does not, such as `ops@localhost`.
        let hasUsableEmail: Bool = customer.email.map { Contact.isEmail($0) || MailAddress($0) != nil } ?? false
        let hasUsablePhone: Bool = customer.phone.map { Contact.isPhone($0) || PhoneNumber.isPlausible($0) } ?? false
        // If the column is also the customer's id, a value such as `guest` must not make the file invalid.
        if customer.email != nil, !hasUsableEmail {
            guard customer.email == row.key || hasUsablePhone && customer.channel != .email else {
                throw InvalidValue("email \(Contact.emailRule), or empty")
            }
            customer.email = nil
            row.warn("email is not a valid address, and is ignored")
        }
        if customer.phone != nil, !hasUsablePhone {
            guard customer.phone == row.key || hasUsableEmail && customer.channel != .sms else {
                throw InvalidValue("phone \(Contact.phoneRule), or empty")
            }
            customer.phone = nil
            row.warn("phone is not a valid number, and is ignored")
        }
        if let email = customer.email, !Contact.isEmail(email) {
            row.warn("email is not a valid address, so messages may not arrive")
        }
        if let phone = customer.phone, !Contact.isPhone(phone) {
            row.warn("phone is not a valid number, so messages may not arrive")
        }
    }

    /// `en-GB`, or else `en`, for `EN_gb`.
    private static func language(for tag: String, among languages: [String]) -> String? {
        func parts(_ tag: String) -> [Substring] { tag.prefix(35).lowercased().split { $0 == "-" || $0 == "_" } }
        let wanted = parts(tag)
        return languages.filter { wanted.starts(with: parts($0)) }.max { $0.count < $1.count }
    }
}

enum PhoneNumber {
    /// Accepts digits, spaces and `+-./()`, with at least two digits and at most 32 characters.
    static func isPlausible(_ text: String) -> Bool {
        let allowed = Set("0123456789 +-./()".utf8)
        return text.utf8.count <= 32 && text.utf8.allSatisfy(allowed.contains)
            && text.utf8.count { (48...57).contains($0) } >= 2
    }
}
