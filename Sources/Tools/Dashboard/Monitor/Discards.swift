import Operations
import OrderEvents
import ServiceKit

/// Finds the dead letters that were discarded. An open page is rendered every second, so it reads them again only after an
/// operator's action.
actor Discards {
    private var known: (history: RepairHistory, lastAction: Timestamp?)?

    /// Nil if the entries have no dead letter, or if the database cannot be read. A dead letter is then shown as
    /// failed instead of discarded, and the page *Failures* reports the error.
    func history(for entries: [Journey.Entry], in store: RepairStore) async -> RepairHistory? {
        guard entries.contains(where: { $0.state == .deadLettered }), let actions = try? await store.actions() else {
            return nil
        }
        if let known, known.lastAction == actions.first?.at { return known.history }
        known = (try? await RepairHistory(store)).map { ($0, actions.first?.at) }
        return known?.history
    }
}

extension Journey.Entry {
    /// False if the event was replayed after its discard, and has failed again.
    func isDiscarded(_ repairs: RepairHistory?) -> Bool {
        guard state == .deadLettered, let time = repairs?.timeOfDiscard(of: eventId ?? "", for: service) else {
            return false
        }
        return time >= at
    }
}
