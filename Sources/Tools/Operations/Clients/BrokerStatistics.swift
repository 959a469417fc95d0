/// How long to wait for the broker's statistics, which alone count the messages that consumers hold.
///
/// A queue reports its numbers every 5 s, and the management plugin collects the reports every 5 s.
enum BrokerStatistics {
    /// One report. It is enough for `erase`, which only asks to be repeated if a number was too high.
    static let secondsForReport: Int = 6
    /// One report and a margin, for `audit`.
    static let secondsForAudit: Int = 7
    /// Both intervals and a margin. Wait this long before reporting a loss, because its repair can repeat an external call.
    static let secondsUntilCurrent: Int = 12

    /// Whether the workers have listed all messages that they hold; nil if the broker has not reported that number.
    ///
    /// A stopping worker is no longer a consumer. If its address is unknown, only the statistics show its messages.
    ///
    /// - Parameters:
    ///   - lists: The event ids that the workers have listed, one list per second.
    ///   - unacknowledged: The number in the statistics at the same times.
    static func confirm(_ lists: [[String]], unacknowledged: [Int?]) -> Bool? {
        guard let reported = unacknowledged.dropFirst(secondsForReport).compactMap(\.self).min() else { return nil }
        return lists.contains { $0.count >= reported }
    }
}
