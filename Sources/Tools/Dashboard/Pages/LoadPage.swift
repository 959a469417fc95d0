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
        rate = state.orderRate.shortText
        services = state.services.map { service in
            let metrics = service.metrics
            let handled = metrics.sum("worker_handle_seconds_count")
            let waiting = Double(service.waiting)
            let surplus = service.rate - state.orderRate
            let drain: String =
                if waiting == 0 {
                    "–"
                } else if surplus > 0 {
                    Duration.seconds(waiting / surplus).shortText
                } else {
                    "not shrinking"
                }
            return Service(
                name: service.name,
                workers: service.isCounted ? "\(service.workers)" : "?",
                rate: service.rate.shortText,
                waiting: service.isCounted ? "\(service.waiting)" : "?",
                oldest: service.oldest?.shortText ?? "–",
                handling: handled > 0
                    ? Duration.seconds(metrics.sum("worker_handle_seconds_sum") / handled).shortText : "–",
                drain: drain,
                memory: service.measuredWorkers > 0
                    ? "\(Int(metrics.sum("process_resident_memory_bytes") / 1_000_000)) MB" : "–"
            )
        }
    }
}
