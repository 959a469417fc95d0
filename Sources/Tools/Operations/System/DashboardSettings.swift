import OrderEvents
package import ServiceKit
package import SystemPackage

/// The settings of `orderctl dashboard`.
package struct DashboardSettings: Sendable {
    package var host: String
    package var port: Int
    /// The clients that may use it besides the owner of the token.
    package var keys: APIKeys?
    /// Replays, discarded messages, and who did what.
    package var database: DatabaseLocation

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
    }

    /// The value of `dashboard.database` for a system that `orderctl up` runs.
    package static func database(in directory: FilePath) -> String { "sqlite:\(directory.appending("dashboard.db"))" }

    /// The secret in the address of the dashboard. With the same API key, it is the same after a restart.
    package static func token(for key: String?) -> String {
        let secret = key ?? UUIDv7.next().description
        return String(Hex.text(Digest.sha256(Array("dashboard \(secret)".utf8))).prefix(32))
    }
}
