/// What `orderctl jobs` asks a worker to do with a job. The raw value ends the path of `POST /live-jobs/{action}`.
///
/// The member `state` of the response is the job's state after the request, or ``unchanged``. It is missing if the state
/// is unknown.
package enum JobRequest: String, Sendable {
    /// Cancels a running handler, and makes its event a dead letter.
    case stop
    /// Makes a timer due.
    case run
    /// Removes the row of a timer whose message has become a dead letter.
    case forget

    /// The worker has no such timer, or no handler of this job that it could stop.
    package static let unchanged: String = "unchanged"
}
