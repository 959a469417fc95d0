extension Worker {
    /// Decides about an event for whose type this worker has no handler. Usually, the service ignores that type.
    func resultWithoutHandler(_ event: EventEnvelope) async -> HandlerRun {
        // A timer is retried, because during an upgrade, a newer worker may have set it. The exception is a periodic job whose
        // entry was removed from `endpoint.schedule`, which ends like any other event.
        if event.isTimer, await !isPeriodicJob(event) {
            return .returned(.retry("the worker has no handler for \(event.type)"))
        }
        // The event is passed on if another worker of this service has the handler, or if that is unknown.
        guard await definition.isHandledElsewhere(event.type) == false else { return .otherWorker }
        if !event.needsHandler {
            guard !event.isTimer else { return .unknownType }
            guard let isJob = await definition.isJobOfRemovedType(event) else { return .otherWorker }
            guard isJob else { return .unknownType }
        }
        // This job is a retry, a replay, or left over from a removed type, so a client or an operator is waiting for its result.
        // It becomes a dead letter, unless a receipt shows that it has finished or was canceled.
        do {
            let receipt: HandlerResult? = try await definition.receipt(event.id)
            return .returned(receipt ?? .deadLetter("no worker of this service handles \(event.type)"))
        } catch {
            // The receipt cannot be read, so the job is passed on, and checked again when it returns.
            return .otherWorker
        }
    }

    private func isPeriodicJob(_ event: EventEnvelope) async -> Bool {
        guard definition.hasScheduleSetting else { return false }
        let isRun = try? await database.read(timeout: .seconds(5)) { try RepeatingTimer.isRegularRun(event.id, in: $0) }
        return isRun == true
    }
}
