extension WorkerDefinition {
    /// Sets the properties in which a worker in the mode `jobs` differs from other workers.
    mutating func use(_ jobs: HTTPJobs, databaseGuard: DatabaseGuard) {
        self.jobs = jobs
        boundTypes = Array(handlers.keys)
        // After a change of its prefetch, the broker counts a worker as several consumers; see `QueueReader`.
        hasMarkerQueue = true
        // A backlog occupies all handlers, so timers that wait for room at their server would never be sent.
        timerServers = [:]
        hasScheduleSetting = true
        // A failure to send timers counts as an outage only here. In other services, a long database handler can block the timers.
        self.databaseGuard = databaseGuard
    }
}
