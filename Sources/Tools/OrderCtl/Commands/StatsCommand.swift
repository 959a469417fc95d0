import ArgumentParser
import DataFiles
import FoundationEssentials
import Operations
import OrderEvents
import ServiceKit

struct StatsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stats",
        abstract: "Shows order statistics: totals, cohorts, top products, and a chart over time.",
        discussion: """
            The statistics come from the analytics service. An order counts as `first` if it is the earliest known \
            order of its customer, as `guest` if it has no customer, otherwise as `repeat`. Rejected and canceled \
            orders are not part of the orders, the units and the revenue. Revenue is before refunds.

            A date is a day in the local time zone: --since 2026-01-01 --until 2026-01-31 is the whole of January. \
            Times are rounded down to the minute, and printed in UTC.
            """
    )

    @Option(help: "Start: a date, a time such as 2026-01-02T03:04:05Z, or a duration before now, such as 1h or 7d.")
    var since: String?
    @Option(help: "End: only orders before this time, or up to the end of this date.") var until: String?
    @Option(help: "Number of products to list, 1 to 1000; by default 10. With --csv, it implies --products.")
    var top: Int?
    @Flag(help: "Print CSV with one row per local day and currency.") var csv: Bool = false
    @Flag(help: "With --csv: one row per product and currency instead.") var products: Bool = false
    @Option(name: .customLong("analytics-url"), help: .hidden) var analyticsURL: String?
    @OptionGroup var byteOrderMark: ByteOrderMark
    @OptionGroup var location: LocationOptions

    func validate() throws {
        try check("--top", top, in: 1...1_000)
        if csv, location.json { throw ValidationError("--csv cannot be combined with --json") }
        if products, !csv { throw ValidationError("--products requires --csv") }
        _ = try Period(since: since, until: until)
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate(analyticsURL: analyticsURL))
        try byteOrderMark.print(forCSV: csv)
        let period = try Period(since: since, until: until)
        let (start, end) = (period.start, period.end)
        if csv, !products, top == nil { return try await printDays(since: start, until: end, client) }
        let json = try await client.statistics(since: start, until: end, top: csv ? top : top ?? 10)
        guard !location.json else { return Console.line(LogText.escapedJSON(json.bytes)) }
        let report = try StatsReport(json.bytes)
        guard !csv else { return try await printProducts(report.products, client) }
        let columns = ProcessInfo.processInfo.environment["COLUMNS"].flatMap(Int.init)
        let width = Console.width ?? columns ?? 80
        Console.line(report.text(width: width, usesColor: Console.usesColor, hasEnd: end != nil))
    }

    private func printDays(since: Timestamp?, until: Timestamp?, _ client: ServiceClient) async throws {
        var page = try await client.days(since: since ?? Timestamp(milliseconds: 0), until: until)
        guard try Console.export("date,currency,orders,units,revenue,average_basket,rejected,canceled\n") else {
            return
        }
        while true {
            for day in page.days {
                for row in day.totals {
                    let cells = [day.date] + row.cells + ["\(row.rejected ?? 0)", "\(row.canceled ?? 0)"]
                    guard try Console.export(CSVCell.record(cells.map { .value($0) }) + "\n") else { return }
                }
            }
            guard let next = page.next else { return }
            do {
                page = try await client.days(since: next, until: until)
            } catch {
                throw error.adding("The output is incomplete.")
            }
        }
    }

    private func printProducts(_ rows: [StatsReport.Figures], _ client: ServiceClient) async throws {
        var names: [ExactText: String] = [:]
        do {
            for product in try await client.stock() { names[ExactText(product.sku)] = product.name }
        } catch {
            Console.error("Warning: the names of the products are missing. \(error)")
        }
        guard try Console.export("sku,name,currency,orders,units,revenue\n") else { return }
        for row in rows {
            let product: [CSVCell] = [.text(row.sku), .text(names[ExactText(row.sku ?? "")])]
            let figures: [CSVCell] = row.cells.dropLast().map { .value($0) }
            guard try Console.export(CSVCell.record(product + figures) + "\n") else { return }
        }
    }
}
