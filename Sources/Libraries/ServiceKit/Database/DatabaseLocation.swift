import FoundationEssentials

/// Where a database is.
public enum DatabaseLocation: Hashable, Sendable {
    /// A SQLite file.
    case sqlite(path: String)
    /// A schema of a PostgreSQL database. The URL may contain a password.
    case postgres(url: String, schema: String)

    /// Reads `sqlite:<path>` or `postgres://…`.
    ///
    /// On PostgreSQL, the tables of the service are in `schema`.
    /// - Throws: `unsupported`; the detail does not repeat the text.
    public static func parse(_ text: String, schema: String) throws(DatabaseError) -> DatabaseLocation {
        // A secret that is read from a file often ends with a line break.
        var text = text
        while text.last?.isNewline == true { text.removeLast() }
        if text.hasPrefix("postgres://") || text.hasPrefix("postgresql://") {
            try PostgreSQLURL(text).check()
            return .postgres(url: text, schema: schema)
        }
        guard text.hasPrefix("sqlite:") else {
            throw DatabaseError(.unsupported, during: .open, "must begin with sqlite: or postgres://")
        }
        let path = String(text.dropFirst("sqlite:".count))
        guard !path.isEmpty, !path.hasSuffix("/"), !path.contains("\0") else {
            throw DatabaseError(.unsupported, during: .open, "sqlite: needs the path of a file")
        }
        // Several connections, and several processes, share the file.
        guard path != ":memory:", !path.hasPrefix("file:") else {
            throw DatabaseError(.unsupported, during: .open, "sqlite: needs the path of a file, not :memory: or a URI")
        }
        return .sqlite(path: path)
    }

    /// An id that is equal in two processes if they use the same database, even in different containers; nil if the
    /// file does not exist.
    ///
    /// Valid until the machine restarts. It is derived from the file and not stored in it, so a copy of the file has
    /// another id.
    package var identity: String? {
        if case .postgres = self { return description }
        guard case .sqlite(let path) = self,
            let attributes = try? FileManager.default.attributesOfItem(atPath: path),
            let file = attributes[.systemFileNumber], let device = attributes[.systemNumber]
        else { return nil }
        // Containers share the kernel of their host, and therefore also this id; file numbers of different hosts can be
        // equal.
        let boot = FileManager.default.contents(atPath: "/proc/sys/kernel/random/boot_id") ?? Data()
        return "\(String(decoding: boot, as: UTF8.self).prefix(36))/\(device)/\(file)"
    }
}

extension DatabaseLocation: CustomStringConvertible {
    /// Contains no credentials.
    public var description: String {
        switch self {
        case .sqlite(let path): "sqlite:\(path)"
        case .postgres(let url, let schema): "postgres://\(PostgreSQLURL(url).address) schema \(schema)"
        }
    }
}
