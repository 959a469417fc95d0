internal import Synchronization

/// The broker's `max_message_size`, as far as a publisher knows it.
///
/// The broker reveals the limit only when it closes the channel because of a larger message, which also interrupts all
/// other messages. So the publisher stores the limit, and sends no larger message for a while.
final class MessageSizeLimit: Sendable {
    /// An operator can raise the limit without a restart, and a load balancer can choose another node.
    private static let lifetime: Duration = .seconds(60)
    fileprivate static let setting: String = "max_message_size"

    private let known: Mutex<(bytes: Int, expiry: Deadline)?> = Mutex(nil)

    /// The maximum size of a body; nil if it is unknown.
    var bytes: Int? { known.withLock { $0.flatMap { $0.expiry.isPast(at: .now) ? nil : $0.bytes } } }

    /// Stores the limit that the error names. After any other error, the broker may restart with a new one.
    func update(after error: RabbitMQError) {
        // "message size 9000 is larger than configured max size 4096"; without "configured" for the largest value.
        let match = error.detail.firstMatch(of: /message size [0-9]+ is larger than (?:configured )?max size ([0-9]+)/)
        let bytes = match.flatMap { Int($0.1) }
        known.withLock { $0 = bytes.map { ($0, .after(Self.lifetime)) } }
    }

    /// The outcome of a message that exceeds the limit; nil for all others.
    func refusal(of message: OutgoingMessage) -> PublishOutcome? {
        guard let bytes, message.body.count > bytes else { return nil }
        return .unsendable("its \(message.body.count) bytes exceed the broker's \(Self.setting) of \(bytes)")
    }
}

extension PublishOutcome {
    /// Whether the message can be sent after the broker's `max_message_size` is raised.
    package var exceedsSizeLimit: Bool {
        if case .unsendable(let reason) = self { reason.contains(MessageSizeLimit.setting) } else { false }
    }
}
