import Curl
import FoundationEssentials
import ServiceKit

struct Customer: Equatable, Sendable {
    var name: String?
    var email: String?
    var phone: String?
    var channel: Message.Channel
    /// The language of the templates, such as `en`.
    var language: String
}

/// The customers of `customers.file`, a CSV file with the columns `user_id,name,email,phone,channel,language`.
struct CustomerDirectory: Sendable {
    /// The default of `customers.file`, and the only file that may be missing.
    static let defaultFile = "Config/customers.csv"
    private static let columns = ["user_id", "name", "email", "phone", "channel", "language"]

    private let customers: [Int64: Customer]

    init(_ customers: [Int64: Customer] = [:]) {
        self.customers = customers
    }

    subscript(userID: Int64) -> Customer? { customers[userID] }

    func contains(_ channel: Message.Channel) -> Bool {
        customers.values.contains { $0.channel == channel }
    }

    /// Reads a file; the error names all invalid lines, without personal data.
    init(file: String, languages: Set<String>) throws(SettingsError) {
        if file == Self.defaultFile, !FileManager.default.fileExists(atPath: file) {
            self.init()
            return
        }
        func row(_ id: Int64, _ fields: [String]) throws(InvalidValue) -> (Int64, Customer) {
            (id, try Self.customer(fields, languages))
        }
        let rows = try CSVReader.table(at: file, setting: "customers.file", columns: Self.columns, parse: row)
        self.init(Dictionary(uniqueKeysWithValues: rows))
    }

    private static func customer(_ fields: [String], _ languages: Set<String>) throws(InvalidValue) -> Customer {
        guard fields[1].utf8.count <= 200, !fields[1].unicodeScalars.contains(where: LogText.isUnsafe) else {
            throw InvalidValue("name must be one line of at most 200 bytes")
        }
        guard fields[2].isEmpty || MailAddress(fields[2]) != nil else {
            throw InvalidValue("email must be one address, or empty")
        }
        guard fields[3].isEmpty || PhoneNumber.isPlausible(fields[3]) else {
            throw InvalidValue("phone must be a number such as +49 30 1234, at most 32 characters, or empty")
        }
        guard let channel = Message.Channel(rawValue: fields[4]) else {
            throw InvalidValue("channel must be email or sms")
        }
        guard languages.contains(fields[5]) else {
            let known = languages.sorted().joined(separator: ", ")
            throw InvalidValue("language has no templates; available: \(known)")
        }
        func value(_ field: String) -> String? { field.isEmpty ? nil : field }
        return Customer(
            name: value(fields[1]),
            email: value(fields[2]),
            phone: value(fields[3]),
            channel: channel,
            language: fields[5]
        )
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
