import Hummingbird
import OrderEvents
import ServiceKit

/// The routes for `orderctl stats`, `orderctl audit` and the dashboard.
struct StatisticsRoutes: Sendable {
    private static let maxBoundaries: Int = 101
    private static let maxProducts: Int = 1_000_000
    private static let synonyms: [String: String] = ["from": "since", "to": "until"]

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.get("/stats") { request, _ in try await statistics(request) }
        router.get("/stats/periods") { request, _ in try await periods(request) }
    }

    /// `GET /stats?since=2026-01-01&until=2026-01-31&top=10`
    private func statistics(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let top = query.text("top") == "all" ? Self.maxProducts : query.integer("top", in: 1...1_000, default: 10)
        let since = query.time("since")
        let until = query.time("until", isEnd: true)
        let ignored = query.rejectMisspelledParameters(synonyms: Self.synonyms)
        try query.finish()
        let statistics = try await database.read {
            try Statistics(since: since, until: until, top: Int64(top), now: .now, in: $0)
        }
        var json = JSONWriter()
        statistics.write(to: &json, ignored: ignored)
        return Response.json(json.bytes)
    }

    /// `GET /stats/periods?boundaries=<time>,<time>,…`: the totals between each time and the next.
    ///
    /// The client names the times, because its days can be in another time zone than those of the worker.
    private func periods(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let rule = "must be 2 to \(Self.maxBoundaries) RFC 3339 times in ascending order, separated by commas"
        let parsed = query.value("boundaries", rule, parse: Self.boundaries)
        let ignored = query.rejectMisspelledParameters()
        try query.finish()
        guard let minutes = parsed else { throw HTTPProblem.invalid("boundaries", rule) }
        let json = try await database.read { tx in
            let periods = try zip(minutes, minutes.dropFirst())
                .map { (start: $0, categories: try Statistics.categories(in: $0..<$1, tx)) }
            let next = try tx.queryOne(
                sql: "SELECT minute FROM order_minutes WHERE minute >= \(minutes.last) ORDER BY minute LIMIT 1",
                as: Int64.self
            )
            return JSONWriter.object { json in
                json.member("periods", objects: periods) { json, period in
                    json.member("since", Timestamp(minute: period.start))
                    Statistics.writeTotals(of: period.categories, to: &json)
                }
                json.member("next", next.map { JSONValue.string(Timestamp(minute: $0).text) } ?? JSONValue.null)
                json.member(ignored: ignored)
            }
        }
        return Response.json(json)
    }

    private static func boundaries(_ text: String) -> [Int64]? {
        // A space can only be the plus sign of an offset.
        let parts = text.replacing(" ", with: "+").split(separator: ",")
        let minutes = parts.compactMap { Timestamp(String($0))?.minute }
        let isValid = minutes.count == parts.count && (2...maxBoundaries).contains(minutes.count)
        return isValid && minutes == minutes.sorted() ? minutes : nil
    }
}

extension JSONWriter {
    mutating func member(ignored names: [String]) {
        if !names.isEmpty { member("ignored", JSONValue.array(names.map { .string($0) })) }
    }
}
