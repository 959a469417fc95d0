import Operations

extension DashboardPages {
    /// `/load`
    func loadPage(_ state: SystemMonitor.State) -> Page {
        let regions = [region("load", Load(state)), region("charts", LoadCharts(state.load))]
        return Page(title: "Load", section: "load", regions: regions)
    }
}

/// How busy each program is.
struct Load {
    struct Service {
        let name: String
        let workers: String
        let rate: String
        let waiting: String
        let oldest: String
        let handling: String
        let drain: String
        let memory: String
    }

    let rate: String
    let services: [Service]

    init(_ state: SystemMonitor.State) {
        rate = state.orderRate?.shortText ?? "?"
        services = state.services.map { service in
            let metrics = service.metrics
            let handled = metrics.sum("worker_handle_seconds_count")
            return Service(
                name: service.name,
                workers: service.isCounted ? "\(service.workers)" : "?",
                rate: service.rate?.shortText ?? "?",
                waiting: service.isCounted ? "\(service.waiting)" : "?",
                oldest: service.oldest?.shortText ?? "–",
                handling: handled > 0
                    ? Duration.seconds(metrics.sum("worker_handle_seconds_sum") / handled).shortText : "–",
                drain: Self.timeToDrain(service, state.load),
                memory: service.measuredWorkers > 0
                    ? "\(Int(metrics.sum("process_resident_memory_bytes") / 1_000_000)) MB" : "–"
            )
        }
    }

    /// Follows from the trend of the backlog, because no rate shows all events that arrive.
    private static func timeToDrain(_ service: SystemMonitor.Service, _ history: LoadHistory) -> String {
        if service.pause != nil { return "paused" }
        guard service.waiting > 0 else { return service.isCounted ? "–" : "?" }
        // The count of waiting events is seconds newer than the history.
        if let sample = history.latest(of: service.name), service.waiting > sample.backlog { return "not shrinking" }
        guard let rate = history.shrinkRate(of: service.name) else { return "?" }
        return rate > 0 ? Duration.seconds(Double(service.waiting) / rate).shortText : "not shrinking"
    }
}
