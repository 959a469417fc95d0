import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit

// The values that the templates in Config/dashboard insert. The names of the properties are those in the templates.

/// All problems, most important first, or one sentence that says that everything is working.
struct Problems {
    struct Problem {
        /// `error` or `warning`, also as a symbol for those who cannot see the color.
        let level: String
        let symbol: String
        let text: String
        let link: String?

        init(_ text: String, isError: Bool = true, link: String? = nil) {
            level = isError ? "error" : "warning"
            symbol = isError ? "✗" : "!"
            self.text = text
            self.link = link
        }
    }

    var problems: [Problem] = []
    let isHealthy: Bool
    let root: String

    init(_ state: SystemMonitor.State, root: String) {
        self.root = root
        if let problem = state.problem { problems.append(Problem(problem)) }
        if let problem = state.orderServiceProblem {
            problems.append(Problem("The order service is unavailable, so no orders are accepted: \(problem)"))
        }
        if let problem = state.brokerProblem {
            problems.append(
                Problem(
                    "No connection to RabbitMQ (\(problem)). Orders are still accepted. Events in the outbox: \(state.outbox)"
                )
            )
        } else if state.outbox > 1_000 {
            problems.append(Problem("\(state.outbox) events in the outbox are waiting for RabbitMQ", isError: false))
        }
        for service in state.services {
            if service.dead > 0 {
                problems.append(
                    Problem(
                        "\(service.name): \(counted(service.dead, "dead letter"))",
                        link: "failures"
                    )
                )
            }
            if service.isQueueMissing {
                problems.append(
                    Problem("\(service.name): its queue does not exist; `orderctl topology apply` creates it")
                )
            } else if service.workers == 0, state.brokerProblem == nil, state.location != nil {
                let waiting = service.waiting
                let consequence =
                    waiting > 0 ? "; \(counted(waiting, "event")) waiting" : ""
                problems.append(Problem("\(service.name): no worker is running\(consequence)", isError: waiting > 0))
            }
            for outage in service.outages {
                problems.append(
                    Problem(
                        "\(service.name): \(outage) is unavailable; events are waiting and will be retried",
                        isError: false
                    )
                )
            }
            if let oldest = service.oldest, oldest > .seconds(60) {
                problems.append(
                    Problem(
                        "\(service.name): the oldest event has been waiting for \(oldest.shortText)",
                        isError: false
                    )
                )
            }
        }
        isHealthy = problems.isEmpty
    }
}

/// The path of an order through the system.
struct Flow {
    struct Service {
        let name: String
        let waiting: Int
        let workers: String
        let retrying: Int
        let dead: Int
        let isRetrying: Bool
        let hasDead: Bool
        let rate: String
    }

    let root: String
    let rate: String
    let responseTime: String?
    let outbox: Int
    let services: [Service]
    /// Whether the page has buttons that place example orders.
    let hasExamples: Bool

    init(_ state: SystemMonitor.State, root: String, hasExamples: Bool) {
        self.root = root
        rate = state.orderRate.shortText
        responseTime = state.responseTime.map { "99% within \(Duration.seconds($0).shortText)" }
        outbox = state.outbox
        services = state.services.filter { $0.name != Topology.orderServiceName }
            .map { service in
                Service(
                    name: service.name,
                    waiting: service.waiting,
                    workers: counted(service.workers, "worker"),
                    retrying: service.retrying,
                    dead: service.dead,
                    isRetrying: service.retrying > 0,
                    hasDead: service.dead > 0,
                    rate: service.rate.shortText
                )
            }
        self.hasExamples = hasExamples && state.location?.isUp == true
    }
}

struct GroupSummary {
    let id: String
    let count: Int
    let cause: String
    let type: String
    let reason: String
    let from: String
    let to: String
    /// The most frequent values of the placeholders.
    let values: String
    let hasValues: Bool

    init(_ group: FailureGroup, _ service: String) {
        id = group.id
        count = group.letters.count
        cause = group.title
        type = group.type
        reason = Self.explanation(of: group.reason)
        from = (group.letters.first?.lastFailedAt ?? "").readableTime
        to = (group.letters.last?.lastFailedAt ?? "").readableTime
        let frequent = group.values.prefix(3).map { $0.count == 1 ? $0.text : "\($0.text) × \($0.count)" }
        let rest = group.values.count > 3 ? ["…"] : []
        // The exact error contains the values already.
        values = cause == group.cause ? (frequent + rest).joined(separator: ", ") : ""
        hasValues = !values.isEmpty
    }

    private static func explanation(of reason: String) -> String {
        switch reason {
        case "permanent": "cannot succeed"
        case "exhausted": "failed on every attempt"
        case "undecodable": "could not be decoded"
        case "delivery-limit": "crashed its worker"
        default: reason
        }
    }
}

struct FailureList {
    struct Service {
        let name: String
        let count: String
        let groups: [GroupSummary]
    }

    let services: [Service]
    let isEmpty: Bool
    let root: String
}

/// One group with its first messages, and the forms that repair it.
struct GroupDetails {
    struct Letter {
        let key: String
        let path: String
        let at: String
        let error: String
        let attempts: Int
        let order: String?
    }

    private static let shown = 100

    let root: String
    let service: String
    let summary: GroupSummary
    /// The newest failure that the page shows.
    let seen: String
    let letters: [Letter]
    let hidden: String?
    /// The product to add, if the error is an unknown product.
    let product: String?
    let back: String
    let mayChange: Bool

    init(_ group: FailureGroup, _ service: String, root: String, mayChange: Bool) {
        self.mayChange = mayChange
        self.root = root
        self.service = service
        summary = GroupSummary(group, service)
        seen = group.letters.last?.lastFailedAt ?? ""
        letters = group.letters.prefix(Self.shown)
            .map { letter in
                Letter(
                    key: letter.key,
                    path: letter.key.percentEncoded,
                    at: (letter.lastFailedAt ?? "").readableTime,
                    error: letter.error ?? "",
                    attempts: letter.attempts,
                    order: letter.orderID
                )
            }
        hidden = group.letters.count > Self.shown ? "\(group.letters.count - Self.shown) more" : nil
        product = group.cause == FailureGroup.unknownProduct ? group.values.first?.text : nil
        back = "failures/\(service)/\(group.id)"
    }
}

/// One dead letter.
struct MessageView {
    struct Header {
        let name: String
        let value: String
    }

    let root: String
    let service: String
    let group: String
    let key: String
    let error: String
    let type: String
    let attempts: Int
    let firstFailedAt: String
    let lastFailedAt: String
    let order: String?
    /// Without personal data.
    let maskedBody: String
    let body: String
    /// Binary bodies cannot be edited.
    let isText: Bool
    let headers: [Header]
    let position: String
    let next: String?
    let previous: String?
    let mayChange: Bool

    init(_ group: FailureGroup, _ index: Int, _ service: String, root: String, mayChange: Bool) {
        self.mayChange = mayChange
        let letter = group.letters[index]
        let details = MessageDetails(letter.message)
        self.root = root
        self.service = service
        self.group = group.id
        key = letter.key
        error = letter.error ?? "no error was recorded"
        type = letter.type ?? "unknown type"
        attempts = letter.attempts
        firstFailedAt = (letter.firstFailedAt ?? "").readableTime
        lastFailedAt = (letter.lastFailedAt ?? "").readableTime
        order = letter.orderID
        // A customer's name can contain characters for which `MessageDetails` uses Base64.
        let json = details.bodyEncoding == .utf8 ? nil : try? JSONValue(letter.message.body)
        body = json.map { LogText.escapedJSON($0.bytes) } ?? details.body
        isText = details.bodyEncoding == .utf8 || json != nil
        maskedBody = String(validating: letter.message.body, as: UTF8.self).map(PersonalData.masked) ?? details.body
        headers = details.headers.sorted { $0.key < $1.key }.map { Header(name: $0.key, value: $0.value.description) }
        position = "\(index + 1) of \(group.letters.count)"
        next = index + 1 < group.letters.count ? group.letters[index + 1].key.percentEncoded : nil
        previous = index > 0 ? group.letters[index - 1].key.percentEncoded : nil
    }
}

/// Replays, discarded messages, and who did what.
struct Repairs {
    struct Replay {
        let id: String
        let service: String
        let cause: String
        let isRunning: Bool
        let note: String
        let user: String
    }

    struct Discarded {
        let id: String
        let at: String
        let service: String
        let type: String
    }

    struct Action {
        let at: String
        let user: String
        let text: String
    }

    let root: String
    let replays: [Replay]
    let hasReplays: Bool
    let discarded: [Discarded]
    let hasDiscarded: Bool
    let actions: [Action]
    let hasActions: Bool
    let mayChange: Bool

    init(_ store: RepairStore, root: String, mayChange: Bool) async throws {
        self.mayChange = mayChange
        self.root = root
        replays = try await store.replays()
            .map { replay in
                Replay(
                    id: replay.id,
                    service: replay.service,
                    cause: replay.cause,
                    isRunning: replay.state == .running,
                    note: replay.note,
                    user: replay.user
                )
            }
        hasReplays = !replays.isEmpty
        discarded = try await store.discarded(limit: 20)
            .map { message in
                Discarded(
                    id: message.id,
                    at: (UUIDv7(message.id)?.timestamp.text ?? "").readableTime,
                    service: message.service,
                    type: message.message.properties["type"] ?? "unknown type"
                )
            }
        hasDiscarded = !discarded.isEmpty
        actions = try await store.actions().map { Action(at: $0.at.text.readableTime, user: $0.user, text: $0.text) }
        hasActions = !actions.isEmpty
    }
}

/// How busy each program is.
struct Load {
    struct Service {
        let name: String
        let workers: Int
        let rate: String
        let waiting: Int
        let oldest: String
        let handling: String
        let drain: String
        let memory: String
    }

    let rate: String
    let services: [Service]

    init(_ state: SystemMonitor.State) {
        rate = state.orderRate.shortText
        services = state.services.map { service in
            let metrics = service.metrics
            let handled = metrics.sum("worker_handle_seconds_count")
            let waiting = Double(service.waiting)
            let surplus = service.rate - state.orderRate
            let drain: String =
                if waiting == 0 {
                    "–"
                } else if surplus > 0 {
                    Duration.seconds(waiting / surplus).shortText
                } else {
                    "not shrinking"
                }
            return Service(
                name: service.name,
                workers: service.workers,
                rate: service.rate.shortText,
                waiting: service.waiting,
                oldest: service.oldest?.shortText ?? "–",
                handling: handled > 0
                    ? Duration.seconds(metrics.sum("worker_handle_seconds_sum") / handled).shortText : "–",
                drain: drain,
                memory: service.measuredWorkers > 0
                    ? "\(Int(metrics.sum("process_resident_memory_bytes") / 1_000_000)) MB" : "–"
            )
        }
    }
}

extension Duration {
    /// Rounded for display: `13 ms`, `2.4 s`, `3 min`, `5 h`.
    var shortText: String {
        let seconds = self / .seconds(1)
        return switch seconds {
        case ..<1: "\(Int((seconds * 1_000).rounded())) ms"
        case ..<10: "\((seconds * 10).rounded() / 10) s"
        case ..<120: "\(Int(seconds.rounded())) s"
        case ..<7_200: "\(Int((seconds / 60).rounded())) min"
        default: "\(Int((seconds / 3_600).rounded())) h"
        }
    }
}

extension Double {
    /// At most one decimal.
    var shortText: String { self < 10 ? "\((self * 10).rounded() / 10)" : "\(Int(rounded()))" }
}

extension String {
    /// An RFC 3339 time without its milliseconds: `2026-01-02 03:04:05`.
    var readableTime: String {
        count >= 19 ? String(prefix(19)).replacing("T", with: " ") : self
    }
}
