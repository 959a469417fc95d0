import OrderEvents
import ServiceKit
import Synchronization

/// Lets an instance whose messages are refused find out how the server responds to the other instances.
///
/// Errors of the database are ignored, so that the instance then decides by its own messages.
final class SharedResponses: Sendable {
    private let transport: String
    private let database: Database
    /// The time that this process wrote last, in milliseconds since 1970.
    private let written: Mutex<Int64> = Mutex(0)

    init(transport: String, database: Database) {
        self.transport = transport
        self.database = database
    }

    /// Notes that the server has accepted a message. It writes at most once per second.
    func recordAcceptance() async {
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

    /// Stores one byte of the recipient's digest, which identifies no person and limits the table to 256 rows.
    func recordRefusal(of recipient: String) async {
        let (hash, now) = (Int64(Digest.sha256(Array(recipient.utf8))[0]), Timestamp.now.milliseconds)
        try? await database.write(timeout: .seconds(5)) { [transport] in
            try $0.enqueue(
                sql: """
                    INSERT INTO notification_refusals (transport, recipient_hash, refused_at)
                    VALUES (\(transport), \(hash), \(now))
                    ON CONFLICT (transport, recipient_hash) DO UPDATE SET refused_at = excluded.refused_at
                    """
            )
        }
    }

    /// The number of recipients that all instances have recorded since the last acceptance.
    func refusedRecipients() async -> Int64 {
        let count = try? await database.read(timeout: .seconds(5)) { [transport] in
            try $0.queryOne(
                sql: """
                    SELECT COUNT(*) FROM notification_refusals WHERE transport = \(transport) AND refused_at >
                        COALESCE((SELECT accepted_at FROM notification_acceptances WHERE transport = \(transport)), 0)
                    """,
                as: Int64.self
            )
        }
        return count ?? 0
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
