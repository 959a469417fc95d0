import OrderEvents
package import ServiceKit
package import SystemPackage

/// The settings of `orderctl dashboard`.
package struct DashboardSettings: Sendable {
    /// How ``database`` was found.
    enum Source {
        case setting, systemDirectory, currentFolder
    }

    package var host: String
    package var port: Int
    /// The clients that may use it besides the owner of the token.
    package var keys: APIKeys?
    /// Replays, discarded messages, and who did what.
    package var database: DatabaseLocation
    /// `.run/dashboard.db` in the current folder, if it exists although the system has another directory. Releases before 1.7.0
    /// used it by default, so it can have discards of this system.
    private(set) var earlierDatabase: DatabaseLocation?
    var source: Source = .setting
    /// The base URL of the management UI for a browser, if `management.url` is an internal address.
    var management: String?
    /// The time between two checks for missing events.
    package var checkInterval: Duration

    var allDatabases: [DatabaseLocation] { [database, earlierDatabase].compactMap(\.self) }

    init(reading reader: inout SettingsReader) {
        host = reader.text("dashboard.host", default: "127.0.0.1", "address of the dashboard")
        port = reader.integer("dashboard.port", in: 0...65_535, default: 8_002, "its port; 0 for a free port")
        keys = reader.value(
            "dashboard.keys",
            default: nil,
            shownAs: "none",
            isSecret: true,
            "API keys for the dashboard, in the format of http.keys"
        ) { text throws(InvalidValue) in try APIKeys(text) }
        database = DatabaseLocation(reading: &reader, key: "dashboard.database", service: "dashboard")
        checkInterval = reader.duration(
            "dashboard.check.interval",
            in: .seconds(1)...(.seconds(86_400)),
            default: .seconds(300),
            "time between two checks for missing events"
        )
        management = reader.value(
            "dashboard.management",
            default: nil,
            shownAs: "management.url",
            isSecret: true,
            "the address of the management UI in the dashboard's links"
        ) { text throws(InvalidValue) in try WebAddress(text).url.replacing(/\/$/, with: "") }
    }

    /// For the dashboard itself, whose database has its discards wherever it is.
    package mutating func trustDatabase() { source = .setting }

    /// Call this if `dashboard.database` is not set.
    mutating func useDefaultDatabase(in directory: FilePath) {
        let earlier: DatabaseLocation = database
        database = .sqlite(path: directory.appending("dashboard.db").string)
        if let identity = earlier.identity, identity != database.identity { earlierDatabase = earlier }
    }

    /// The value of `dashboard.database` for a system that `orderctl up` runs.
    package static func database(in directory: FilePath) -> String { "sqlite:\(directory.appending("dashboard.db"))" }

    /// The secret in the address of the dashboard. With the same API key, it is the same after a restart.
    package static func token(for key: String?) -> String {
        let secret = key ?? UUIDv7.next().description
        return String(Hex.text(Digest.sha256(Array("dashboard \(secret)".utf8))).prefix(32))
    }
}
