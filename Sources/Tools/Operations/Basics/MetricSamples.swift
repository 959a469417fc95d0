/// The samples of a response to `GET /metrics`.
package struct MetricSamples: Sendable {
    private var values: [Substring: [(labels: Substring, value: Double)]] = [:]

    package init() {}

    /// Parses the Prometheus text format; lines that it cannot parse are ignored.
    init(_ text: String) {
        for line in text.split(separator: "\n") where !line.hasPrefix("#") {
            guard let space = line.lastIndex(of: " "), let value = Double(line[line.index(after: space)...]) else {
                continue
            }
            let parts = line[..<space].split(separator: "{", maxSplits: 1)
            guard let name = parts.first else { continue }
            values[name, default: []].append((parts.count > 1 ? parts[1].dropLast() : "", value))
        }
    }

    /// Adds the samples of another instance.
    package mutating func add(_ other: MetricSamples) {
        values.merge(other.values) { $0 + $1 }
    }

    /// The sum of all series whose labels contain a string, such as `outcome="done"`.
    package func sum(_ name: String, where label: String = "") -> Double {
        (values[name[...]] ?? []).filter { label.isEmpty || $0.labels.contains(label) }.reduce(0) { $0 + $1.value }
    }

    package func max(_ name: String) -> Double? { (values[name[...]] ?? []).map(\.value).max() }

    /// The value of each series, by the value of one of its labels.
    func values(of name: String, by label: String) -> [String: Double] {
        Dictionary(series(of: name, by: label)) { $1 }
    }

    /// The values of a label in the series that are not zero.
    package func labels(_ label: String, of name: String) -> [String] {
        series(of: name, by: label).filter { $0.1 > 0 }.map(\.0)
    }

    private func series(of name: String, by label: String) -> [(String, Double)] {
        (values[name[...]] ?? [])
            .flatMap { sample in
                sample.labels.split(separator: ",").filter { $0.hasPrefix("\(label)=\"") }
                    .map { (String($0.dropFirst(label.count + 2).dropLast()), sample.value) }
            }
    }

    /// The upper bound of the bucket of a histogram that contains the quantile of the values since an earlier response.
    package func quantile(_ quantile: Double, of name: String, since earlier: MetricSamples) -> Double? {
        func counts(_ samples: MetricSamples) -> [Double: Double] {
            (samples.values["\(name)_bucket"] ?? [])
                .reduce(into: [:]) { counts, sample in
                    guard let bound = sample.labels.firstMatch(of: /le="([^"]+)"/) else { return }
                    counts[bound.1 == "+Inf" ? .infinity : Double(bound.1) ?? .infinity, default: 0] += sample.value
                }
        }
        let before = counts(earlier)
        let buckets = counts(self).map { ($0.key, $0.value - (before[$0.key] ?? 0)) }.sorted { $0.0 < $1.0 }
        guard let total = buckets.last?.1, total > 0 else { return nil }
        return buckets.first { $0.1 >= total * quantile }.flatMap { $0.0.isFinite ? $0.0 : nil }
    }
}
