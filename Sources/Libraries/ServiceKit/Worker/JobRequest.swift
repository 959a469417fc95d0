/// What `orderctl jobs` asks a worker to do with a job. The raw value ends the path of `POST /live-jobs/{action}`.
package enum JobRequest: String, Sendable {
    /// The job's state after the request. A response without one means that the state is unknown.
    package enum Reply: String, Sendable {
        /// The timer is due.
        case due
        /// The worker has no such timer, or no handler of this job that it could stop.
        case unchanged
        case deadLettered = "dead-lettered"
        /// The job has stored its receipt first.
        case done, rejected
    }

    /// Cancels a running handler, and makes its event a dead letter.
    case stop
    /// Makes a timer due.
    case run
    /// Removes the row of a timer whose message has become a dead letter.
    case forget
}
