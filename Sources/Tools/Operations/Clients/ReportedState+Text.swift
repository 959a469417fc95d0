import ServiceKit

extension ReportedState {
    /// The word for tables, pages and messages. Canceled and superseded jobs are stored as `rejected`, so only the detail of their
    /// result distinguishes them.
    func text(detail: String?) -> String {
        guard self == .rejected, let detail else { return rawValue }
        if detail == JobCancellation.detail { return "canceled" }
        return detail.hasPrefix(Supersession.detail) ? "superseded" : rawValue
    }
}
