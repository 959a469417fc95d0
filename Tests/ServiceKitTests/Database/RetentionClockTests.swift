import OrderEvents
import Testing

@testable import ServiceKit

@Suite("The clock of retention")
struct RetentionClockTests {
    private static let hour = 3_600
    private static let day = 86_400
    private static let year = 365 * 86_400

    /// Each step has the seconds since the start, and by how many the wall clock is ahead.
    @Test(
        "deleting pauses for a day after wall time has gained over an hour",
        arguments: [
            ([10, 20, 30, day, day + 21], [0, 2 * year, 0, 0, 0], [true, false, false, false, true]),
            ([10, 20, year], [hour, -day, -day], [true, true, true]),
            ([10, 20, 30], [hour / 2, hour, hour + 5], [true, true, false]),
            ([10, 20, day + 11], [year, year, year], [false, false, true]),
        ] as [([Int], [Int], [Bool])]
    )
    func jumps(times: [Int], offsets: [Int], deletes: [Bool]) {
        let start = Timestamp.now
        let origin = ContinuousClock.now
        var clock = RetentionClock(wall: start, at: origin)
        var jumps = 0
        let results = zip(times, offsets)
            .map { time, offset in
                clock.time(wall: start + .seconds(time + offset), at: origin + .seconds(time)) { _ in jumps += 1 }
                    != nil
            }
        #expect(results == deletes && jumps == (deletes.contains(false) ? 1 : 0))
    }
}
