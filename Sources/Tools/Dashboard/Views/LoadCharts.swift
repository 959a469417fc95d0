import OrderEvents
import ServiceKit

/// The values that `charts.mustache` inserts: three charts per service, with a common time axis.
struct LoadCharts {
    struct Service {
        let name: String
        let charts: [Chart]
    }

    let problem: String?
    let times: [Chart.Tick]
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
                return Chart.Tick(percent: Double(permille) / 10, label: Timestamp(milliseconds: time).hourAndMinute)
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

extension Chart {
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
                    : "lowest \(text(lowest)), highest \(text(highest.value)) at \(highest.at.hourAndMinute)"
            )
        }
        summary = "\(title) of \(service) in the last 15 minutes: \(facts.joined(separator: ", "))"

        let axis = Axis(reaching: highest?.value ?? 0)
        values = axis.ticks
        // One horizontal unit is one second.
        viewBox = "0 0 \(LoadHistory.spanMilliseconds / 1_000) \(Self.height)"

        func x(_ at: Timestamp) -> Int64 { (at.milliseconds - start) / 1_000 }
        let lines = segments.map { "M" + $0.map { "\(x($0.at)),\(axis.y($0.value))" }.joined(separator: " ") }
        // A line of length zero makes a single sample visible as a dot.
        curve = lines.map { "\($0)h0" }.joined()
        area = zip(lines, segments).map { "\($0)V\(Self.height)H\(x($1[0].at))Z" }.joined()
    }
}

extension Timestamp {
    /// `03:04`, in the local time zone.
    var hourAndMinute: String { String(localText.dropFirst(11).prefix(5)) }
}
