extension WorkerSettings {
    /// Reads the settings of `webhooks-worker`, whose mode `jobs` changes their defaults.
    package init(readingForEndpoint reader: inout SettingsReader) {
        // The program reads its own keys afterward, and reports their problems.
        var endpoint: SettingsReader = reader
        guard EndpointMode(reading: &endpoint) == .jobs else {
            self.init(reading: &reader)
            return
        }
        let timeout: Duration = EndpointMode.jobs.timeout(reading: &endpoint)
        let drain: Duration = max(WorkerSettings().drain, timeout + .seconds(10))
        // Each call blocks one of Dispatch's 255 threads, which the database needs, too.
        self.init(reading: &reader, defaults: WorkerSettings(concurrency: 1, drain: drain), maxConcurrency: 200)
        let jobPrefetch: Int = EndpointMode.prefetch(reading: &endpoint) ?? concurrency
        if jobPrefetch < concurrency {
            reader.refuse("endpoint.prefetch", because: "must be at least worker.concurrency, \(concurrency)")
        }
        if prefetch != jobPrefetch, reader.isSet("worker.prefetch") {
            reader.warn("worker.prefetch", because: "is ignored: the mode jobs uses endpoint.prefetch")
        }
        prefetch = jobPrefetch
        postponesBriefly = true
    }
}
