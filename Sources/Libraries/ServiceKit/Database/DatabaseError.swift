/// A failure of the database.
public struct DatabaseError: Error, Hashable, Sendable {
    /// What happened. Except for `outcomeUnknown`, nothing was written.
    public enum Kind: Hashable, Sendable {
        /// Another process holds the lock, or too many writes are waiting.
        case busy
        /// PostgreSQL reported a deadlock or a serialization failure.
        case conflict
        /// The disk is full, or the file has reached its size limit.
        case full
        /// The file or its directory cannot be written.
        case readOnly
        /// The data violates a rule of the schema.
        case constraint
        /// The file is damaged, or it is not a database.
        case corrupt
        /// The file cannot be opened or read, or memory ran out.
        case unavailable
        /// The commit may have taken effect: there was a timeout, a lost connection or a disk error.
        case outcomeUnknown
        /// The database was closed.
        case closed
        /// The location is invalid, the login lacks a privilege, or the database's encoding cannot store the text.
        case unsupported
        /// The statement, its arguments or a column's type is wrong: an error in this program.
        case misuse
    }

    /// What was attempted.
    public enum Operation: String, Hashable, Sendable {
        case open, migrate, begin, statement, commit
    }

    public let kind: Kind
    public let operation: Operation
    /// One line for the log, without argument values or credentials.
    public let detail: String
    /// PostgreSQL's error code.
    var sqlState: String?

    public init(_ kind: Kind, during operation: Operation, _ detail: String) {
        self.kind = kind
        self.operation = operation
        self.detail = detail
    }

    /// Whether any other write would fail now, too. The same write can succeed after the database has been repaired or
    /// released.
    public var isOutage: Bool {
        switch kind {
        case .busy, .conflict, .full, .readOnly, .unavailable, .corrupt, .outcomeUnknown: true
        case .constraint, .closed, .unsupported, .misuse: false
        }
    }
}

extension DatabaseError {
    /// Compares the kind, the operation and the detail.
    public static func == (left: DatabaseError, right: DatabaseError) -> Bool {
        (left.kind, left.operation, left.detail) == (right.kind, right.operation, right.detail)
    }

    /// Hashes the detail.
    public func hash(into hasher: inout Hasher) { hasher.combine(detail) }
}

extension DatabaseError: CustomStringConvertible {
    public var description: String { "database error (\(kind)) during \(operation.rawValue): \(detail)" }
}
