public import CoreMetrics
import Curl
import FoundationEssentials
import Glibc
import Synchronization

/// The metrics of a process: the backend of swift-metrics, and the Prometheus text of `/metrics`.
///
/// `Counter` is a counter, `Meter` and `Gauge` are gauges, `Timer` is a histogram in seconds, and `Recorder` is a
/// histogram of numbers. Handlers with the same name and labels share one series. Series are kept until the process
/// ends.
public final class PrometheusRegistry: MetricsFactory, Sendable {
    /// The content type of the text.
    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    private enum Kind: String {
        case counter, gauge, histogram
    }

    private struct Family {
        var kind: Kind
        /// The series by their labels, as in the text.
        var series: [String: any Series] = [:]
    }

    private struct State {
        var families: [String: Family] = [:]
        var descriptions: [String: String] = [:]
        var collectors: [@Sendable () async -> Void] = []
        var seriesCount = 0
        var droppedCount = 0
    }

    private let state = Mutex(State())
    private let capacity: Int

    /// Creates an empty registry.
    ///
    /// - Parameter capacity: Maximum number of series. Further series, and series whose name is in use for another type
    ///   of metric, are dropped and counted in `metrics_dropped_series_total`.
    public init(capacity: Int = 10_000) {
        self.capacity = capacity
    }

    /// Sets the HELP text of a metric; without it, the text is the name.
    public func describe(_ name: String, as text: String) {
        state.withLock { $0.descriptions[Self.name(name)] = text }
    }

    /// Creates or finds a counter, whose name should end with `_total`. Each set of labels is a series.
    public func counter(_ name: String, help: String, labels: KeyValuePairs<String, String> = [:]) -> Counter {
        describe(name, as: help)
        return Counter(label: name, dimensions: labels.map { ($0, $1) }, factory: self)
    }

    /// Creates or finds a gauge.
    public func gauge(_ name: String, help: String, labels: KeyValuePairs<String, String> = [:]) -> Meter {
        describe(name, as: help)
        return Meter(label: name, dimensions: labels.map { ($0, $1) }, factory: self)
    }

    /// Creates or finds a histogram of durations, whose name must end with `_seconds`.
    public func timer(_ name: String, help: String, labels: KeyValuePairs<String, String> = [:]) -> CoreMetrics.Timer {
        describe(name, as: help)
        return CoreMetrics.Timer(label: name, dimensions: labels.map { ($0, $1) }, factory: self)
    }

    /// Adds a function that updates metrics each time they are read.
    ///
    /// If it takes longer than 1 s, the previous values are shown.
    public func addCollector(_ collect: @escaping @Sendable () async -> Void) {
        state.withLock { $0.collectors.append(collect) }
    }

    /// Creates or finds a counter, whose name should end with `_total`.
    public func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
        find(label, dimensions, .counter, make: NumberSeries.init)
    }

    /// Creates or finds a gauge.
    public func makeMeter(label: String, dimensions: [(String, String)]) -> any MeterHandler {
        find(label, dimensions, .gauge, make: NumberSeries.init)
    }

    /// Creates or finds a gauge, or a histogram if `aggregate` is true.
    public func makeRecorder(
        label: String,
        dimensions: [(String, String)],
        aggregate: Bool
    ) -> any RecorderHandler {
        guard aggregate else { return find(label, dimensions, .gauge, make: NumberSeries.init) }
        return find(label, dimensions, .histogram) { HistogramSeries(bounds: HistogramSeries.numbers) }
    }

    /// Creates or finds a histogram in seconds, and adds `_seconds` to its name if it is missing.
    public func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
        let name = label.hasSuffix("_seconds") ? label : label + "_seconds"
        return find(name, dimensions, .histogram) { HistogramSeries(bounds: HistogramSeries.seconds) }
    }

    /// Does nothing, because other handlers may share the series.
    public func destroyCounter(_ handler: any CounterHandler) {}
    /// Does nothing, because other handlers may share the series.
    public func destroyRecorder(_ handler: any RecorderHandler) {}
    /// Does nothing, because other handlers may share the series.
    public func destroyTimer(_ handler: any TimerHandler) {}

    private func find<Found: Series>(
        _ label: String,
        _ dimensions: [(String, String)],
        _ kind: Kind,
        make: () -> Found
    ) -> Found {
        let name = Self.name(label)
        let labels = dimensions.map { (Self.name($0.0), $0.1) }
            .sorted { $0.0 < $1.0 }
            .map { "\($0.0)=\"\(Self.escaped($0.1, isLabel: true))\"" }
            .joined(separator: ",")
        return state.withLock { state in
            var family = state.families[name] ?? Family(kind: kind)
            if family.kind == kind, let known = family.series[labels] as? Found { return known }
            let series = make()
            guard family.kind == kind, state.seriesCount < capacity else {
                state.droppedCount += 1
                return series
            }
            family.series[labels] = series
            state.families[name] = family
            state.seriesCount += 1
            return series
        }
    }

    /// Runs the collectors and returns all metrics in the Prometheus text format 0.0.4.
    package func collectedText() async -> String {
        let collectors = state.withLock { $0.collectors }
        await withTaskGroup { group in
            for collect in collectors {
                group.addTask { _ = await withTimeout(.seconds(1), collect) }
            }
        }
        return text()
    }

    /// All metrics, sorted by name and labels.
    package func text() -> String {
        let (families, descriptions, dropped) = state.withLock {
            ($0.families, $0.descriptions, $0.droppedCount)
        }
        var text = ""
        for (name, family) in families.sorted(by: { $0.key < $1.key }) {
            text += "# HELP \(name) \(Self.escaped(descriptions[name] ?? name.replacing("_", with: " ")))\n"
            text += "# TYPE \(name) \(family.kind.rawValue)\n"
            for (labels, series) in family.series.sorted(by: { $0.key < $1.key }) {
                for sample in series.samples() {
                    let all = [labels, sample.label].filter { !$0.isEmpty }.joined(separator: ",")
                    text += name + sample.suffix + (all.isEmpty ? "" : "{\(all)}") + " "
                    text += Self.number(sample.value) + "\n"
                }
            }
        }
        return text + """
            # HELP metrics_dropped_series_total Attempts to create a metric series that was not kept.
            # TYPE metrics_dropped_series_total counter
            metrics_dropped_series_total \(dropped)

            """
    }

    /// The name of a metric or label, with `_` for each character that is not allowed.
    private static func name(_ text: String) -> String {
        let name = text.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" }
        return (name.first?.isNumber == false ? "" : "_") + String(name)
    }

    /// It compares scalars, because CR LF is one `Character`, and so is a quotation mark before a combining mark.
    private static func escaped(_ text: String, isLabel: Bool = false) -> String {
        text.unicodeScalars.reduce(into: "") { result, scalar in
            switch scalar {
            case "\n": result += "\\n"
            case "\\": result += "\\\\"
            case "\"" where isLabel: result += "\\\""
            default: result.unicodeScalars.append(scalar)
            }
        }
    }

    /// The shortest text of a number; whole numbers without a decimal point.
    fileprivate static func number(_ value: Double) -> String {
        if value.isNaN { return "NaN" }
        if value.isInfinite { return value < 0 ? "-Inf" : "+Inf" }
        return Int64(exactly: value).map { "\($0)" } ?? "\(value)"
    }
}

extension PrometheusRegistry {
    /// Adds the standard metrics of a process.
    func addProcessMetrics() {
        describe("process_cpu_seconds_total", as: "CPU time in seconds.")
        gauge(
            "build_info",
            help: "Always 1; the label version contains the version of the program.",
            labels: ["version": ProgramVersion.text]
        )
        .set(1)
        gauge("process_start_time_seconds", help: "Start time of the process since 1970, in seconds.")
            .set(Date().timeIntervalSince1970)
        let memory = gauge("process_resident_memory_bytes", help: "Resident memory size in bytes.")
        let descriptors = gauge("process_open_fds", help: "Number of open file descriptors.")
        let processorTime = find("process_cpu_seconds_total", [], .counter, make: NumberSeries.init)
        addCollector {
            // The fields 14 and 15 are the user and system time in hundredths of a second. The name in field 2 may
            // contain spaces.
            let stat = String(
                decoding: FileManager.default.contents(atPath: "/proc/self/stat") ?? Data(),
                as: UTF8.self
            )
            let times = stat.split(separator: ")").last?.split(separator: " ").dropFirst(11).prefix(2) ?? []
            processorTime.set(times.compactMap { Double($0) }.reduce(0, +) / 100)
            // The second field is the resident set in pages; see proc(5).
            let statm = FileManager.default.contents(atPath: "/proc/self/statm") ?? Data()
            let fields = String(decoding: statm, as: UTF8.self).split(separator: " ")
            if fields.count > 1, let pages = Int(fields[1]) { memory.set(pages * Int(getpagesize())) }
            let open = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")
            if let open { descriptors.set(open.count) }
        }
    }
}

/// The values of one metric with one set of labels.
private protocol Series: AnyObject, Sendable {
    /// The lines of the text: the suffix of the name, an additional label or "", and the value.
    func samples() -> [(suffix: String, label: String, value: Double)]
}

private final class NumberSeries: Series, CounterHandler, MeterHandler, RecorderHandler {
    private let value = Mutex(0.0)

    // A counter never decreases.
    func increment(by amount: Int64) { value.withLock { $0 += Double(max(amount, 0)) } }
    func reset() { set(0.0) }

    func increment(by amount: Double) { value.withLock { $0 += amount } }
    func decrement(by amount: Double) { value.withLock { $0 -= amount } }
    func set(_ new: Int64) { set(Double(new)) }
    func set(_ new: Double) { value.withLock { $0 = new } }
    func record(_ new: Int64) { set(Double(new)) }
    func record(_ new: Double) { set(new) }

    func samples() -> [(suffix: String, label: String, value: Double)] { [("", "", value.withLock { $0 })] }
}

private final class HistogramSeries: Series, TimerHandler, RecorderHandler {
    static let seconds: [Double] = [
        0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600,
    ]
    static let numbers: [Double] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000]

    private struct State {
        /// The number of values for each upper bound, and above the last.
        var counts: [Int]
        var sum = 0.0
    }

    private let bounds: [Double]
    private let state: Mutex<State>

    init(bounds: [Double]) {
        self.bounds = bounds
        state = Mutex(State(counts: Array(repeating: 0, count: bounds.count + 1)))
    }

    func recordNanoseconds(_ duration: Int64) { record(Double(duration) / 1_000_000_000) }
    func record(_ value: Int64) { record(Double(value)) }

    func record(_ value: Double) {
        guard value.isFinite else { return }
        let index = bounds.firstIndex { value <= $0 } ?? bounds.count
        state.withLock { state in
            state.counts[index] += 1
            state.sum += value
        }
    }

    func samples() -> [(suffix: String, label: String, value: Double)] {
        let (counts, sum) = state.withLock { ($0.counts, $0.sum) }
        var total = 0
        var samples = zip(counts, bounds + [.infinity])
            .map { count, bound in
                total += count
                return (
                    suffix: "_bucket", label: "le=\"\(PrometheusRegistry.number(bound))\"",
                    value: Double(total)
                )
            }
        samples += [("_sum", "", sum), ("_count", "", Double(total))]
        return samples
    }
}
