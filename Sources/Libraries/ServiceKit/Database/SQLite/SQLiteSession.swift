import FoundationEssentials
import GRDB
import GRDBSQLite

/// Runs statements on one connection, on its thread.
final class SQLiteSession: WritingSession {
    private let connection: GRDB.Database
    private(set) var rollbackCause: DatabaseError?

    init(connection: GRDB.Database) {
        self.connection = connection
    }

    var isInTransaction: Bool { connection.isInsideTransaction }
    var hasOutdatedStatements: Bool { false }

    func begin(_ lock: WriteLock) throws(DatabaseError) {
        rollbackCause = nil
        try run("BEGIN IMMEDIATE TRANSACTION", during: .begin)
    }

    func commit() throws(DatabaseError) { try run("COMMIT TRANSACTION", during: .commit) }
    func rollback() { try? connection.rollback() }
    func flush() {}

    /// GRDB's own methods prepare these statements each time.
    private func run(_ sql: String, during operation: DatabaseError.Operation) throws(DatabaseError) {
        do {
            try connection.cachedStatement(sql: sql).execute()
        } catch {
            throw DatabaseError(translating: error, during: operation)
        }
    }

    func execute(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> Int {
        _ = try query(sql, arguments)
        return connection.changesCount
    }

    func query(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> [Row] {
        // If the caller has ignored the error that caused a rollback, SQLite would commit this statement on its own.
        guard isInTransaction else { throw rollbackCause ?? .rolledBack }
        try rejectNUL(in: arguments)
        do {
            let statement = try connection.cachedStatement(sql: sql)
            defer {
                unsafe sqlite3_reset(statement.sqliteStatement)
                unsafe sqlite3_clear_bindings(statement.sqliteStatement)
            }
            try bind(arguments, to: statement)
            return try rows(of: statement)
        } catch {
            let failure = DatabaseError(translating: error, during: .statement)
            if !isInTransaction { rollbackCause = failure }
            throw failure
        }
    }

    // The next two methods call SQLite directly. In a profile of `Config/bench flow`, GRDB's `StatementArguments` and
    // cursors took about as much time as SQLite itself.

    /// SQLite reads `$2` as a name and numbers the parameters by first appearance, so the name selects the argument:
    /// https://www.sqlite.org/lang_expr.html#varparam
    private func bind(_ arguments: [SQLValue], to statement: Statement) throws {
        let handle = unsafe statement.sqliteStatement
        let mismatch = DatabaseError(.misuse, during: .statement, "the arguments do not match the placeholders")
        var highest = 0
        for parameter in stride(from: 1, through: unsafe sqlite3_bind_parameter_count(handle), by: 1) {
            var number = Int(parameter)
            if let name = unsafe sqlite3_bind_parameter_name(handle, parameter) {
                number = Int(unsafe String(cString: name + 1)) ?? number
            }
            guard arguments.indices.contains(number - 1) else { throw mismatch }
            let code = unsafe arguments[number - 1].databaseValue.bind(to: handle, at: parameter)
            guard code == SQLITE_OK else { throw failure(code) }
            highest = max(highest, number)
        }
        guard highest == arguments.count else { throw mismatch }
    }

    private func rows(of statement: Statement) throws -> [Row] {
        let handle = unsafe statement.sqliteStatement
        var rows: [Row] = []
        while case let code = unsafe sqlite3_step(handle), code != SQLITE_DONE {
            guard code == SQLITE_ROW else { throw failure(code) }
            let columns = statement.columnNames
            let values = columns.indices.map {
                SQLValue(unsafe DatabaseValue(sqliteStatement: handle, index: CInt($0)))
            }
            rows.append(Row(columns: columns, values: values))
        }
        return rows
    }

    private func failure(_ code: CInt) -> GRDB.DatabaseError {
        GRDB.DatabaseError(resultCode: ResultCode(rawValue: code), message: connection.lastErrorMessage)
    }
}

extension SQLValue {
    fileprivate var databaseValue: DatabaseValue {
        switch self {
        case .integer(let integer): integer.databaseValue
        case .text(let text): text.databaseValue
        case .blob(let bytes): Data(bytes).databaseValue
        case .real(let real): real.databaseValue
        case .null: .null
        }
    }

    fileprivate init(_ value: DatabaseValue) {
        switch value.storage {
        case .null: self = .null
        case .int64(let integer): self = .integer(integer)
        case .double(let real): self = .real(real)
        case .string(let text): self = .text(text)
        case .blob(let data): self = .blob([UInt8](data))
        }
    }
}
