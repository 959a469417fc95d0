import OrderEvents
import Synchronization

/// How the last calls of this worker to an HTTP handler have ended. `doctor` and the dashboard combine those of all workers.
package final class RecentCalls: Sendable {
    package enum Ending: Sendable {
        case success, failure, timeout
    }

    private struct State {
        var lastSuccess: ContinuousClock.Instant?
        /// The last different jobs that have failed since then, oldest first.
        var failures: [(id: String, time: ContinuousClock.Instant)] = []
        var timeoutsInARow: Int = 0
    }

    /// If this many different jobs have failed since the last success, the handler is probably broken.
    package static let manyFailures: Int = 5

    private let state: Mutex<State> = Mutex(State())

    package func record(_ ending: Ending, of id: String) {
        state.withLock { state in
            if ending == .success {
                state = State(lastSuccess: .now)
                return
            }
            state.failures = state.failures.filter { $0.id != id }.suffix(Self.manyFailures - 1) + [(id, .now)]
            state.timeoutsInARow = ending == .timeout ? state.timeoutsInARow + 1 : 0
        }
    }

    /// Writes ages, because the clocks of the workers can differ.
    func writeMembers(to json: inout JSONWriter) {
        let state = state.withLock { $0 }
        json.member("timeouts_in_a_row", state.timeoutsInARow)
        json.member("since_last_success_ms", state.lastSuccess?.duration(to: .now).milliseconds)
        json.member("failed_jobs", objects: state.failures) { json, failure in
            json.member("id", failure.id)
            json.member("age_ms", failure.time.duration(to: .now).milliseconds)
        }
    }
}
