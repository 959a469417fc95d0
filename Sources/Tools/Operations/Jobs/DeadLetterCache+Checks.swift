extension DeadLetterCache {
    /// The ids of a service's dead letters.
    func check(
        _ subject: Subject,
        of service: String,
        answering questions: Set<Question>,
        at location: SystemLocation
    ) async throws -> Set<String> {
        try await DeadLetterQueue.withLock(of: service, at: location, timeout: .seconds(5)) { queue, _ in
            let count: Int = try await queue.count() ?? 0
            if isInBackground { try queue.refuseCostlyCheck(count: count) }
            return try await ids(for: subject, of: service, count: count, answering: questions) {
                try await queue.eventIDs()
            }
        }
    }
}

extension DeadLetterQueue {
    /// Throws if reading would take long, or could reach a delivery limit.
    func refuseCostlyCheck(count: Int) throws(JobPlaceReader.Unreadable) {
        if count > 1_000 { throw .init(reason: "it has more than 1,000 dead letters") }
        if hasUnknownLimit { throw .init(reason: "the delivery limit of its dead letters is unknown") }
    }
}
