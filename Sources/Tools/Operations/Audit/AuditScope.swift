import OrderEvents

/// What an audit covers, and how it reads that.
struct AuditScope {
    let client: ServiceClient
    /// If false, events in queues and dead letters count as missing.
    let readsQueues: Bool
    let since: Timestamp?
    var period = AuditPeriod()
    var services: [String] = []
    var handledTypes: [String: HandledTypes] = [:]

    /// Whether retention has deleted data. The sums of the remaining events are then too small.
    var isPruned: Bool { period.start != nil }

    /// By convention, the type of a timer begins with the name of its service.
    func hasTimers(_ service: String) -> Bool {
        handledTypes[service]?.since.keys.contains { $0.hasPrefix("\(service).") } == true
    }

    /// Whether the service had a handler for the event's type at the time of the event.
    func isExpected(_ event: LoggedEvent, by service: String) -> Bool {
        handledTypes[service]?.includes(event.type, at: Timestamp(event.time) ?? period.end) == true
    }

    func queues(of service: String) async throws -> ServiceQueues {
        readsQueues ? try await ServiceQueues.read(of: service, client.location) : ServiceQueues(waiting: 0, dead: [:])
    }

    func receipts(of service: String, after id: String?) -> ReceiptReader {
        ReceiptReader(after: id, skipsGaps: since != nil) { [client] in
            try await client.receipts(of: service, after: $0)
        }
    }
}
