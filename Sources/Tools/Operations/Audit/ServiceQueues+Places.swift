extension ServiceQueues {
    func places(of events: [Audit.OpenEvent]) -> [(state: AuditReport.State, detail: String)] {
        places(of: events.map { ($0.event.id, $0.event.isPending) })
    }

    /// Locates events without a receipt. Queues are first in, first out, so the newest events are still in the queue.
    func places(of events: [(id: String, isPending: Bool)]) -> [(state: AuditReport.State, detail: String)] {
        var waiting = waiting
        return events.reversed()
            .map { id, isPending -> (AuditReport.State, String) in
                if isPending { return (.waiting, "not published yet") }
                if let reason = dead[id] { return (.dead, reason) }
                waiting -= 1
                return waiting >= 0 ? (.waiting, "in a queue") : (.missing, "")
            }
            .reversed()
    }
}
