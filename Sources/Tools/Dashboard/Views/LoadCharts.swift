import OrderEvents

/// The values that `charts.mustache` inserts: three charts per service, with a common time axis.
///
/// Only the curves are stretched to the size of a chart. Axes are positioned in percent, so that their text has the same
/// size on every screen.
struct LoadCharts {
    struct Service {
        let name: String
        let charts: [Chart]
    }

    /// A grid line with its label.
    struct Tick: Equatable {
        /// From the left or from the top.
        let percent: Double
        let label: String
    }

    struct Chart {
        /// The class in the style sheet.
        let kind: String
        let title: String
        let current: String
        /// The text for screen readers.
        let summary: String
        let values: [Tick]
        /// The coordinates of the paths. One horizontal unit is one second.
        let viewBox: String = "0 0 \(LoadHistory.spanMilliseconds / 1_000) \(Chart.height)"
        /// SVG path data of the line, and of the area below it.
        let curve: String
        let area: String
    }

    let problem: String?
    let times: [Tick]
    let services: [Service]

    init(_ history: LoadHistory) {
        // The axis ends at the last reading, so that the region is sent again only if there is a new one.
        let end = (history.readings.last?.at ?? .now).milliseconds
        let start = end - LoadHistory.spanMilliseconds
        let step: Int64 = 3 * 60_000
        problem = history.readings.last?.problem
        times = stride(from: (start / step + 1) * step, through: end, by: Int(step))
            .map { time in
                let permille = (time - start) * 1_000 / LoadHistory.spanMilliseconds
                return Tick(percent: Double(permille) / 10, label: Timestamp(milliseconds: time).hourAndMinute)
            }
        services = history.services.map { name in
            let segments = history.segments(of: name)
            func chart(_ kind: String, _ title: String, _ value: (LoadHistory.Sample) -> Double) -> Chart {
                Chart(
                    kind: kind,
                    title: title,
                    service: name,
                    segments: segments.map { $0.map { ($0.at, value($0.sample)) } },
                    latest: history.latest(of: name).map(value),
                    start: start
                )
            }
            return Service(
                name: name,
                charts: [
                    chart("backlog", "Backlog") { Double($0.backlog) },
                    chart("rate", "Events per second") { $0.rate },
                    chart("workers", "Workers") { Double($0.workers) },
                ]
            )
        }
    }
}

extension LoadCharts.Chart {
    private static let height: Int = 200

    fileprivate init(
        kind: String,
        title: String,
        service: String,
        segments: [[(at: Timestamp, value: Double)]],
        latest: Double?,
        start: Int64
    ) {
        func text(_ value: Double) -> String { value.shortText.replacing(".0", with: "") }
        self.kind = kind
        self.title = title
        current = latest.map(text) ?? "–"

        let points = segments.joined()
        let highest = points.max { $0.value < $1.value }
        var facts = [latest.map { "now \(text($0))" } ?? "no current value"]
        if let highest, let lowest = points.map(\.value).min() {
            facts.append(
                lowest == highest.value
                    ? "constant at \(text(lowest))"
                    : "lowest \(text(lowest)), highest \(text(highest.value)) at \(highest.at.hourAndMinute) UTC"
            )
        }
        summary = "\(title) of \(service) in the last 15 minutes: \(facts.joined(separator: ", "))"

        let step = Self.step(reaching: highest?.value ?? 0)
        values = (0...2).map { LoadCharts.Tick(percent: Double(100 - 50 * $0), label: Self.label(step * $0)) }

        func x(_ at: Timestamp) -> Int64 { (at.milliseconds - start) / 1_000 }
        func y(_ value: Double) -> Int { Self.height - Int((value / Double(2 * step) * Double(Self.height)).rounded()) }
        let lines = segments.map { "M" + $0.map { "\(x($0.at)),\(y($0.value))" }.joined(separator: " ") }
        // A line of length zero makes a single sample visible as a dot.
        curve = lines.map { "\($0)h0" }.joined()
        area = zip(lines, segments).map { "\($0)V\(Self.height)H\(x($1[0].at))Z" }.joined()
    }

    /// The smallest round integer of which two steps reach the value.
    private static func step(reaching value: Double) -> Int {
        let steps = sequence(first: 1) { $0 < .max / 1_000 ? $0 * 10 : nil }
            .flatMap { power in (1...5).map { $0 * power } }
        return steps.first { Double(2 * $0) >= value } ?? .max / 2
    }

    /// `500`, `2k`, `10M`. The values of an axis have only one significant digit.
    private static func label(_ value: Int) -> String {
        switch value {
        case ..<1_000: "\(value)"
        case ..<1_000_000: "\(value / 1_000)k"
        default: "\(value / 1_000_000)M"
        }
    }
}

extension Timestamp {
    /// `03:04`, in UTC.
    fileprivate var hourAndMinute: String { String(text.dropFirst(11).prefix(5)) }
}
