import Synchronization

/// Passes the items of concurrent callers to one function, so that a batch needs as few statements as a single item.
///
/// One batch is written at a time, with the items that arrived during the previous batch. If no batch is running, an item is
/// written at once. If the function throws, each half of the batch is written separately, until the error concerns one item.
public final class BatchedWrite<Item: Sendable, Output: Sendable>: Sendable {
    /// Thrown to roll back a batch of several items. The items marked as suspects are then written one by one, after the others.
    struct Suspects: Error {
        let isSuspect: [Bool]
    }

    /// A class, because generic code copies a struct or a tuple slowly.
    private final class Entry: Sendable {
        let item: Item
        let size: Int
        let keys: [String]
        let result: Mutex<Result<Output, any Error>?> = Mutex(nil)
        private let caller: Caller

        init(_ item: Item, size: Int, keys: [String], of caller: Caller) {
            self.item = item
            self.size = size
            self.keys = keys
            self.caller = caller
        }

        func finish(with result: Result<Output, any Error>) {
            self.result.withLock { $0 = result }
            caller.countResult()
        }
    }

    private struct State {
        var waiting: [Entry] = []
        /// Parts of a failed batch; the next one is last.
        var retries: [[Entry]] = []
        /// The batch that is being written; nil until its lock or its transaction needs the items.
        var current: [Entry]?
        var isRunning: Bool = false
    }

    private static var itemLimit: Int { 256 }
    /// A batch ends with the item that exceeds this size, so that it holds its lock only briefly.
    private static var byteLimit: Int { 1 << 20 }
    private static var waitingLimit: Int { 10_000 }

    private let database: Database
    private let isBackground: Bool
    private let size: @Sendable (Item) -> Int
    private let sizeLimit: @Sendable () -> Int
    private let keys: (@Sendable (Item) -> [String])?
    private let body: @Sendable ([Item], Transaction) throws -> [Output]
    private let state: Mutex<State> = Mutex(State())

    /// Describes the write. A batch has at most 256 items.
    ///
    /// - Parameters:
    ///   - database: The database to write to.
    ///   - size: The approximate number of bytes of an item; a batch ends after 1 MiB.
    ///   - keys: Locks only these keys instead of the whole service. No two items of a batch then share a key.
    ///   - body: Returns one output for each item, in the same order. The rules of `Database.write` apply, except that
    ///     the functions of `Transaction.onCommit` run on the database's thread.
    public init(
        _ database: Database,
        size: @escaping @Sendable (Item) -> Int = { _ in 0 },
        keys: (@Sendable (Item) -> [String])? = nil,
        _ body: @escaping @Sendable ([Item], Transaction) throws -> [Output]
    ) {
        self.database = database
        self.size = size
        self.keys = keys
        self.body = body
        sizeLimit = { Self.byteLimit }
        isBackground = false
    }

    /// Describes a write for which no client waits. Each batch lets the other waiting writes commit first.
    ///
    /// - Parameter sizeLimit: Is called once for each new batch, which ends with the item that reaches this size.
    package init(
        inBackgroundOf database: Database,
        size: @escaping @Sendable (Item) -> Int,
        sizeLimit: @escaping @Sendable () -> Int,
        _ body: @escaping @Sendable ([Item], Transaction) throws -> [Output]
    ) {
        self.database = database
        self.size = size
        self.sizeLimit = sizeLimit
        self.body = body
        keys = nil
        isBackground = true
    }

    /// Writes an item, and returns its output after the commit is on disk. Throws like `Database.write`.
    public func write(_ item: Item, timeout: Duration? = nil) async throws -> Output {
        try await write(contentsOf: [item], timeout: timeout)[0].get()
    }

    /// Writes several items, and returns the output or the error of each.
    ///
    /// - Throws: `DatabaseError` if the database was unavailable for all items.
    package func write(contentsOf items: [Item], timeout: Duration? = nil) async throws -> [Result<Output, any Error>] {
        guard !items.isEmpty else { return [] }
        var entries: [Entry] = []
        try await database.reply(within: timeout, or: .writeTimeout) { (reply: Reply<Void>) in
            let caller = Caller(reply, count: items.count)
            for item in items { entries.append(Entry(item, size: size(item), keys: keys?(item) ?? [], of: caller)) }
            let wasRunning: Bool? = state.withLock { state in
                guard state.waiting.count < Self.waitingLimit else { return nil }
                state.waiting += entries
                return exchange(&state.isRunning, with: true)
            }
            if wasRunning == nil { reply.fail(with: .tooManyWrites(Self.waitingLimit)) }
            if wasRunning == false { start() }
        }
        var results: [Result<Output, any Error>] = []
        var outages: [DatabaseError] = []
        for entry in entries {
            guard let result = entry.result.withLock({ $0.take() }) else {
                throw DatabaseError.wrongCount(results.count, for: items.count)
            }
            results.append(result)
            guard case .failure(let error as DatabaseError) = result else { continue }
            database.record(error)
            if error.isOutage { outages.append(error) }
        }
        if outages.count == items.count { throw outages[0] }
        return results
    }

    private func start() {
        guard keys != nil else { return enqueue(.exclusive) }
        // Unstructured because the batch belongs to no single caller.
        Task {
            await gatherItems()
            // SQLite ignores the lock, so its batch can still grow while it waits for the writer.
            if case .sqlite = database.location { return enqueue(.exclusive) }
            enqueue(.keys(batch().flatMap { $0.keys }))
        }
    }

    /// Yields until no more items arrive, because a commit resumes many callers at once. Otherwise, the first caller's
    /// item would be a batch of its own, which lowers the notification worker's rate in `Config/bench scale`.
    private func gatherItems() async {
        var count = 0
        while case let waiting = state.withLock({ $0.waiting.count }), waiting > count, waiting < Self.itemLimit {
            count = waiting
            await Task.yield()
        }
    }

    /// Queues the write of the next batch. The batch is formed only after the lock is taken, so it includes the items
    /// that arrive until then. The exception is a lock on keys, for which `start` has already formed the batch.
    private func enqueue(_ lock: WriteLock) {
        let write = PendingWrite(lock, isBackground: isBackground) { [self] transaction in
            let items = batch().map { $0.item }
            let outputs = try body(items, transaction)
            guard outputs.count == items.count else { throw DatabaseError.wrongCount(outputs.count, for: items.count) }
            return outputs
        } completion: { [self] in
            finish($0, lock)
        }
        database.enqueue(write)
    }

    private func batch() -> [Entry] {
        state.withLock { state in
            if let current = state.current { return current }
            let batch = state.retries.popLast() ?? take(from: &state.waiting)
            state.current = batch
            return batch
        }
    }

    private func take(from waiting: inout [Entry]) -> [Entry] {
        var batch: [Entry] = []
        var rest: [Entry] = []
        var size = 0
        let limit: Int = sizeLimit()
        var taken: Set<String> = []
        for entry in waiting {
            let isFull = batch.count == Self.itemLimit || size >= limit
            guard !isFull, taken.isDisjoint(with: entry.keys) else {
                rest.append(entry)
                continue
            }
            batch.append(entry)
            size += entry.size
            taken.formUnion(entry.keys)
        }
        waiting = rest
        return batch
    }

    private func finish(_ result: Result<Committed<[Output]>, any Error>, _ lock: WriteLock) {
        let batch = batch()
        var retries: [[Entry]] = []
        switch result {
        case .success(let (outputs, actions)):
            for action in actions { action() }
            for index in batch.indices { batch[index].finish(with: .success(outputs[index])) }
        case .failure(let error as Suspects):
            let entries = zip(batch, error.isSuspect)
            retries =
                entries.filter { $1 }.reversed().map { entry, _ in [entry] } + [
                    entries.filter { !$1 }.map { entry, _ in entry }
                ]
        case .failure(let error as DatabaseError) where !error.mayBeDueToOneItem:
            let others: [Entry] = state.withLock { state in
                guard lock.blocksOthers(with: error) else { return [] }
                return exchange(&state.retries, with: []).flatMap(\.self) + exchange(&state.waiting, with: [])
            }
            for entry in batch + others { entry.finish(with: .failure(error)) }
        case .failure(let error) where batch.count == 1: batch[0].finish(with: .failure(error))
        case .failure: retries = [Array(batch[(batch.count / 2)...]), Array(batch[..<(batch.count / 2)])]
        }
        let continues = state.withLock { state in
            state.current = nil
            state.retries += retries.filter { !$0.isEmpty }
            state.isRunning = !state.retries.isEmpty || !state.waiting.isEmpty
            return state.isRunning
        }
        if continues { start() }
    }
}

/// Resumes a caller after each of its items has a result.
private final class Caller: Sendable {
    private let reply: Reply<Void>
    private let missing: Atomic<Int>

    init(_ reply: Reply<Void>, count: Int) {
        self.reply = reply
        missing = Atomic(count)
    }

    func countResult() {
        if missing.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 { _ = reply.resume(with: .success(())) }
    }
}

extension DatabaseError {
    /// Whether one item may have caused the error, so that splitting the batch can help. This includes two errors that
    /// look like an outage: a slow item can exceed the server's statement timeout, or its timeout for idle
    /// transactions, which ends the connection.
    fileprivate var mayBeDueToOneItem: Bool {
        guard isOutage || kind == .closed else { return true }
        return operation == .statement && (kind == .unavailable || hasSQLState("57014"))
    }

    static func wrongCount(_ results: Int, for items: Int) -> DatabaseError {
        DatabaseError(.misuse, during: .statement, "a batch of \(items) needs as many results, but got \(results)")
    }
}
