import Operations
import ServiceKit

extension [Finding] {
    /// One line per finding, followed by its remedy; adjacent findings with the same remedy share it.
    var text: String {
        // A longer name does not widen the column.
        let width = Swift.min(map(\.check.count).max() ?? 0, 32)
        return
            indices.map { index in
                let finding = self[index]
                let padding = String(repeating: " ", count: Swift.max(0, width - finding.check.count))
                let next = index + 1 < count ? self[index + 1].remedy : nil
                // Programs choose their own connection names, which could contain a line that looks like a remedy.
                let remedy = finding.remedy.flatMap { $0 == next ? nil : "\n  → \(LogText.escaped($0))" } ?? ""
                let text = LogText.escaped("\(finding.check)\(padding)  \(finding.detail)")
                return "\(finding.state.symbol) \(text)\(remedy)"
            }
            .joined(separator: "\n")
    }
}
