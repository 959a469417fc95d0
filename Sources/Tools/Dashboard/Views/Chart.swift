/// The values that `plot.mustache` inserts.
///
/// Only the paths are stretched to the size of a chart. Axes are positioned in percent, so that their text has the same
/// size on every screen.
struct Chart {
    /// A grid line with its label.
    struct Tick: Equatable {
        /// From the left or from the top.
        let percent: Double
        let label: String
    }

    /// The vertical axis.
    struct Axis {
        /// The smallest round integer of which two steps reach the highest value.
        private let step: Int

        init(reaching value: Double) {
            let powers = sequence(first: 1) { (power: Int) -> Int? in power < Int.max / 1_000 ? power * 10 : nil }
            let steps: [Int] = powers.flatMap { (power: Int) in stride(from: power, through: 5 * power, by: power) }
            step = steps.first { (step: Int) in Double(step) * 2 >= value } ?? Int.max / 2
        }

        var ticks: [Tick] { (0...2).map { Tick(percent: Double(100 - 50 * $0), label: Self.label(step * $0)) } }

        func y(_ value: Double) -> Int {
            Chart.height - Int((value / Double(2 * step) * Double(Chart.height)).rounded())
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

    static let height: Int = 200

    /// The class in the style sheet.
    let kind: String
    let title: String
    let current: String
    /// The text for screen readers.
    let summary: String
    let values: [Tick]
    /// The coordinates of the paths.
    let viewBox: String
    /// SVG path data of the line, and of the area below it.
    let curve: String
    let area: String
}

extension Chart {
    /// A bar chart. Every value above zero is visible.
    init(kind: String, title: String, current: String, summary: String, bars: [Double]) {
        let axis = Axis(reaching: bars.max() ?? 0)
        let paths = bars.enumerated().filter { $0.element > 0 }
            .map {
                "M\($0.offset * 10 + 1),\(Self.height)V\(min(axis.y($0.element), Self.height - 2))h8V\(Self.height)Z"
            }
        self.init(
            kind: kind,
            title: title,
            current: current,
            summary: summary,
            values: axis.ticks,
            viewBox: "0 0 \(bars.count * 10) \(Self.height)",
            curve: "",
            area: paths.joined()
        )
    }
}
