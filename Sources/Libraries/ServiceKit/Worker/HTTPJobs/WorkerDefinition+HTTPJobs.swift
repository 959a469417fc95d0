extension WorkerDefinition {
    /// Changes everything that the mode `jobs` needs in the parts that all workers have.
    mutating func use(_ jobs: HTTPJobs, databaseGuard: DatabaseGuard) {
        self.jobs = jobs
        boundTypes = Array(handlers.keys)
        // After a change of its prefetch, the broker counts a worker as several consumers; see `QueueReader`.
        hasMarkerQueue = true
        // A backlog occupies all handlers, so timers that wait for room at their server would never be sent.
        timerServers = [:]
        hasScheduleSetting = true
        // In any other service, a long database handler can block the timers, which is not an outage.
        self.databaseGuard = databaseGuard
    }
}
