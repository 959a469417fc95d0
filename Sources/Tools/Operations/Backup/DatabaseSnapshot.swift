import BrokerNode
import FoundationEssentials
import ServiceKit
import SystemPackage

/// Copies one database to a file of a backup, and back.
struct DatabaseSnapshot: Sendable {
    let service: String
    let location: DatabaseLocation
    /// For each run of PostgreSQL's client programs.
    let timeout: Duration

    /// The name of the file in a backup. Its extension shows the engine.
    var file: String {
        switch location {
        case .sqlite: "\(service).db"
        case .postgres: "\(service).dump"
        }
    }

    func hasData() throws -> Bool { try location.hasData() }

    // MARK: - Backup

    func checkBeforeBackup() async throws {
        guard case .postgres(let url, _) = location else { return }
        let server = try PostgreSQLCatalog(url: url).majorVersion()
        let remedy = "install the package postgresql-client-\(server), or put its programs first in the PATH"
        let output = try await run(#"exec pg_dump --version"#, [], failing: "pg_dump cannot be run; \(remedy)")
        let version = output.firstMatch(of: /\(PostgreSQL\) ([0-9]+)/).flatMap { Int($0.1) } ?? 0
        guard version >= server else {
            throw CommandError.settings("pg_dump has version \(version), but the server has \(server); \(remedy).")
        }
    }

    func save(in folder: BackupFolder) async throws {
        let target = folder.path.appending(file).string
        switch location {
        case .sqlite(let path):
            do throws(DatabaseError) {
                try SQLiteFile(path).backUp(to: target)
            } catch {
                guard error.kind != .corrupt else {
                    throw CommandError.unavailable(
                        "\(path) is damaged: \(error.detail). No backup was made; restore an earlier backup."
                    )
                }
                throw CommandError.unavailable("Cannot copy \(path) to \(target): \(error.detail)")
            }
        case .postgres(let url, let schema):
            try await run(
                #"exec pg_dump --no-password --format=custom --lock-wait-timeout=60000 "$@" --dbname="$database""#,
                ["--schema=\"\(schema)\"", "--strict-names", "--file=\(target)"],
                at: url,
                failing: "Cannot back up \(location). For another login, set \(SystemData.variable(of: service))"
            )
        }
    }

    // MARK: - Restore

    func checkBeforeRestore(from folder: BackupFolder) async throws {
        switch location {
        case .sqlite(let path):
            guard !FilePath(path).exists || !SQLiteFile(path).isInUse else {
                throw CommandError.negativeResult("A running program uses \(path); stop all programs first.")
            }
        case .postgres(let url, let schema):
            guard try PostgreSQLCatalog(url: url).mayCreateTables(in: schema) else {
                throw CommandError.settings(
                    "The login may not create tables in \(location); set \(SystemData.variable(of: service))."
                )
            }
            try await run(
                #"command -v psql && exec pg_restore --list "$1""#,
                [folder.path.appending(file).string],
                failing:
                    "Restoring \(file) needs psql, and a pg_restore that is at least as new as the backup's pg_dump"
            )
        }
    }

    /// Replaces the database.
    func restore(from folder: BackupFolder) async throws {
        let source = folder.path.appending(file).string
        switch location {
        case .sqlite(let path):
            let (target, directory) = (FilePath(path), FilePath(path).removingLastComponent())
            if !directory.isEmpty { try PrivateFile.createDirectory(directory) }
            let copy = FilePath("\(path).new")
            try copy.removeIfPresent()
            try FileManager.default.copyItem(atPath: source, toPath: copy.string)
            try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: copy.string)
            try copy.synchronize()
            // SQLite would apply the log of the old database to the new one.
            for suffix in ["", "-wal", "-shm", "-journal"] { try FilePath(path + suffix).removeIfPresent() }
            try FileManager.default.moveItem(atPath: copy.string, toPath: target.string)
            try directory.synchronize()
        case .postgres(let url, let schema):
            let owner = try PostgreSQLCatalog(url: url).clear(schema, keeping: ErasedOrders.table)
            // Through psql, because pg_restore 17 sets a parameter that older servers refuse. The script of pg_restore
            // ends with the only COMMIT, so a part of it has no effect. Terse errors contain no rows.
            try await run(
                #"""
                pg_restore --single-transaction --clean --if-exists --no-owner --no-privileges --no-tablespaces \
                    --file=- "$@" |
                sed '1,30{/^SET transaction_timeout = 0;$/d}' |
                psql --no-password --no-psqlrc --quiet --output=/dev/null --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse \
                    --dbname="$database"
                """#,
                ["--schema=\(schema)"] + (owner.map { ["--role=\($0)"] } ?? []) + [source],
                at: url,
                failing: "Cannot restore \(location)"
            )
        }
    }

    /// Runs a script with PostgreSQL's client programs, and returns its output. In the script, `$database` is the URL
    /// without the password, because all users can read the arguments of a process.
    @discardableResult
    func run(
        _ script: String,
        _ arguments: [String],
        at url: String? = nil,
        failing problem: String
    ) async throws -> String {
        var environment = ["PGCONNECT_TIMEOUT": "10"].merging(ProcessInfo.processInfo.environment) { $1 }
        if let (address, password) = url.map({ PostgreSQLCatalog(url: $0).separatingPassword }) {
            guard !address.contains("sslpassword=") else {
                throw CommandError.settings(
                    "sslpassword would be visible in the list of processes; move it to a connection service file."
                )
            }
            environment["database"] = address
            if let password { environment["PGPASSWORD"] = password.percentDecoded }
        }
        let (output, errors) = (OutputLines(), OutputLines())
        let process = try await ChildProcess.start(
            ChildCommand(
                executable: "/bin/bash",
                arguments: ["--norc", "-o", "pipefail", "-c", script, "orderctl"] + arguments,
                environment: environment,
                output: .streams(output: { output.append($0) }, error: { errors.append($0) })
            )
        )
        let exit = await process.waitForExit(within: timeout)
        if exit == nil { await process.kill() }
        try Task.checkCancellation()
        guard exit == .code(0) else {
            // Some errors quote a long statement.
            let details = errors.all.prefix(5).map { "\n  \($0.shortened(to: 300))" }.joined()
            let ending = exit?.description ?? "not finished after \(timeout.text); to wait longer, set BACKUP_TIMEOUT"
            throw CommandError.unavailable("\(problem) (\(ending)).\(details)")
        }
        return output.all.joined(separator: "\n")
    }
}

extension SystemData {
    func snapshot(of service: String) throws -> DatabaseSnapshot {
        DatabaseSnapshot(service: service, location: try database(of: service), timeout: location.backupTimeout)
    }
}
