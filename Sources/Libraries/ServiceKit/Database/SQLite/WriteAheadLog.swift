import Dispatch
import GRDB
import GRDBSQLite
import Synchronization

/// Copies the write-ahead log into the database file, in place of SQLite's automatic checkpoints.
///
/// Before SQLite 3.51.3, committed rows are lost if another connection restarts the log while a checkpoint begins:
/// https://www.sqlite.org/wal.html#walresetbug. Only a write restarts it, so a second connection holds the write lock
/// during each checkpoint. The mode `FULL` is not enough, because it continues without that lock if it cannot get it.
///
/// The checkpoint that SQLite runs when the last connection closes is safe, because it locks the whole file.
final class WriteAheadLog: Sendable {
    /// 16 MB. With SQLite's default of 4 MB, frequently written pages are copied four times as often.
    private static let pageLimit: CInt = 4_000
    /// The size to which the file is cut when the log restarts; a little more than it usually reaches.
    static let fileLimit: Int = 20 << 20

    /// Only holds locks, and does not wait for them.
    private let locking: DatabaseQueue
    private let isLarge: Atomic<Bool> = Atomic(false)

    /// - Parameter pool: It must not commit after this object is released.
    init(of pool: DatabasePool) throws {
        var configuration = pool.configuration
        configuration.allowsUnsafeTransactions = true
        locking = try DatabaseQueue(path: pool.path, configuration: configuration)
        try locking.inDatabase { try $0.execute(sql: "PRAGMA busy_timeout = 0") }
        pool.writeWithoutTransaction { connection in
            _ = unsafe sqlite3_wal_hook(
                connection.sqliteConnection,
                { context, _, _, pages in
                    guard pages >= WriteAheadLog.pageLimit, let context = unsafe context else { return SQLITE_OK }
                    let log = unsafe Unmanaged<WriteAheadLog>.fromOpaque(context).takeUnretainedValue()
                    log.isLarge.store(true, ordering: .relaxed)
                    return SQLITE_OK
                },
                Unmanaged.passUnretained(self).toOpaque()
            )
        }
    }

    /// Call this after each commit.
    func checkpointIfLarge(on writer: GRDB.Database) {
        if isLarge.exchange(false, ordering: .relaxed) { checkpoint(on: writer) }
    }

    /// Does nothing while another process has the write lock; the checkpoint is then left to that process.
    func checkpoint(on writer: GRDB.Database) {
        try? locking.inTransaction(.immediate) { _ in
            try writer.checkpoint(.passive)
            return .rollback
        }
    }

    /// Copies the whole log and empties its file. Call this on the writer's thread.
    ///
    /// This mode must take the write lock itself. Before it continues without the lock, a read begins: as long as that
    /// lasts, either the log cannot restart, or no page can be copied.
    func truncate(timeout: Duration) throws {
        let deadline = ContinuousClock.now + timeout
        var configuration = Configuration()
        configuration.busyMode = .callback { [locking] _ in
            guard ContinuousClock.now < deadline else {
                try? locking.inDatabase { try $0.execute(sql: "BEGIN; SELECT COUNT(*) FROM sqlite_master") }
                return false
            }
            _ = DispatchSemaphore(value: 0).wait(timeout: .now() + 0.002)
            return true
        }
        defer { try? locking.inDatabase { if $0.isInsideTransaction { try $0.rollback() } } }
        try DatabaseQueue(path: locking.path, configuration: configuration)
            .inDatabase { _ = try $0.checkpoint(.truncate) }
    }

    func close() { try? locking.close() }
}
