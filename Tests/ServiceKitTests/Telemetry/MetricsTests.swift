import CoreMetrics
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Metrics as Prometheus text", .withoutDatabase)
struct MetricsTests {
    private let registry = PrometheusRegistry()

    @Test("counters and gauges, with help, sorted, labels escaped")
    func golden() {
        let labels = [("reason", "a\"b\\c\nd"), ("area", "x")]
        Counter(label: "mails_total", dimensions: labels, factory: registry).increment(by: 2)
        Counter(label: "mails_total", dimensions: labels.reversed(), factory: registry).increment()
        Counter(label: "work.done-total", factory: registry).increment()
        Meter(label: "outbox_waiting", factory: registry).set(7)
        Gauge(label: "ratio", factory: registry).record(-0.25)
        registry.describe("mails_total", as: "Mails,\nby outcome.")
        #expect(
            registry.text() == #"""
                # HELP mails_total Mails,\nby outcome.
                # TYPE mails_total counter
                mails_total{area="x",reason="a\"b\\c\nd"} 3
                # HELP outbox_waiting outbox waiting
                # TYPE outbox_waiting gauge
                outbox_waiting 7
                # HELP ratio ratio
                # TYPE ratio gauge
                ratio -0.25
                # HELP work_done_total work done total
                # TYPE work_done_total counter
                work_done_total 1
                # HELP metrics_dropped_series_total Attempts to create a metric series that was not kept.
                # TYPE metrics_dropped_series_total counter
                metrics_dropped_series_total 0

                """#
        )
    }

    @Test(
        "a label is escaped inside a character of several scalars",
        arguments: [("a\r\nb", "a\r\\nb"), ("\"\u{301}", "\\\"\u{301}"), ("\\\u{301}", "\\\\\u{301}")]
    )
    func scalars(label: String, escaped: String) {
        Counter(label: "a_total", dimensions: [("b", label)], factory: registry).increment()
        #expect(registry.text().contains("a_total{b=\"\(escaped)\"} 1\n"))
    }

    @Test("a timer is a histogram in seconds with cumulative buckets")
    func timer() {
        let timer = Timer(label: "handle", dimensions: [("type", "t")], factory: registry)
        timer.recordMilliseconds(1)
        timer.recordMilliseconds(300)
        timer.recordSeconds(120)
        let lines = registry.text().split(separator: "\n")
        #expect(lines.contains("# TYPE handle_seconds histogram"))
        #expect(lines.contains("handle_seconds_bucket{type=\"t\",le=\"0.001\"} 1"))
        #expect(lines.contains("handle_seconds_bucket{type=\"t\",le=\"0.25\"} 1"))
        #expect(lines.contains("handle_seconds_bucket{type=\"t\",le=\"0.5\"} 2"))
        #expect(lines.contains("handle_seconds_bucket{type=\"t\",le=\"60\"} 2"))
        #expect(lines.contains("handle_seconds_bucket{type=\"t\",le=\"+Inf\"} 3"))
        #expect(lines.contains("handle_seconds_sum{type=\"t\"} 120.301"))
        #expect(lines.contains("handle_seconds_count{type=\"t\"} 3"))
    }

    @Test("a counter never decreases, and a gauge does")
    func decrease() {
        let counter = Counter(label: "c_total", factory: registry)
        counter.increment(by: 1)
        counter.increment(by: -5)
        let gauge = Meter(label: "streams", factory: registry)
        gauge.increment(by: 3.0)
        gauge.decrement()
        #expect(registry.text().contains("\nc_total 1\n"))
        #expect(registry.text().contains("\nstreams 2\n"))
    }

    @Test("series beyond the capacity, or with the name of another type of metric, are dropped and counted")
    func capacity() {
        let registry = PrometheusRegistry(capacity: 2)
        for index in 0..<5 {
            Counter(label: "n_total", dimensions: [("i", "\(index)")], factory: registry).increment()
        }
        Meter(label: "n_total", dimensions: [("i", "0")], factory: registry).set(9)
        let text = registry.text()
        #expect(text.contains("n_total{i=\"1\"} 1"))
        #expect(!text.contains("n_total{i=\"2\"}"))
        #expect(text.contains("metrics_dropped_series_total 4"))
    }

    @Test("collectors run each time, and no increment of many tasks is lost")
    func concurrent() async {
        let registry = registry
        registry.addCollector { Meter(label: "fresh", factory: registry).set(1) }
        await withTaskGroup { group in
            for _ in 0..<8 {
                group.addTask {
                    for _ in 0..<1_000 { Counter(label: "hits_total", factory: registry).increment() }
                }
            }
        }
        let text = await registry.collectedText()
        #expect(text.contains("\nhits_total 8000\n"))
        #expect(text.contains("\nfresh 1\n"))
    }
}
