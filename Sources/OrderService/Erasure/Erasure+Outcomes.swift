import OrderEvents
import ServiceKit

extension Erasure {
    /// The result or the error of an entry, without the person's data.
    ///
    /// - Parameter isOwn: Whether the job is the person's. Its text can then name the person in any way.
    func redactedDetail(of entry: JourneyEntry, isOwn: Bool) -> String? {
        guard let detail = entry.detail else { return nil }
        guard entry.state.isFinal else { return redacted(error: detail, of: entry.service, isOwn: isOwn) }
        let isImpersonal =
            Self.servicesWithImpersonalResults.contains(entry.service) || detail == JobCancellation.detail
        return isOwn && !isImpersonal ? Self.placeholder : redacted(detail, isOwn: isOwn)
    }
}
