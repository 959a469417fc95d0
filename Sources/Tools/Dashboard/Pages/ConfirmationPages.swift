import HTTPTypes
import Operations
import ServiceKit

/// The second step of the actions in the lists of *Failures*. Those lists move, so a button in a row could receive a click
/// that was meant for another row.
extension DashboardPages {
    /// For the template `confirm`.
    private struct Confirmation {
        let root: String
        /// What the action applies to.
        let subject: String
        let effect: String
        /// Where the form is sent.
        let path: String
        let id: String
        /// Nil if the action is not possible.
        let button: String?
    }

    /// `/replays/<id>/stop`
    func stopReplayPage(_ address: PageAddress) async throws -> Page {
        guard let replay = try await store.replays(limit: 1_000).first(where: { $0.id == address.path[1] }) else {
            throw HTTPProblem(.notFound, "There is no replay with this id.")
        }
        let isRunning: Bool = replay.state == .running
        let confirmation = Confirmation(
            root: address.root,
            subject: "\(replay.service), \(replay.cause): \(replay.note) (started by \(replay.user))",
            effect: isRunning
                ? "The messages that were not replayed yet remain dead letters." : "This replay has ended.",
            path: "replays/\(replay.id)/stop",
            id: replay.id,
            button: isRunning && address.mayChange ? "Stop the replay" : nil
        )
        return Page(title: "Stop a replay", section: "failures", regions: [region("confirm", confirmation)])
    }

    /// `/restore?id=<id>`
    func restorePage(_ address: PageAddress) async throws -> Page {
        guard let id = address.query["id"], let discarded = try await store.discarded(id: id, limit: 1).first else {
            throw HTTPProblem(.notFound, "This message was restored already, or was discarded more than a week ago.")
        }
        let row = Repairs.Discarded(discarded)
        let confirmation = Confirmation(
            root: address.root,
            subject: "\(row.service), \(row.type), discarded at \(row.at)",
            effect: "The message becomes a dead letter again. It is handled only if you replay it.",
            path: "restore",
            id: id,
            button: address.mayChange ? "Restore the message" : nil
        )
        return Page(title: "Restore a message", section: "failures", regions: [region("confirm", confirmation)])
    }
}
