import FoundationEssentials
import Operations
import OrderEvents

/// Revenue and orders per day, for the template `sales`. Each currency has its own charts.
struct Sales {
    struct Currency {
        let name: String
        let today: String
        let charts: [Chart]
        /// The days with orders, newest first.
        let days: [Day]
    }

    struct Day {
        let date: String
        let orders: Int64
        let revenue: String
    }

    let problem: String?
    let times: [Chart.Tick]
    /// The one with the most orders is first.
    let currencies: [Currency]

    /// - Parameter days: Consecutive days up to today.
    init(_ days: [StatsReport.Day], problem: String?) {
        self.problem = problem
        times = stride(from: days.count - 1, through: 0, by: -max(2, days.count / 30 * 7, days.count / 5))
            .map { index in
                let permille = (index * 1_000 + 500) / days.count
                return Chart.Tick(percent: Double(permille) / 10, label: Self.label(of: days[index].date))
            }
        var totals: [String: StatsReport.Figures] = [:]
        for var row in days.flatMap(\.totals) where row.orders > 0 {
            row.orders += totals[row.currency]?.orders ?? 0
            row.revenue += totals[row.currency]?.revenue ?? 0
            totals[row.currency] = row
        }
        currencies = totals.values.sorted { ($1.orders, $0.currency) < ($0.orders, $1.currency) }
            .map { Self.currency(of: $0, days) }
    }

    private static func currency(of total: StatsReport.Figures, _ days: [StatsReport.Day]) -> Currency {
        let rows = days.map { $0.totals.first { $0.currency == total.currency && $0.orders > 0 } }
        func amount(_ value: Decimal) -> String { "\(total.text(of: value)) \(total.currency)" }
        func chart(_ kind: String, _ title: String, _ value: (StatsReport.Figures) -> String) -> Chart {
            let bars: [Double] = rows.map { $0.flatMap { Double(value($0)) } ?? 0 }
            let highest = bars.indices.max { bars[$0] < bars[$1] } ?? 0
            return Chart(
                kind: "bars \(kind)",
                title: title,
                current: "\(value(total)) in total",
                summary:
                    "\(title) in \(total.currency): highest \(rows[highest].map(value) ?? "0") on \(days[highest].date)",
                bars: bars
            )
        }
        let today = rows[rows.count - 1].map { "\(counted(Int($0.orders), "order")), \(amount($0.revenue))" }
        return Currency(
            name: total.currency,
            today: today ?? "no orders",
            charts: [
                chart("revenue", "Revenue per day") { $0.text(of: $0.revenue) },
                chart("orders", "Orders per day") { "\($0.orders)" },
            ],
            days: zip(days, rows).reversed()
                .compactMap { day, row in
                    row.map { Day(date: day.date, orders: $0.orders, revenue: amount($0.revenue)) }
                }
        )
    }

    /// `Jan 2` for `2026-01-02`.
    private static func label(of date: String) -> String {
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        let parts = date.split(separator: "-").compactMap { Int($0) }
        return "\(months[parts[1] - 1]) \(parts[2])"
    }
}
