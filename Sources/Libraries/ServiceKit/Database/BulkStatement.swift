/// A statement whose argument `$1` is a JSON array, so that one prepared statement handles any number of keys.
package struct BulkStatement: Sendable {
    /// The parts of the statement that differ between the engines.
    package struct Input {
        fileprivate let isPostgreSQL: Bool

        /// Follows a column, and checks whether it is in a ``SQLValue/list(_:)``.
        package var isListed: String {
            isPostgreSQL
                ? "= ANY(ARRAY(SELECT json_array_elements_text($1::json)))" : "IN (SELECT value FROM json_each($1))"
        }
    }

    private let sqlite: String
    private let postgreSQL: String

    package init(_ sql: (Input) -> String) {
        sqlite = sql(Input(isPostgreSQL: false))
        postgreSQL = sql(Input(isPostgreSQL: true))
    }

    package func sql(for transaction: Transaction) -> String { transaction.isPostgreSQL ? postgreSQL : sqlite }
}

extension Transaction {
    /// Runs statements that each look up a list of keys, in one round trip, and returns the rows of each.
    package func lookUp(_ lookups: (statement: BulkStatement, keys: [String])...) throws(DatabaseError) -> [[Row]] {
        let needed = lookups.filter { !$0.keys.isEmpty }
        var results = try query(
            all: needed.map { lookup throws(DatabaseError) in
                (lookup.statement.sql(for: self), [try .list(lookup.keys)])
            }
        )[...]
        return lookups.map { $0.keys.isEmpty ? [] : results.removeFirst() }
    }
}
