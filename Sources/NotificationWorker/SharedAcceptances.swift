import OrderEvents
import ServiceKit
import Synchronization

/// Lets an instance whose messages are all refused find out that the server is busy with those of other instances.
///
/// Errors of the database are ignored: the server then counts as unavailable, and the messages wait.
final class SharedAcceptances: Sendable {
    private let transport: String
    private let database: Database
    /// The time that this process wrote last, in milliseconds since 1970.
    private let written: Mutex<Int64> = Mutex(0)

    init(transport: String, database: Database) {
        self.transport = transport
        self.database = database
    }

    /// Notes that the server has accepted a message. It writes at most once per second.
    func record() async {
        let now = Timestamp.now.milliseconds
        let isDue = written.withLock { written in
            guard abs(now - written) >= 1_000 else { return false }
            written = now
            return true
        }
        guard isDue else { return }
        try? await database.write(timeout: .seconds(5)) { [transport] in
            try $0.enqueue(
                sql: """
                    INSERT INTO notification_acceptances (transport, accepted_at) VALUES (\(transport), \(now))
                    ON CONFLICT (transport) DO UPDATE SET accepted_at = excluded.accepted_at
                    """
            )
        }
    }

    /// The time of the last acceptance, if it was another instance's and within the last 5 s.
    func recentElsewhere() async -> Timestamp? {
        let time = try? await database.read(timeout: .seconds(5)) { [transport] in
            try $0.queryOne(
                sql: "SELECT accepted_at FROM notification_acceptances WHERE transport = \(transport)",
                as: Int64.self
            )
        }
        guard let time, time != written.withLock({ $0 }), abs(Timestamp.now.milliseconds - time) < 5_000 else {
            return nil
        }
        return Timestamp(milliseconds: time)
    }
}
