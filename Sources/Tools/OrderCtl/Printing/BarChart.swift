/// A bar chart of block characters that fits a given width: if there are many values, several share a bar.
struct BarChart {
    static let height = 8

    /// The number of values that each bar represents.
    let bucketsPerBar: Int
    private let bars: [Int64]
    private let barWidth: Int
    /// The width of the scale.
    private let margin: Int
    private let usesColor: Bool

    /// `values` must not be empty; `width` is at least 20.
    init(values: [Int64], width: Int, usesColor: Bool) {
        margin = "\(values.reduce(0, +))".count + 2
        let room = max(20, width) - margin
        let size = max(1, (values.count + room - 1) / room)
        bucketsPerBar = size
        bars = stride(from: 0, to: values.count, by: size)
            .map { values[$0..<min($0 + size, values.count)].reduce(0, +) }
        barWidth = max(1, min(4, room / max(1, bars.count)))
        self.usesColor = usesColor
    }

    /// The bars with their scale, from the top; the labels are below the first and the last bar.
    func lines(from first: String, to last: String) -> [String] {
        let highest = max(bars.max() ?? 0, 1)
        let blocks = [" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]
        // Heights in eighths of a line. Every value above zero is visible.
        let heights = bars.map { value in
            value == 0
                ? 0 : max(1, Int((Double(value) / Double(highest) * Double(Self.height * 8)).rounded()))
        }
        let rows = (0..<Self.height)
            .map { row in
                let base = (Self.height - 1 - row) * 8
                let bars =
                    heights.map { String(repeating: blocks[min(max($0 - base, 0), 8)], count: barWidth) }
                    .joined().withoutTrailingSpaces
                let colored = usesColor && !bars.isEmpty ? "\u{1B}[36m\(bars)\u{1B}[0m" : bars
                return scale(row == 0 ? "\(highest)" : "") + " ┤" + colored
            }
        let length = bars.count * barWidth
        let gap = String(repeating: " ", count: max(1, length - first.count - last.count))
        return rows + [
            scale("0") + " ┼" + String(repeating: "─", count: length),
            String(repeating: " ", count: margin) + (bars.count == 1 ? first : first + gap + last),
        ]
    }

    private func scale(_ text: String) -> String {
        String(repeating: " ", count: max(0, margin - 2 - text.count)) + text
    }
}
