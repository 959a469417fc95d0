package import OrderEvents

/// The time by which old data is deleted. A wall clock that jumps ahead makes all data look old, and deleting cannot be
/// undone, so after such a jump, an operator has a day to correct the clock.
package struct RetentionClock: Sendable {
    private static let maxGain: Duration = .seconds(3_600)
    private static let pause: Duration = .seconds(86_400)

    private let origin: ContinuousClock.Instant
    /// The earliest wall time of `origin` that was seen since the last jump, so that small steps add up.
    private var wallOrigin: Timestamp
    private var pausedUntil: ContinuousClock.Instant?

    package init(wall: Timestamp = .now, at instant: ContinuousClock.Instant = .now) {
        origin = instant
        wallOrigin = wall
    }

    /// Nil during the pause.
    ///
    /// - Parameter onJump: Receives by how much wall time has gained on monotonic time.
    package mutating func time(
        wall: Timestamp = .now,
        at instant: ContinuousClock.Instant = .now,
        onJump: (Duration) -> Void = { _ in }
    ) -> Timestamp? {
        let implied: Timestamp = wall + (origin - instant)
        let gain: Duration = .seconds((implied.milliseconds - wallOrigin.milliseconds) / 1_000)
        wallOrigin = min(wallOrigin, implied)
        if gain > Self.maxGain {
            wallOrigin = implied
            pausedUntil = instant + Self.pause
            onJump(gain)
        }
        return instant >= pausedUntil ?? instant ? wall : nil
    }
}
