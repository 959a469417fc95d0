/// Why a message is a dead letter.
package enum DeadLetterReason: String, Hashable, Sendable {
    /// Every attempt of the retry schedule failed.
    case exhausted
    /// The handler returned `deadLetter`.
    case permanent
    /// The message has no id, or its body cannot be decoded.
    case undecodable
    /// It crashed its workers, or it reached the queue's delivery limit.
    case deliveryLimit = "delivery-limit"
}
