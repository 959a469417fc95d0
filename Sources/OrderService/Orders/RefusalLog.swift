import Hummingbird
import Logging
import ServiceKit
import Synchronization

/// Logs the refused requests of one kind, at most once a minute, and without their values.
final class RefusalLog: Sendable {
    private static let interval: Duration = .seconds(60)
    private static let maxFields: Int = 5

    private let message: Logger.Message
    private let nextLine: Mutex<ContinuousClock.Instant> = Mutex(.now)

    init(_ message: String) {
        self.message = "\(message); logged at most once a minute"
    }

    func log(_ problem: HTTPProblem, keyName: String? = nil, to logger: Logger, at now: ContinuousClock.Instant) {
        let isDue = nextLine.withLock { next in
            guard now >= next else { return false }
            next = now + Self.interval
            return true
        }
        guard isDue else { return }
        var metadata: Logger.Metadata = ["status": "\(problem.status.code)"]
        if let keyName { metadata["key_name"] = .string(keyName) }
        let fields = problem.invalidFields.prefix(Self.maxFields).map { Self.loggedName($0.name) }
        if !fields.isEmpty { metadata["fields"] = .string(fields.joined(separator: ",")) }
        logger.warning(message, metadata: metadata)
    }

    /// The client chooses the name of an unknown member, so it could be a value, such as an email address.
    private static func loggedName(_ name: String) -> String {
        name.wholeMatch(of: /(items\[[0-9]+\]\.?)?([A-Za-z_][A-Za-z0-9_\-]{0,40})?/) == nil ? "(unknown)" : name
    }
}
