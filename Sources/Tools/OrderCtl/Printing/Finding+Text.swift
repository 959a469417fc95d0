import Operations
import ServiceKit

extension [Finding] {
    /// Replaces the equal findings of a service's workers with the first one, which then states their number.
    var merged: [Finding] {
        var groups: [[Finding]] = []
        for finding in self {
            if let index = groups.firstIndex(where: { $0[0].hasSameCause(as: finding) }) {
                groups[index].append(finding)
            } else {
                groups.append([finding])
            }
        }
        return groups.map { group in
            var finding: Finding = group[0]
            guard group.count > 1, let instance = finding.instance else { return finding }
            let workers = "\(group.count) workers"
            let namesInstance: Bool = finding.detail.contains(instance)
            finding.detail =
                namesInstance ? finding.detail.replacing(instance, with: workers) : "\(finding.detail) (\(workers))"
            return finding
        }
    }

    /// One line per finding, followed by its remedy; adjacent findings with the same remedy share it.
    var text: String {
        // A longer name does not widen the column.
        let width = Swift.min(map(\.check.count).max() ?? 0, 32)
        let marks: [Finding.State: String] = [.ok: "✓", .warning: "!", .problem: "✗"]
        return
            indices.map { index in
                let finding = self[index]
                let padding = String(repeating: " ", count: Swift.max(0, width - finding.check.count))
                let next = index + 1 < count ? self[index + 1].remedy : nil
                // Programs choose their own connection names, which could contain a line that looks like a remedy.
                let remedy = finding.remedy.flatMap { $0 == next ? nil : "\n  → \(LogText.escaped($0))" } ?? ""
                let text = LogText.escaped("\(finding.check)\(padding)  \(finding.detail)")
                return "\(marks[finding.state] ?? "") \(text)\(remedy)"
            }
            .joined(separator: "\n")
    }
}

extension Finding {
    fileprivate func hasSameCause(as other: Finding) -> Bool {
        guard let cause, instance != other.instance else { return false }
        return check == other.check && state == other.state && cause == other.cause
    }

    /// The detail without the worker's name and the age of its error; nil if the finding is not about one process.
    private var cause: String? {
        instance.map { detail.replacing($0, with: "").replacing(/[0-9]+ s ago/, with: "") }
    }
}
