package import OrderEvents

extension Erasure {
    /// What the order service keeps of an erased order, so that the next run of an incomplete erasure finds it.
    package enum Kept: String, Sendable {
        /// Only what the same command searches for.
        case key
        /// Also the email address, which identifies the person in a service's tables or in a dead letter.
        case email
    }
}
