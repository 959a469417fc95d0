extension WorkerSetup {
    /// Creates the service's mailer, with the circuit breaker `smtp`. Call it once.
    ///
    /// - Throws: ``StartError`` if `smtp.url` is not set, except in a `TestWorker`.
    public func mailer(_ settings: Mailer.Settings) throws(StartError) -> Mailer {
        guard settings.smtp.server != nil || isOffline else {
            throw StartError(.settings, "smtp.url: must be set")
        }
        let mailer = Mailer(from: settings.sender, settings.smtp, circuitBreaker("smtp"), records: isOffline)
        self.mailer = mailer
        return mailer
    }
}
