import ArgumentParser
import FoundationEssentials
import Operations
import OrderEvents
import ServiceKit

struct StatsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stats",
        abstract: "Shows order statistics: totals, cohorts, top products, and a chart over time.",
        discussion: """
            The statistics come from the analytics service. Times are in UTC. An order counts as `first` if it is the \
            earliest known order of its customer, as `guest` if it has no customer, otherwise as `repeat`. Rejected \
            and canceled orders are not part of the orders, the units and the revenue.
            """
    )

    @Option(help: "Start: a time such as 2026-01-02T03:04:05Z, or a duration before now, such as 1h or 7d.")
    var since: String?
    @Option(help: "Number of products to list, 1 to 1000.") var top = 10
    @Option(name: .customLong("analytics-url"), help: .hidden) var analyticsURL: String?
    @OptionGroup var location: LocationOptions

    func validate() throws {
        try check("--top", top, in: 1...1_000)
        if let since, Timestamp(since, before: .now) == nil {
            throw ValidationError("--since \(Timestamp.argumentRule)")
        }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate(analyticsURL: analyticsURL))
        let start = since.flatMap { Timestamp($0, before: .now) }.map { "&since=\($0.text)" } ?? ""
        guard let json = try await client.json("/stats?top=\(top)\(start)", from: StandardService.analytics.name) else {
            throw StatsReport.unreadable
        }
        guard !location.json else { return Console.line(LogText.escapedJSON(json.bytes)) }
        let columns = ProcessInfo.processInfo.environment["COLUMNS"].flatMap(Int.init)
        let width = Console.width ?? columns ?? 80
        Console.line(try StatsReport(json.bytes).text(width: width, usesColor: Console.usesColor))
    }
}
