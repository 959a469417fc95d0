import OrderEvents
package import RabbitMQ

/// The settings that decide whether or where an effect happens. If the workers of a service differ in one, the effect of an
/// event depends on the worker that receives it.
struct ComparedSettings {
    fileprivate var plain: [String: String] = [:]
    fileprivate var secret: [String: String] = [:]

    /// The values by key, with a digest in place of each secret.
    ///
    /// The digests depend on the time at which the database was created, which the workers share and the broker's users cannot
    /// read. They are short, so that trying all times does not confirm a guess.
    func published(by database: Database) async throws -> [String: String] {
        guard !secret.isEmpty else { return plain }
        let creation: Timestamp? = try await database.read(timeout: .seconds(10)) {
            try $0.timeOfMigration(EventReceipts.migrations[0].name)
        }
        let key: [UInt8] = Array((creation?.text ?? "unknown").utf8)
        let digests: [String: String] = secret.mapValues {
            Hex.text(Digest.hmacSHA256(Array($0.utf8), key: key).prefix(3))
        }
        return plain.merging(digests) { $1 }
    }
}

extension WorkerSetup {
    /// Makes `orderctl doctor` and the dashboard warn if the running workers of this service differ in a setting.
    ///
    /// - Parameters:
    ///   - key: The setting, such as `carrier.url`.
    ///   - value: Its effective value, or nil if it has none. The broker's management UI shows it.
    ///   - isSecret: If true, only a short digest of the value leaves the process. Use it also for a long value.
    public func compareWithOtherWorkers(_ key: String, _ value: String?, isSecret: Bool = false) {
        if isSecret, let value {
            comparedSettings.secret[key] = value
        } else {
            comparedSettings.plain[key] = value ?? "none"
        }
    }
}

extension BrokerSettings {
    /// Begins the name of the client property of each compared setting.
    package static let settingPropertyPrefix: String = "setting."
}
