import Curl
import OrderEvents
import ServiceKit

/// A response to `GET /event-types`. A member is nil if the program does not report it.
struct EventTypesReport: Decodable, Sendable {
    /// The order service's setting `event.types`, and all types that clients can post. Only workers have the other members.
    var listed: [String]?
    var accepted: [String]?
    var isJobsMode: Bool?
    var awaited: [String]?
    var since: [String: Timestamp]?
    var permitsRepeats: Bool?
    var hasFilter: Bool?
    /// The types with a handler of `onExternalWithoutReceipt`.
    var withoutReceipts: [String]?
}

extension EventTypesReport {
    fileprivate static let path: String = "/event-types"

    /// A service in another language lacks this path, and any service may use it for something else.
    fileprivate init(_ response: HTTPResponse, from service: String) throws(CommandError) {
        guard [200, 404].contains(response.status) else { throw ServiceClient.error(response, from: service) }
        self = (try? EventTypesReport(snakeCaseJSON: response.body)) ?? EventTypesReport()
    }
}

extension ServiceClient {
    /// The report of the first instance that responds.
    func eventTypes(of service: String, timeout: Duration = Self.timeout) async throws(CommandError) -> EventTypesReport
    {
        try EventTypesReport(await send("GET", EventTypesReport.path, to: service, timeout: timeout), from: service)
    }

    /// The report of each replica that responds behind these URLs. They can differ during a deploy.
    func eventTypes(
        of service: String,
        behind urls: [String],
        timeout: Duration
    ) async throws(CommandError) -> [(address: WorkerAddress, report: EventTypesReport)] {
        var reports: [(address: WorkerAddress, report: EventTypesReport)] = []
        for url in urls {
            for address in await Self.instances(behind: url) {
                guard let response = try? await send(EventTypesReport.path, to: address, timeout: timeout) else {
                    continue
                }
                reports.append((address, try EventTypesReport(response, from: service)))
            }
        }
        return reports
    }
}
