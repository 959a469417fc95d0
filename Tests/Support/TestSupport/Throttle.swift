/// Limits the number of tasks that do something at the same time.
actor Throttle {
    private var free: Int
    private var waiting: [CheckedContinuation<Void, Never>] = []

    init(limit: Int) {
        free = limit
    }

    /// Waits for a turn, and runs the body. The timeouts of the other bodies limit the wait.
    nonisolated func run<Result>(hasPriority: Bool = false, _ body: () async throws -> Result) async throws -> Result {
        await enter(hasPriority: hasPriority)
        do {
            let result = try await body()
            await leave()
            return result
        } catch {
            await leave()
            throw error
        }
    }

    private func enter(hasPriority: Bool) async {
        guard free == 0 else { return free -= 1 }
        await withCheckedContinuation { waiting.insert($0, at: hasPriority ? 0 : waiting.count) }
    }

    private func leave() {
        if waiting.isEmpty { free += 1 } else { waiting.removeFirst().resume() }
    }
}
