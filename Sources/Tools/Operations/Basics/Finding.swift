import BrokerNode
import OrderEvents

/// The result of one check.
package struct Finding: Codable, Equatable, Sendable {
    package enum State: String, Codable, Sendable {
        case ok
        /// Everything works, but an operator should look at it.
        case warning
        /// Something does not work, or will fail.
        case problem
        /// A fact could not be read.
        case unknown

        package var symbol: String {
            switch self {
            case .ok: "✓"
            case .warning: "!"
            case .problem: "✗"
            case .unknown: "?"
            }
        }
    }

    /// What a finding is about, for the readers that treat some findings differently.
    package enum Topic: Equatable, Sendable {
        /// Orders or posted events are not accepted.
        case orders
        case deadLetters
        case jobs(of: String)
        /// The check for missing events has left something out.
        case coverage
        /// The announcement of a worker has not arrived yet.
        case announcement
    }

    private enum CodingKeys: CodingKey {
        case check, state, detail, remedy
    }

    /// What was examined, for example `alarms` or `queue inventory`.
    package var check: String
    package var state: State
    package var detail: String
    /// A command that can be pasted into a shell, with a comment if it is not the only possibility.
    package var remedy: String?
    /// The name and address of the one process that was examined, if any.
    package var instance: String?
    package var topic: Topic?

    package init(check: String, state: State, detail: String, remedy: String? = nil) {
        self.check = check
        self.state = state
        self.detail = detail
        self.remedy = remedy
    }

    static func ok(_ check: String, _ detail: String) -> Finding {
        Finding(check: check, state: .ok, detail: detail)
    }

    static func warning(_ check: String, _ detail: String, _ remedy: String) -> Finding {
        Finding(check: check, state: .warning, detail: detail, remedy: remedy)
    }

    static func problem(_ check: String, _ detail: String, _ remedy: String) -> Finding {
        Finding(check: check, state: .problem, detail: detail, remedy: remedy)
    }

    static func unknown(_ check: String, _ detail: String, _ remedy: String?) -> Finding {
        Finding(check: check, state: .unknown, detail: detail, remedy: remedy)
    }

    /// Its words without the name of the process and the age of its error; nil if it is not about one process.
    fileprivate var cause: String? {
        instance.map { "\(state) \(check) \(detail.replacing($0, with: "").replacing(/[0-9]+ s ago/, with: ""))" }
    }

    func about(_ topic: Topic?) -> Finding {
        var finding = self
        finding.topic = topic
        return finding
    }

    /// Names the checks for which the login lacks a tag.
    static func skipped(_ checks: String, user: String) -> Finding {
        .unknown(
            "skipped",
            "\(user) lacks the tag administrator, so these were not checked: \(checks)",
            "export RABBITMQ_URL=$(orderctl broker url)  # or use another login with that tag"
        )
    }

    /// Compares a server's clock, as the `Date` of its HTTP response shows it, with the local clock.
    static func clock(of name: String, date: String?, now: Timestamp) -> [Finding] {
        // Sun, 06 Nov 1994 08:49:37 GMT
        let parts = (date ?? "").split(separator: " ")
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        guard parts.count == 6, let month = months.firstIndex(of: String(parts[2])),
            let time = Timestamp("\(parts[3])-\(month < 9 ? "0" : "")\(month + 1)-\(parts[1])T\(parts[4])Z")
        else { return [] }
        let seconds = (time.milliseconds - now.milliseconds) / 1_000
        // HTTP dates have whole seconds. With a larger difference, logs, journeys and statistics are misleading.
        guard abs(seconds) > 3 else { return [.ok("clock of \(name)", "agrees with the local clock")] }
        let detail = "\(abs(seconds)) s \(seconds > 0 ? "ahead of" : "behind") the local clock"
        return [.warning("clock of \(name)", detail, "sudo timedatectl set-ntp true  # on both hosts")]
    }
}

extension [Finding] {
    mutating func problem(_ check: String, _ detail: String, _ remedy: String) {
        append(.problem(check, detail, remedy))
    }

    /// Replaces the equal findings of a service's workers with the first one, which then states their number.
    package var merged: [Finding] {
        var groups: [[Finding]] = []
        for finding in self {
            if let index = groups.firstIndex(where: { finding.cause != nil && $0[0].cause == finding.cause }) {
                groups[index].append(finding)
            } else {
                groups.append([finding])
            }
        }
        return groups.map { group in
            var finding = group[0]
            guard group.count > 1, let instance = finding.instance else { return finding }
            let workers = "\(group.count) workers"
            let detail = finding.detail
            finding.detail =
                detail.contains(instance) ? detail.replacing(instance, with: workers) : "\(detail) (\(workers))"
            return finding
        }
    }
}
