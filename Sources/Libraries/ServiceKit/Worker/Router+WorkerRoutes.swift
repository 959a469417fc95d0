import Hummingbird
import OrderEvents

/// The routes that every worker has for `orderctl` and the dashboard, in the order in which they are added.
extension Router where Context == ServiceRequestContext {
    /// `GET /receipts?after=<event id>&limit=N`: the events that the service has applied, for `orderctl audit`. With `only=ids`, it
    /// returns `event_ids` instead of `receipts`.
    func addReceiptsRoute(database: Database) {
        get("/receipts") { request, _ in
            var query = QueryReader(request)
            let limit = query.integer("limit", in: 1...10_000, default: 1_000)
            let after = query.text("after") ?? ""
            let isOnlyIDs: Bool = query.text("only") == "ids"
            try query.finish()
            if isOnlyIDs {
                return Response.json(try await EventReceipts.pageOfIDs(after: after, limit: limit, in: database))
            }
            let receipts = try await EventReceipts.receipts(after: after, limit: limit, in: database)
            let page = try JSONWriter.object { json in
                try json.member("receipts", array: { json in for row in receipts { try json.receipt(row) } })
                json.member(next: try receipts.count == limit ? receipts.last?.text("event_id") : nil)
            }
            return Response.json(page)
        }
    }

    /// These are added after the service's setup, so that they can see all handlers.
    func addDataRoutes(for setup: WorkerSetup, hasFilter: Bool) {
        let database: Database = setup.database
        // A service may have these paths itself, and a duplicate route ends the process.
        let taken = routes.filter { $0.method == .get }.map(\.path.description)
        if !taken.contains("/event-types") {
            setup.subscriptions.addRoute(
                to: self,
                database: database,
                permitsRepeats: setup.permitsRepeats,
                hasFilter: hasFilter,
                withoutReceipts: setup.typesWithoutReceipts
            )
        }
        if !taken.contains("/timers") { Timers.addRoute(to: self, database: database) }
        get("/retention") { _, _ in
            let horizon = try await database.read(timeout: .seconds(10)) { try RetentionHorizon(in: $0) }
            return Response.json { $0.member("deleted_before", horizon.time) }
        }
        let purge = PurgeRoute(database) { [erasers = setup.erasers] ids in
            guard !erasers.isEmpty, !ids.isEmpty else { return }
            try await database.write(timeout: .seconds(30)) { tx in for erase in erasers { try erase(ids, tx) } }
        }
        purge.add(to: self)
        if !setup.customerErasers.isEmpty {
            ErasedCustomer.addRoute(to: self, database: database, erasers: setup.customerErasers)
        }
        TimerErasureRoute(database: database).add(to: self)
        ReceiptErasureRoute(database: database).add(to: self)
        if !routes.contains(where: { $0.path.description.hasPrefix(JobCancellation.path) }) {
            JobCancellation.addRoutes(to: self, database: database, withoutReceipts: setup.typesWithoutReceipts)
        }
        if !taken.contains("/queued-timers") { QueuedTimers.addRoutes(to: self, database: database) }
    }

    func addLiveJobRoutes(for setup: WorkerSetup, worker: Worker, name: String) {
        LiveJobRoutes(
            service: setup.service,
            name: name,
            worker: worker,
            attempts: setup.attempts,
            breakers: setup.breakers,
            durableOutcomes: setup.durableOutcomes,
            database: setup.database
        )
        .add(to: self)
    }
}
