import ServiceKit

package struct AuditReport: Encodable {
    /// A column of the report's table. The raw values are keys in its JSON.
    package enum Category: String, CaseIterable, Encodable, Sendable {
        case done, refused, skipped, waiting, dead
        /// An effect or an event does not exist, or a status is wrong.
        case missing
        /// An effect was applied more than once, or without an order.
        case double
        /// An email was sent more than once; only with `--mails`.
        case repeated
        /// An operator has discarded its dead letter.
        case discarded
    }

    /// The times of the orders that were checked.
    package struct Period: Encodable {
        /// Nil if the audit begins with the first order.
        package var from: String?
        package var to: String
        /// The value of `--since`. If `from` is later, retention has deleted data.
        package var since: String?
    }

    package struct Finding: Encodable {
        package var kind: Category
        package var service: String
        /// Nil if the finding is about a sum, not about one order.
        package var order: String?
        package var detail: String
    }

    private enum CodingKeys: CodingKey {
        case services, findings, unfinished, period, notJudged, leftOut, notChecked, hints, clean
    }

    package static let maxListed = 100

    /// The number of events by service and category.
    package private(set) var services: [String: [String: Int]] = [:]
    package private(set) var findings: [Finding] = []
    /// The first orders that are in a queue or are dead letters.
    package private(set) var unfinished: [String] = []
    /// The first lines about dead letters, also those for which a backlog has left no room in `unfinished`. Not in the JSON.
    package private(set) var deadLetters: [String] = []
    package var period: Period?
    package var notJudged: [String] = []
    /// The known services that were not checked, each with the reason.
    package var leftOut: [String] = []
    /// What the result does not cover.
    package var notChecked: [String] = []
    /// Repairs, and steps that remain after an upgrade. They do not affect ``clean``.
    package var hints: [String] = []
    package private(set) var clean = true
    /// The commands in its texts are adapted to this installation.
    var installation: Installation = .other

    mutating func count(_ category: Category, _ service: String, _ order: String? = nil, _ detail: String = "") {
        services[service, default: [:]][category.rawValue, default: 0] += 1
        guard let order else { return }
        let line = "\(order)  \(service): \(category.rawValue): \(detail)"
        if unfinished.count < Self.maxListed { unfinished.append(line) }
        if category == .dead, deadLetters.count < Self.maxListed { deadLetters.append(line) }
    }

    mutating func add(_ kind: Category, _ service: String, _ order: String?, _ detail: String, isAllowed: Bool = false)
    {
        count(kind, service)
        findings.append(Finding(kind: kind, service: service, order: order, detail: detail))
        clean = clean && isAllowed
    }
}
