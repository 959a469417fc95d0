import FoundationEssentials
import ServiceKit

extension SystemLocation {
    /// Runs the body with the database of repairs.
    package func withRepair<Result>(_ body: (DeadLetterRepair) async throws -> Result) async throws -> Result {
        if let note = await noteOnEarlierDiscards() { Progress.note(note) }
        let store = try RepairStore(dashboard.database)
        defer { store.close() }
        let user = ProcessInfo.processInfo.userName
        return try await body(DeadLetterRepair(location: self, store: store, user: user))
    }

    /// The discarded and the edited events; nil if no database of repairs exists.
    func repairHistory() async throws -> RepairHistory? {
        var history: RepairHistory?
        // If a file belongs to another system, none of its ids occurs in this one.
        for database in dashboard.allDatabases {
            guard let part = try await database.withExistingRepairs({ try await RepairHistory($0) }) else { continue }
            if history == nil { history = part } else { history?.add(part) }
        }
        return history
    }

    /// Whether an event that the history lacks was never discarded or edited.
    ///
    /// Many commands create the default file in the current folder, so on another machine, an empty one shows nothing.
    func isComplete(_ history: RepairHistory?) -> Bool {
        guard let history else { return dashboard.source == .systemDirectory }
        return !history.isEmpty || !mayHaveOwnRepairs
    }

    /// Whether the database of repairs is only the default of a folder in which the system does not run.
    private var mayHaveOwnRepairs: Bool {
        let process: ProcessInfo = .processInfo
        return dashboard.source == .currentFolder && !process.isContainer && !process.isDebianPackage
    }

    /// Call this before a discard or an edit.
    package func warnOfOwnRepairs() {
        guard mayHaveOwnRepairs else { return }
        Progress.note(
            "Warning: no program of the system runs in this folder, and DASHBOARD_DATABASE is not set, so discards and edits are "
                + "recorded in \(dashboard.database). If the dashboard has another database, it reports these events as "
                + "missing, and a replay sends them. Set DASHBOARD_DATABASE to the dashboard's database."
        )
    }

    /// Nil unless ``DashboardSettings/earlierDatabase`` has messages that can be restored.
    package func noteOnEarlierDiscards() async -> String? {
        guard let earlier = dashboard.earlierDatabase,
            let messages = try? await earlier.withExistingRepairs({ try await $0.discarded(limit: 1) }),
            !messages.isEmpty
        else { return nil }
        return
            "This system's discarded messages are in \(dashboard.database), but \(earlier) has some, too. If they belong "
            + "to this system, set DASHBOARD_DATABASE=\(earlier) to list or restore them."
    }
}

extension DatabaseLocation {
    /// Runs the body with this database of repairs; nil if it is a file that does not exist.
    func withExistingRepairs<Result>(_ body: (RepairStore) async throws -> Result) async throws -> Result? {
        if case .sqlite(let path) = self, !FileManager.default.fileExists(atPath: path) { return nil }
        let store = try RepairStore(self)
        defer { store.close() }
        return try await body(store)
    }
}
