package import FoundationEssentials

/// The response of the analytics service to `GET /stats`.
package struct StatsReport: Decodable {
    package struct Figures: Decodable {
        package var currency: String
        package var orders: Int64
        package var units: Int64
        package var revenue: Decimal
        package var averageBasket: Decimal
        package var cohort: String?
        package var sku: String?
        package var rejected: Int64?
        package var canceled: Int64?
    }

    package struct Bucket: Decodable {
        package var at: String
        package var orders: Int64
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
