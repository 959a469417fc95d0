import ServiceKit

struct AuditReport: Encodable {
    enum State: String, CaseIterable, Encodable {
        case done, refused, skipped, waiting, dead
        /// An effect or an event does not exist, or a status is wrong.
        case missing
        /// An effect was applied more than once, or without an order.
        case double
        /// An email was sent more than once; only with `--mails`.
        case repeated
    }

    /// The times of the orders that were checked.
    struct Period: Encodable {
        /// Nil if no data was deleted.
        var from: String?
        var to: String

        var text: String {
            "Checked from \(from ?? "the first order") to \(to)\(from == nil ? "" : "; retention has deleted earlier data")."
        }
    }

    struct Finding: Encodable {
        var kind: State
        var service: String
        /// Nil if the finding is about a sum, not about one order.
        var order: String?
        var detail: String
    }

    private static let maxListed = 100

    /// The number of events by service and state.
    private(set) var services: [String: [String: Int]] = [:]
    private(set) var findings: [Finding] = []
    /// The first orders that are in a queue or are dead letters.
    private(set) var unfinished: [String] = []
    var period: Period?
    var notJudged: [String] = []
    /// Steps that remain after an upgrade. They do not affect ``clean``.
    var hints: [String] = []
    private(set) var clean = true

    mutating func count(_ state: State, _ service: String, _ order: String? = nil, _ detail: String = "") {
        services[service, default: [:]][state.rawValue, default: 0] += 1
        guard let order, unfinished.count < Self.maxListed else { return }
        unfinished.append("\(order)  \(service): \(state.rawValue): \(detail)")
    }

    mutating func add(_ kind: State, _ service: String, _ order: String?, _ detail: String, isAllowed: Bool = false) {
        count(kind, service)
        findings.append(Finding(kind: kind, service: service, order: order, detail: detail))
        clean = clean && isAllowed
    }

    var text: String {
        let states = State.allCases.filter { $0 != .repeated }
        var table = Table(["SERVICE"] + states.map { $0.rawValue.uppercased() })
        for (service, counts) in services.sorted(by: { $0.key < $1.key }) {
            table.add([service] + states.map { "\(counts[$0.rawValue] ?? 0)" })
        }
        var list = findings.prefix(Self.maxListed)
            .map { finding in
                "\(finding.order ?? "-")  \(finding.service): \(finding.kind.rawValue): \(finding.detail)"
            }
        if findings.count > list.count { list.append("… \(findings.count) in total; see --json") }
        let total = { (kind: State) in findings.count { $0.kind == kind } }
        let result =
            "\(clean ? "" : "NOT ")CLEAN: \(total(.missing)) missing, \(total(.double)) double"
            + (total(.repeated) > 0 ? ", \(total(.repeated)) repeated" : "")
        let summary = [period?.text, result].compactMap(\.self)
        let lines = [notJudged.map { "Inconclusive: \($0)" }, hints.map { "Hint: \($0)" }, unfinished, list, summary]
        return ([table.text] + lines.filter { !$0.isEmpty }.map { $0.map(LogText.escaped).joined(separator: "\n") })
            .joined(separator: "\n\n")
    }
}
