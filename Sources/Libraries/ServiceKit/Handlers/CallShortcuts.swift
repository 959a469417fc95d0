/// Lets an external handler skip steps that cost more than a short call. The mode `jobs` supplies them; see `HTTPJobs`.
protocol CallShortcuts: Sendable {
    /// Set if the current task has a thread of its own. The handler then runs on it, and must enforce its own timeout.
    var executor: (any TaskExecutor)? { get }

    /// False if the event may have a receipt.
    func isKnownAsNew(_ eventID: String) async -> Bool

    /// The result of an event that needs no call.
    func supersedingResult(of event: EventEnvelope) async -> HandlerResult?

    /// Nil if the caller must store the receipt now.
    func deferReceipt(_ result: HandlerResult, of attempt: RunningAttempts.Attempt) -> HandlerReport.Commit?
}
