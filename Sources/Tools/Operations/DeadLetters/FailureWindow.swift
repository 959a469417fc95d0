import OrderEvents

/// The one-second period after the failure time in a dead letter. Outcomes in this period belong to that failure, and
/// later ones to a replay.
///
/// An outcome can have a later time than its dead letter, because the broker records only whole seconds, and a service
/// in another language may read its clock once for the header and again for the outcome.
package enum FailureWindow {
    private static let length: Duration = .seconds(1)
    /// How far the clock of a worker or the broker may be behind the clock of this program.
    private static let clockTolerance: Duration = .seconds(5)

    /// The last millisecond of the window; nil if the dead letter has no valid time.
    static func end(ofFailureAt text: String?) -> Timestamp? {
        text.flatMap { Timestamp($0) }.map { $0 + (length - .milliseconds(1)) }
    }

    /// Waits for one second, unless all the failures are known to be old. Call it before a replay.
    package static func waitUntilClosed(forFailuresAt times: [String?]) async throws {
        let now = Timestamp.now
        guard times.contains(where: { (end(ofFailureAt: $0) ?? now) + clockTolerance > now }) else { return }
        try await Task.sleep(for: length)
    }
}
