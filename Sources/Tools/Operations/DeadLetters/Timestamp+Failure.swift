import OrderEvents

extension Timestamp {
    /// The time until which an outcome still belongs to a dead letter's failure; nil if the dead letter has no valid time.
    ///
    /// The outcome can have a later time than the dead letter, because the broker records only whole seconds, and a service
    /// in another language may read its clock twice.
    static func endOfFailure(recordedAt text: String?) -> Timestamp? {
        text.flatMap { Timestamp($0) }.map { $0 + .milliseconds(999) }
    }
}
