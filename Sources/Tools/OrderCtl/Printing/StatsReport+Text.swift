import Operations
import OrderEvents

extension StatsReport {
    /// - Parameter hasEnd: Whether `until` is the end of a period instead of the time of reading.
    func text(width: Int, usesColor: Bool, hasEnd: Bool = false) -> String {
        let period = (since.map { " since \($0)" } ?? "") + (hasEnd ? " until \(until)" : "")
        guard !totals.isEmpty else { return period.isEmpty ? "No orders yet." : "No orders\(period)." }
        let end = Timestamp(until).map { hasEnd ? min($0 + .milliseconds(-1), .now) : $0 }
        var (byCurrency, byCohort, byProduct) = (
            Table("CURRENCY", "ORDERS", "UNITS", "REVENUE", "AVERAGE BASKET", "REJECTED", "CANCELED"),
            Table("COHORT", "CURRENCY", "ORDERS", "UNITS", "REVENUE", "AVERAGE BASKET"),
            Table("PRODUCT", "CURRENCY", "ORDERS", "UNITS", "REVENUE", "AVERAGE BASKET")
        )
        for row in totals { byCurrency.add(row.cells + ["\(row.rejected ?? 0)", "\(row.canceled ?? 0)"]) }
        for row in cohorts { byCohort.add([row.cohort ?? ""] + row.cells) }
        for row in products { byProduct.add([row.sku ?? ""] + row.cells) }
        let parts = [
            (period.isEmpty ? "All orders" : "Orders\(period)") + (hasEnd ? "" : ", read at \(until)"),
            byCurrency.text, byCohort.text, byProduct.text, "Revenue is before refunds.",
            chart(to: end, width: width, usesColor: usesColor),
        ]
        return parts.filter { !$0.isEmpty }.joined(separator: "\n\n")
    }

    /// A chart of all buckets from the first to the last, including those without orders.
    private func chart(to end: Timestamp?, width: Int, usesColor: Bool) -> String {
        let length = bucketSeconds * 1_000
        let bucket = { (time: String) in Timestamp(time).map { $0.milliseconds / length } }
        let counts = series.reduce(into: [Int64: Int64]()) { counts, entry in
            if let bucket = bucket(entry.at) { counts[bucket, default: 0] += entry.orders }
        }
        guard let oldest = counts.keys.min(), let newest = counts.keys.max() else { return "" }
        let first = min(oldest, since.flatMap(bucket) ?? oldest)
        let last = since == nil ? newest : max(newest, (end?.milliseconds ?? 0) / length)
        guard last - first < 100_000 else { return "" }
        let chart = BarChart(
            values: (first...last).map { counts[$0] ?? 0 },
            width: width,
            usesColor: usesColor
        )
        // The labels are times if the chart covers at most a day, otherwise dates.
        let isLong = (last - first) * bucketSeconds > 86_400
        let labels = [first, last]
            .map { bucket in
                let text = Timestamp(milliseconds: bucket * length).text
                return String(isLong ? text.prefix(10) : text.dropFirst(11).prefix(5))
            }
        let title = "Orders per \(Self.name(ofSeconds: bucketSeconds * Int64(chart.bucketsPerBar))), UTC"
        return ([title] + chart.lines(from: labels[0], to: labels[1])).joined(separator: "\n")
    }

    private static func name(ofSeconds seconds: Int64) -> String {
        for (unit, length) in [("day", 86_400), ("hour", 3_600), ("minute", 60)] as [(String, Int64)]
        where seconds.isMultiple(of: length) {
            return seconds == length ? unit : "\(seconds / length) \(unit)s"
        }
        return "\(seconds) s"
    }
}

extension StatsReport.Figures {
    var cells: [String] { [currency, "\(orders)", "\(units)", text(of: revenue), text(of: averageBasket)] }
}
