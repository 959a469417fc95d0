/// Another worker of this service that was started by hand in the same folder, has the same database, and responds.
package struct LocalWorker: Sendable {
    package let pid: Int32
    /// The values that it has passed to `WorkerSetup.compareWithOtherWorkers`, by key.
    package let settings: [String: String]
}
