import OrderEvents
import ServiceKit

/// The retrying jobs by cause, from the results that the order service has stored. Addresses are masked.
package struct RetryGroups: Sendable {
    package struct Group: Encodable, Sendable {
        package let service: String
        package let count: Int
        package let type: String
        /// As in ``FailureGroup/title``.
        package let cause: String
        /// The error of the job that is due first.
        let example: String
    }

    /// Per service, for `doctor` and for a page that is rendered every second.
    package static let quickLimit: Int = 1_000

    /// Largest first.
    package private(set) var groups: [Group] = []
    /// One for each service with more jobs than the limit.
    package private(set) var notes: [String] = []

    /// - Parameter limit: The number of jobs that are read per service.
    package init(of services: [String], limit: Int, _ client: ServiceClient) async throws(CommandError) {
        for service in services {
            let retries: ServiceClient.Retries = try await client.retries(of: service, limit: limit)
            groups += Self.groups(of: retries.outcomes, at: service)
            guard retries.count > limit else { continue }
            notes.append(
                "\(service): stopped at the limit; only the next \(limit) of its \(retries.count) retries are grouped."
            )
        }
        groups.sort { ($1.count, $0.service, $0.cause, $0.type) < ($0.count, $1.service, $1.cause, $1.type) }
    }

    private static func groups(of failures: [Journey.Entry], at service: String) -> [Group] {
        struct Key: Hashable {
            let type: String
            let cause: String
        }
        var errors: [Key: [String]] = [:]
        for failure in failures {
            let error: String = PersonalData.withoutAddresses(failure.detail ?? "no error was recorded")
            errors[
                Key(type: failure.eventType ?? "unknown type", cause: FailureGroup.generalized(error).cause),
                default: []
            ]
            .append(error)
        }
        return errors.map { key, errors in
            let cause: String = FailureGroup.title(of: Set(errors), cause: key.cause)
            return Group(service: service, count: errors.count, type: key.type, cause: cause, example: errors[0])
        }
    }
}
