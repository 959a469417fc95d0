import CPostgreSQL
import OrderEvents

/// The successful result of one statement.
struct PostgreSQLResult {
    var rows: [Row] = []
    var changes = 0
    /// The command that was run, such as `COMMIT`.
    var command = ""

    init() {}

    init(_ result: OpaquePointer, during operation: DatabaseError.Operation) throws(DatabaseError) {
        switch unsafe PQresultStatus(result) {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK, PGRES_EMPTY_QUERY: break
        default: throw unsafe DatabaseError(result, during: operation)
        }
        unsafe command = String(cString: PQcmdStatus(result))
        unsafe changes = Int(String(cString: PQcmdTuples(result))) ?? 0
        let columns = unsafe (0..<PQnfields(result)).map { unsafe String(cString: PQfname(result, $0)) }
        let types = unsafe (0..<PQnfields(result)).map { unsafe PQftype(result, $0) }
        unsafe rows = (0..<PQntuples(result))
            .map { row in
                let values = types.enumerated()
                    .map { column, type in
                        unsafe PQgetisnull(result, row, Int32(column)) == 1
                            ? .null : SQLValue(String(cString: PQgetvalue(result, row, Int32(column))), type: type)
                    }
                return Row(columns: columns, values: values)
            }
    }
}

extension SQLValue {
    /// Reads a value in PostgreSQL's text format. The OIDs of the types are in the catalog `pg_type`.
    fileprivate init(_ text: String, type: Oid) {
        switch type {
        case 16: self = .integer(text == "t" ? 1 : 0)
        case 20, 21, 23: self = .integer(Int64(text) ?? 0)
        // NUMERIC is the type of a sum of integers.
        case 1_700: self = Int64(text).map { .integer($0) } ?? .real(Double(text) ?? .nan)
        case 700, 701: self = .real(Double(text) ?? .nan)
        case 17: self = .blob(Hex.bytes(text.dropFirst(2)) ?? [])
        default: self = .text(text)
        }
    }
}

extension DatabaseError {
    /// Whether PostgreSQL reported an error code that begins with one of these.
    package func hasSQLState(_ prefixes: String...) -> Bool {
        prefixes.contains { sqlState?.hasPrefix($0) == true }
    }

    /// https://www.postgresql.org/docs/current/errcodes-appendix.html
    fileprivate init(_ result: OpaquePointer, during operation: Operation) {
        func field(_ code: Character) -> String {
            unsafe PQresultErrorField(result, Int32(code.asciiValue ?? 0)).map { unsafe String(cString: $0) } ?? ""
        }
        let (state, message) = (field("C"), field("M"))
        // The server's message would quote the character.
        if state == "22P05", let encoding = message.split(separator: "\"").dropFirst(3).first {
            self.init(.unsupported, during: operation, "the database's encoding \(encoding) cannot store this text")
            return
        }
        let kind: Kind =
            switch state {
            case "53100": .full
            // NUL in JSON.
            case "22P05": .constraint
            // Lock timeout, statement timeout.
            case "55P03", "57014": .busy
            case "40001", "40P01": .conflict
            // For example a standby.
            case "25006": .readOnly
            case "XX001", "XX002": .corrupt
            default:
                switch state.prefix(2) {
                case "23": .constraint
                case "08", "53", "57", "58": .unavailable
                default: .misuse
                }
            }
        self.init(kind, during: operation, "\(message) (SQLSTATE \(state))")
        sqlState = state
    }
}
