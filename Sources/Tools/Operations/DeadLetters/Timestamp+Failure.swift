import OrderEvents

extension Timestamp {
    /// The latest time at which a failure can have happened, given the time in its dead letter.
    ///
    /// The broker records only whole seconds, and a service in another language may do so, too.
    static func latest(forFailureAt recorded: String?) -> Timestamp? {
        guard let time = recorded.flatMap({ Timestamp($0) }) else { return nil }
        return time.milliseconds.isMultiple(of: 1_000) ? time + .milliseconds(999) : time
    }
}
