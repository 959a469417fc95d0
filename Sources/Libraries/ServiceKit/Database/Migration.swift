/// One step in the history of a schema. Steps run in order, each once per database. Never change a released one.
public struct Migration: Sendable {
    /// Unique in the database, for example `orders-1`.
    public let name: String
    /// One or more statements, separated by semicolons.
    public let sql: String
    /// Nil if PostgreSQL runs a translation of ``sql``.
    let postgreSQL: String?

    /// Describes a step in SQLite's dialect; nothing runs yet.
    ///
    /// For PostgreSQL, the types `INTEGER`, `REAL` and `BLOB` are translated, an `INTEGER PRIMARY KEY` becomes an
    /// identity column, and `WITHOUT ROWID` and `AUTOINCREMENT` are removed.
    public init(_ name: String, sql: String) {
        self.name = name
        self.sql = sql
        postgreSQL = nil
    }

    /// Describes a step with statements for each engine, which run unchanged and may be empty.
    public init(_ name: String, sqlite: String, postgreSQL: String) {
        self.name = name
        sql = sqlite
        self.postgreSQL = postgreSQL
    }
}

extension Migration {
    /// The migration that creates the tables of `orderctl database copy`.
    package static let copyName: String = "database-copy"
    /// No current program has these, but a database from commit 753b093 or from a copy does.
    static let formerNames: Set<String> = ["event-log-2-orders", "outbox-lease-1", "suspect-journal-1", copyName]

    /// Removes repetitions, and throws if migrations with one name differ in more than white space.
    static func distinct(_ migrations: [Migration]) throws(DatabaseError) -> [Migration] {
        var result: [Migration] = []
        for migration in migrations {
            guard let earlier = result.first(where: { $0.name == migration.name }) else {
                result.append(migration)
                continue
            }
            guard earlier.words == migration.words else {
                let detail = "two different migrations have the name \(migration.name), in the program or its libraries"
                throw DatabaseError(.misuse, during: .migrate, detail)
            }
        }
        return result
    }

    private var words: [[Substring]?] { [sql, postgreSQL].map { $0?.split(whereSeparator: \.isWhitespace) } }

    /// The error of one of its statements, with its name.
    func failure(_ error: DatabaseError) -> DatabaseError {
        let detail: String = "the migration \(name) failed: \(error.detail)"
        var failure: DatabaseError = DatabaseError(error.kind, during: .migrate, detail)
        failure.sqlState = error.sqlState
        return failure
    }

    /// Makes PostgreSQL compare the indexed text columns of tables as bytes, as SQLite does. Paging needs this order of
    /// the ids; in Danish, for example, `aa` follows `z`.
    public static func comparingBytes(_ name: String, in tables: [String]) -> Migration {
        Migration(name, sqlite: "", postgreSQL: byteOrder(of: tables))
    }

    /// The statement of ``comparingBytes(_:in:)``.
    package static func byteOrder(of tables: [String]) -> String {
        let names = tables.map { "'\($0.replacing("'", with: "''"))'" }.joined(separator: ", ")
        return """
            DO $do$
            DECLARE
                change TEXT;
            BEGIN
                FOR change IN
                    SELECT format('ALTER TABLE %s ', attrelid::regclass)
                        || string_agg(format('ALTER %I TYPE TEXT COLLATE "C"', attname), ', ')
                    FROM pg_attribute
                    WHERE attrelid IN (SELECT to_regclass(quote_ident(name)) FROM unnest(ARRAY[\(names)]::TEXT[]) AS name)
                        AND atttypid = 'text'::regtype
                        AND EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND attnum = ANY(indkey))
                    GROUP BY attrelid
                LOOP
                    BEGIN
                        EXECUTE change;
                    -- A view uses the column. The data must still open, and most collations order the ids as bytes do.
                    EXCEPTION WHEN feature_not_supported THEN NULL;
                    END;
                END LOOP;
            END
            $do$
            """
    }
}
