import Operations
import OrderEvents

extension DashboardPages {
    /// `/failures`
    func failuresPage(_ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        let repairs = try await Repairs(store, root: address.root, mayChange: address.mayChange)
        var problems: [Problems.Problem] = []
        let list: FailureList = try await failures(state, root: address.root, &problems)
        let regions = [region("replays", repairs), region("failures", list)]
        return Page(title: "Failures", section: "failures", regions: regions, problems: problems)
    }

    private func failures(
        _ state: SystemMonitor.State,
        root: String,
        _ problems: inout [Problems.Problem]
    ) async throws -> FailureList {
        var services: [FailureList.Service] = []
        for service in state.services where service.dead > 0 {
            var groups: [FailureGroup] = []
            do {
                groups = try await monitor.failures(of: service.name)
            } catch let error as CommandError {
                problems.append(Problems.Problem(error.message))
            }
            let references = try await references(
                of: groups.prefix(100).flatMap { $0.letters.prefix(GroupSummary.named) }
            )
            services.append(
                FailureList.Service(
                    name: service.name,
                    count: counted(service.dead, "dead letter"),
                    groups: groups.map { GroupSummary($0, references: references) }
                )
            )
        }
        // A queue without a leader appears to be empty, and only the management API shows that it has none.
        let isKnown: Bool = !state.isManagementSilent && state.services.allSatisfy { $0.isCounted && !$0.hasOutage }
        return FailureList(services: services, isEmpty: services.isEmpty && isKnown, root: root)
    }
}

struct FailureList {
    struct Service {
        let name: String
        let count: String
        let groups: [GroupSummary]
    }

    let services: [Service]
    let isEmpty: Bool
    let root: String
}

/// Replays, discarded messages, and who did what.
struct Repairs {
    struct Replay {
        let id: String
        let service: String
        let cause: String
        let isRunning: Bool
        let note: String
        let user: String
    }

    struct Discarded {
        let id: String
        let at: String
        let service: String
        let type: String
    }

    struct Action {
        let at: String
        let user: String
        let text: String
    }

    let root: String
    let replays: [Replay]
    let hasReplays: Bool
    let discarded: [Discarded]
    let hasDiscarded: Bool
    let actions: [Action]
    let hasActions: Bool
    let mayChange: Bool

    init(_ store: RepairStore, root: String, mayChange: Bool) async throws {
        self.mayChange = mayChange
        self.root = root
        replays = try await store.replays()
            .map { replay in
                Replay(
                    id: replay.id,
                    service: replay.service,
                    cause: replay.cause,
                    isRunning: replay.state == .running,
                    note: replay.note,
                    user: replay.user
                )
            }
        hasReplays = !replays.isEmpty
        discarded = try await store.discarded(limit: 20).map(Discarded.init)
        hasDiscarded = !discarded.isEmpty
        actions = try await store.actions().map { Action(at: $0.at.text.readableTime, user: $0.user, text: $0.text) }
        hasActions = !actions.isEmpty
    }
}

extension Repairs.Discarded {
    init(_ discarded: RepairStore.Discarded) {
        id = discarded.id
        at = (UUIDv7(discarded.id)?.timestamp.text ?? "").readableTime
        service = discarded.service
        type = discarded.message.properties["type"] ?? "unknown type"
    }
}
