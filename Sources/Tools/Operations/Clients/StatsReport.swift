package import FoundationEssentials
package import OrderEvents
import ServiceKit

/// The response of the analytics service to `GET /stats`.
package struct StatsReport: Decodable, Sendable {
    package struct Figures: Decodable, Sendable {
        package var currency: String
        package var orders: Int64
        package var units: Int64
        package var revenue: Decimal
        package var averageBasket: Decimal
        package var cohort: String?
        package var sku: String?
        package var rejected: Int64?
        package var canceled: Int64?

        /// An amount with the decimals of the currency.
        package func text(of amount: Decimal) -> String {
            (try? Money.parse("\(amount)"))?.decimalText(in: currency) ?? "\(amount)"
        }
    }

    package struct Bucket: Decodable, Sendable {
        package var at: String
        package var orders: Int64
    }

    /// The totals of a day in the local time zone.
    package struct Day: Sendable {
        package var start: Timestamp
        /// One for each currency with orders.
        package var totals: [Figures]

        /// For example `2026-01-02`.
        package var date: String { String(start.localText.prefix(10)) }
    }

    package var since: String?
    package var until: String
    /// The time since which analytics handles rejections.
    var rejectionsSince: String?
    package var bucketSeconds: Int64
    package var totals: [Figures]
    package var cohorts: [Figures]
    package var products: [Figures]
    package var series: [Bucket]

    package static let unreadable = CommandError.unavailable(
        "The response of the analytics service cannot be decoded. Is the service a different version?"
    )

    package init(_ json: [UInt8]) throws(CommandError) {
        guard let report = try? Self(snakeCaseJSON: json),
            (60...3_153_600_000).contains(report.bucketSeconds)
        else { throw Self.unreadable }
        self = report
    }
}

extension ServiceClient {
    /// The response to `GET /stats`.
    ///
    /// - Parameter top: The number of products; nil for all.
    package func statistics(since: Timestamp?, until: Timestamp?, top: Int?) async throws(CommandError) -> JSONValue {
        var path = "/stats?top=\(top.map { String($0) } ?? "all")"
        if let since { path += "&since=\(since.text)" }
        if let until { path += "&until=\(until.text)" }
        guard let json = try await jsonIfFound(path, from: StandardService.analytics.name) else {
            throw StatsReport.unreadable
        }
        return json
    }

    /// The totals of all time.
    func totalStatistics() async throws(CommandError) -> StatsReport {
        try await get(StatsReport.self, "/stats?top=1", from: StandardService.analytics.name)
    }

    /// Reads up to 100 days of a period, whose first and last day can be incomplete.
    ///
    /// - Returns: The days, including those without orders, and the time of the next order within the period.
    package func days(
        since: Timestamp,
        until: Timestamp?
    ) async throws(CommandError) -> (days: [StatsReport.Day], next: Timestamp?) {
        struct Page: Decodable {
            struct Period: Decodable { var totals: [StatsReport.Figures] }
            var periods: [Period]
            var next: String?
        }
        var boundaries: [Timestamp] = [since]
        for day in since.localDay + 1...since.localDay + 100 {
            let midnight = Timestamp(localDay: day)
            boundaries.append(min(midnight, until ?? midnight))
            if boundaries.last == until { break }
        }
        let path = "/stats/periods?boundaries=\(boundaries.map(\.text).joined(separator: ","))"
        guard let json = try await jsonIfFound(path, from: StandardService.analytics.name),
            let page = try? Page(snakeCaseJSON: json.bytes)
        else { throw StatsReport.unreadable }
        let days = zip(boundaries, page.periods).map { StatsReport.Day(start: $0, totals: $1.totals) }
        guard boundaries.last != until, let next = page.next.flatMap({ Timestamp($0) }) else { return (days, nil) }
        return (days, until.map { next < $0 } == false ? nil : next)
    }
}
