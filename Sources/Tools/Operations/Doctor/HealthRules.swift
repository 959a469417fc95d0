import OrderEvents
import RabbitMQ
import ServiceKit

/// The rules by which both `doctor` and the dashboard judge a system. They use only the facts, and send no request.
///
/// A fact that could not be read is never `ok`. It is `unknown`, unless another finding reports why it is missing.
/// ``Doctor`` adds the checks that are too slow for a page.
extension HealthFacts {
    package var findings: [Finding] {
        // Without the broker, no program is ready, so the cause comes first.
        var findings = brokerError == nil ? programs + outbox + broker : broker + programs + outbox
        findings += services.flatMap(pause(of:))
        findings += queueContents + services.flatMap { consumers(of: $0) + retries(of: $0) + delays(of: $0) }
        findings += lostEvents + unhandledTypes
        findings += ambiguousPayments + retiredInventory + sharedDatabases
        findings += settingDifferences.map {
            .warning($0.service, $0.text, "orderctl doctor  # after you have started them with the same settings")
        }
        return findings
    }

    // MARK: - Programs

    private var programs: [Finding] {
        var findings = ([orderService] + services)
            .flatMap { service in service.instances.flatMap { self.findings(of: $0, in: service) } }
        if let error = serviceListError, orderService.instances.contains(where: { $0.readiness == .ready }) {
            let remedy = "orderctl services  # if it requires a key, set ORDER_SERVICE_KEY"
            findings.append(.unknown("services", "the list may be incomplete: \(error)", remedy))
        }
        for service in services {
            let known = service.instances.map(\.address)
            for address in service.timedOut where !known.contains(address) {
                let remedy = "orderctl doctor  # after you have restarted that worker"
                findings.append(.warning(service.name, "the worker at \(address) may be frozen", remedy))
            }
        }
        let ready = services.flatMap(\.instances).count { $0.readiness == .ready }
        return findings + (ready > 0 ? [.ok("workers", "\(ready) ready")] : [])
    }

    private func findings(of instance: Instance, in service: Service) -> [Finding] {
        let program = Program(service: service.name, address: instance.address, location: location)
        let metrics = instance.metrics ?? MetricSamples()
        let unavailableServers = metrics.labels("transport", of: "circuit_breaker_open")
        var findings: [Finding] = []
        switch instance.readiness {
        case .noResponse:
            return [program.noResponse.about(program.isOrderService ? .orders : nil)]
        case .ready:
            if program.isOrderService { findings.append(.ok(program.check, "ready at \(instance.address)")) }
            // A service can leave a server out of its health checks.
            findings += unavailableServers.map { .warning(program.check, "\($0) is unavailable", program.outageRemedy) }
        case .notReady(var causes, let hasDatabase):
            let isFull = metrics.sum("outbox_pending") >= metrics.max("outbox_limit") ?? .infinity
            let refusesOrders = program.isOrderService && (isFull || !hasDatabase)
            var remedy = "orderctl doctor  # after you have removed the cause; see \(program.log)"
            if refusesOrders {
                causes.append("orders are refused")
            } else if !unavailableServers.isEmpty {
                causes += [service.running.lastFailure].compactMap(\.self)
                remedy = program.outageRemedy
            }
            let detail = "not ready: \(causes.joined(separator: "; "))"
            findings.append(.problem(program.check, detail, remedy).about(refusesOrders ? .orders : nil))
        }
        findings += databaseErrors(metrics, program) + unsentEvents(metrics, program)
        findings += refusedRequests(metrics, program) + payments(metrics)
        if instance.metrics == nil {
            let detail = "cannot read the metrics of \(program.name), so its database errors and timers are unknown"
            let remedy = "curl \(instance.address)/metrics  # if it requires a key, set ORDER_SERVICE_KEY"
            findings.append(.unknown(program.check, detail, remedy))
        }
        for index in findings.indices { findings[index].instance = program.name }
        return findings
    }

    /// `/health/ready` does not show these errors if the database responds and only some statements fail.
    private func databaseErrors(_ metrics: MetricSamples, _ program: Program) -> [Finding] {
        metrics.values(of: "database_last_error_age_seconds", by: "kind").sorted { $0.key < $1.key }
            .compactMap { kind, age in
                // In a worker, a violated constraint causes a dead letter, which another rule reports.
                guard kind != "constraint" || program.isOrderService else { return nil }
                // These errors last until an operator acts, but may occur only with each retry. The others often end
                // by themselves.
                let window: Double = ["misuse", "unsupported", "corrupt", "constraint"].contains(kind) ? 60 : 5
                guard (0...window).contains(age) else { return nil }
                let meaning = Self.databaseErrorMeanings[kind] ?? "a read or write failed"
                let detail = "\(program.name) had a database error (\(kind)) \(Int(age)) s ago: \(meaning)"
                return .problem(program.check, detail, program.logRemedy)
            }
    }

    /// By the name of the `DatabaseError.Kind`.
    private static let databaseErrorMeanings = [
        "busy": "another process holds a lock, or too many writes are waiting",
        "conflict": "a deadlock or a serialization failure",
        "full": "the disk is full",
        "readOnly": "the database cannot be written",
        "constraint": "a row violates a constraint of its table",
        "corrupt": "the database is damaged",
        "unavailable": "the database cannot be opened or reached",
        "outcomeUnknown": "a commit was interrupted and may have taken effect",
        "unsupported": "the database or its settings cannot be used",
        "misuse": "a statement does not match the tables or the privileges",
    ]

    private func unsentEvents(_ metrics: MetricSamples, _ program: Program) -> [Finding] {
        var findings: [Finding] = []
        if metrics.sum("timers_unreadable_seconds") > 60 {
            let detail = "its \(program.isOrderService ? "delayed events" : "timers") cannot be read, so none is sent"
            findings.append(.warning(program.check, detail, program.logRemedy))
        }
        if let seconds = metrics.max("events_overdue_seconds"), seconds > 60 {
            let detail =
                "one has been due for \(Duration.seconds(seconds).shortText); they wait while the outbox has a backlog, "
                + "or the database fails"
            findings.append(.warning("delayed events", detail, "orderctl jobs list --state scheduled"))
        }
        for (event, size) in metrics.values(of: "outbox_oversized_event_bytes", by: "event") where size > 0 {
            let detail =
                "the broker's max_message_size keeps \(counted(Int(metrics.sum("outbox_oversized")), "event")) in the "
                + "outbox of \(program.name); the largest is \(event), with \(Int(size)) bytes"
            let remedy =
                "orderctl doctor  # after you have raised max_message_size in rabbitmq.conf and restarted the broker"
            findings.problem(program.check, detail, remedy)
        }
        if let seconds = metrics.max("outbox_hold_remaining_seconds"), seconds > 0 {
            let detail =
                "\(program.name) holds its outbox, because the queue order-service or the exchange orders.events was gone; "
                + "orders are accepted, and their events wait. The hold ends in \(Int(seconds.rounded(.up))) s, or earlier "
                + "if all workers have reconnected"
            let remedy = "orderctl audit  # after the hold, because the broker may have lost its data"
            findings.append(.warning(program.check, detail, remedy))
        }
        return findings
    }

    // MARK: - Orders

    private func refusedRequests(_ metrics: MetricSamples, _ program: Program) -> [Finding] {
        var findings: [Finding] = []
        if let status = metrics.max("orders_refusal_status").flatMap(Int.init(exactly:)), status > 0 {
            let advice =
                status == 422
                ? "correct the fields that \"Order refused\" names in \(program.log)"
                : "check the API key of the checkout"
            let detail = "all recent orders were refused, the last with the status \(status); \(advice)"
            let remedy = "orderctl doctor  # after you have placed an order through your checkout"
            findings.append(.warning("orders", detail, remedy))
        }
        if metrics.max("events_recently_forbidden") == 1 {
            let detail =
                "an event, such as a payment, got the status 403 in the last 30 minutes. Its API key needs the scope "
                + "events:write; \"Event refused\" names the key in \(program.log)"
            let remedy =
                "orderctl key --name events --scopes events:write  # a second key for that client, only for its events; "
                + "then post them again"
            findings.append(.warning("posted events", detail, remedy))
        }
        return findings.map { $0.about(.orders) }
    }

    private func payments(_ metrics: MetricSamples) -> [Finding] {
        let checks: [(metric: String, status: OrderPayment.Status, text: String)] = [
            ("orders_refund_due", .refundDue, "a refund is due"),
            ("orders_partially_paid", .partial, "the payment is still partial after an hour"),
        ]
        return checks.compactMap { metric, status, text in
            guard case let count = Int(metrics.sum(metric)), count > 0 else { return nil }
            let remedy = "orderctl orders --payment \(status.rawValue)"
            return .warning("payments", "\(text) for \(counted(count, "order"))", remedy)
        }
    }

    private var ambiguousPayments: [Finding] {
        stored.ambiguousReferences.map { reference in
            .warning(
                "payments",
                "a payment or refund was refused this week, because several orders have the reference \(reference)",
                "orderctl orders --reference \(reference.shellQuoted)  # post it again with an order's id as the subject; this warning stays for a week"
            )
        }
    }

    private var retiredInventory: [Finding] {
        guard stored.hasUndecidedOrders else { return [] }
        let remedy = "orderctl events replay --to inventory  # after you have started a worker of inventory"
        return [.warning("inventory", "is retired, so orders stay accepted, and none is reserved", remedy)]
    }

    private var outbox: [Finding] {
        let pending = Int(orderService.metrics.sum("outbox_pending"))
        let age = Duration.seconds(orderService.metrics.max("outbox_oldest_event_seconds") ?? 0)
        guard age > .seconds(10) || pending > 1_000 || pending > 0 && brokerError != nil else { return [] }
        let detail = "\(counted(pending, "event")) waiting for RabbitMQ, the oldest for \(age.shortText)"
        return [.warning("outbox", detail, "orderctl doctor  # also shows whether the broker blocks publishing")]
    }

    // MARK: - Broker

    private var broker: [Finding] {
        let endpoint = location.broker.endpoints[0]
        var findings: [Finding] = []
        if let brokerError {
            let remedy = LoginChecks.remedy(for: brokerError, at: endpoint)
            let isAccepting = orderService.responds && !programs.contains { $0.topic == .orders }
            let effect = isAccepting ? "; orders are still accepted" : ""
            findings.problem("broker", "no connection to RabbitMQ at \(endpoint): \(brokerError)\(effect)", remedy)
        } else if !queues.isEmpty {
            let addresses = location.broker.endpoints.map(\.description)
            let text = (addresses.count > 1 ? "one of " : "") + addresses.joined(separator: ", ")
            findings.append(.ok("broker", "accepts connections at \(text)"))
        }
        switch management {
        case .available: break
        case .slow:
            let detail = "does not respond in time, so retries and nodes are unknown"
            findings.append(.unknown("management API", detail, "orderctl doctor  # waits longer"))
        case .failed(let error) where error.cause == .refusedLogin:
            // If the broker accepts the password, the login has no tag for the management API.
            guard brokerError == nil else { break }
            findings.append(.skipped("everything that needs the management API", user: endpoint.user))
        case .failed(let error):
            if let brokerError, brokerError.advice != .giveUp {
                // The broker does not respond either, so the plugin is not the cause.
                let remedy = LoginChecks.remedy(for: brokerError, at: endpoint)
                findings.problem("management API", "is unavailable, too", remedy)
            } else {
                let remedy = "rabbitmq-plugins enable rabbitmq_management  # or set MANAGEMENT_URL"
                findings.problem("management API", error.message, remedy)
            }
        }
        for node in offlineNodes {
            let remedy =
                "sudo systemctl start rabbitmq-server  # on that host; restart the node if it is already running. "
                + "If it is gone for good: rabbitmqctl forget_cluster_node \(node)"
            findings.problem("node \(node)", "is down", remedy)
        }
        return findings
    }

    // MARK: - Queues

    private var queueContents: [Finding] {
        var findings: [Finding] = []
        var unavailable: [String: [String]] = [:]
        for (name, queue) in queues.sorted(by: { $0.key < $1.key }) {
            let check = "queue \(name)"
            switch queue {
            case .missing:
                if expectedQueues.contains(name) {
                    findings.problem(check, "is missing", "orderctl topology apply")
                } else if queues["\(name).dead"]?.ready != nil {
                    findings.problem(check, "is missing", "orderctl topology apply \(name.shellQuoted)")
                }
            case .forbidden:
                let remedy = "export RABBITMQ_URL=$(orderctl broker url)"
                findings.append(.unknown(check, "skipped: the login has no permission for it", remedy))
            case .unavailable(let reason):
                unavailable[reason, default: []].append(name)
            case .counted(let ready, _, _) where ready > 0 && name.hasSuffix(".dead"):
                let remedy = "orderctl dead-letters list \(name.dropLast(".dead".count))"
                findings.append(.warning(check, counted(ready, "dead letter"), remedy).about(.deadLetters))
            case .counted(let ready, let workers, _):
                // `consumers(of:)` covers the queues of the services.
                guard ready > 0, workers == 0, !name.contains(".retry."), !services.contains(where: { $0.name == name })
                else { continue }
                let remedy =
                    "orderctl up  # starts the workers; if one is running, its log shows why it does not consume"
                findings.problem(check, "\(counted(ready, "message")), but no consumer", remedy)
            }
        }
        for (reason, names) in unavailable.sorted(by: { $0.key < $1.key }) {
            let remedy = "rabbitmqctl cluster_status  # start the nodes that are down"
            findings.problem("queues", "unavailable: \(names.joined(separator: ", ")); \(reason)", remedy)
        }
        if findings.isEmpty, !queues.isEmpty, services.flatMap(consumers).isEmpty {
            findings.append(.ok("queues", "no dead letters, and no messages without a consumer"))
        }
        return summary("instances") { queues[$0.name] == .missing ? 0 : queues[$0.name]?.workers }
            + summary("queued") { queues[$0.name]?.ready }
            + summary("retries", "events that wait in retry queues: ") {
                retrying(at: $0.name) > 0 && !hasAlarmingRetries($0) ? retrying(at: $0.name) : nil
            } + findings
    }

    /// Lists a number for each service that has one.
    private func summary(_ check: String, _ prefix: String = "", _ number: (Service) -> Int?) -> [Finding] {
        let numbers = services.compactMap { service in number(service).map { "\(service.name) \($0)" } }
        return numbers.isEmpty ? [] : [.ok(check, prefix + numbers.joined(separator: ", "))]
    }

    private func pause(of service: Service) -> [Finding] {
        guard let pause = service.pause else { return [] }
        let name = service.name
        let lacksWorker: Bool = queues[name]?.workers == 0 && service.running.workers.isEmpty
        let others: [Finding] = service.running.workers.filter { $0.canPause != true }
            .map { worker in
                let detail = "\(worker.worker) cannot pause, because it was built with an earlier release"
                return .warning(name, detail, "orderctl doctor  # after you have stopped that worker")
            }
        return [.ok(name, pause.text + (lacksWorker ? "; no worker is running" : ""))] + others
    }

    /// A service without a consumer is a problem only if messages wait for it.
    private func consumers(of service: Service) -> [Finding] {
        let name = service.name
        guard service.pause == nil, let queue = queues[name], queue.isKnown, queue.workers ?? 0 == 0 else { return [] }
        let waiting = (queue.ready ?? 0) + retrying(at: name)
        let backlog = "\(counted(waiting, "message")), but no consumer"
        var finding = Finding(check: "queue \(name)", state: waiting > 0 ? .problem : .warning, detail: backlog)
        if let worker = service.instances.first(where: { $0.readiness != .noResponse }) {
            finding.detail += ", although a worker is running"
            finding.remedy = "curl \(worker.address)/health/ready  # shows why the worker does not consume"
        } else if let address = service.timedOut.first {
            // The broker closes the connection of a frozen worker when its heartbeats stop.
            finding.detail += "; the worker at \(address) may be frozen or down"
            finding.remedy = "orderctl doctor  # after you have started or restarted that worker"
        } else {
            let isScalable = location.scalableServices.contains(name)
            let start = isScalable ? "orderctl scale \(name)=1" : "orderctl doctor  # after you have started a worker"
            let retire =
                "\(isScalable ? "  #" : ",") or remove the service: orderctl services retire \(name.shellQuoted)"
            finding.detail = "no worker is running" + (waiting > 0 ? ": \(backlog)" : ", so it has no consumer")
            finding.remedy = Retirement.isAdvisable(for: name) ? start + retire : start
            if neverStarted.contains(name), !expectedQueues.contains(name) { finding.state = .warning }
        }
        return [finding]
    }

    // MARK: - Jobs

    func hasAlarmingRetries(_ service: Service) -> Bool {
        let count = retrying(at: service.name)
        return count >= JobList.manyRetries || count > 0 && retryFailures(of: service) != nil
    }

    /// Why even a few retries need an operator; nil if they do not.
    private func retryFailures(of service: Service) -> String? {
        service.running.failuresInARow ?? (service.hasLongRetries ? LongRetries.text : nil)
    }

    private func retries(of service: Service) -> [Finding] {
        guard hasAlarmingRetries(service) else { return [] }
        let name = service.name
        let count = "events that wait in retry queues: \(name) \(retrying(at: name))"
        let detail = [count, retryFailures(of: service), service.commonError].compactMap(\.self).joined(separator: "; ")
        let remedy = "orderctl jobs list \(name) --state retrying  # or, by cause: orderctl jobs groups \(name)"
        return [.warning("retries", detail, remedy).about(.jobs(of: name))]
    }

    private func delays(of service: Service) -> [Finding] {
        let name = service.name
        let load = ServiceLoad(of: name, ready: queues[name]?.ready, running: service.running, metrics: service.metrics)
        var findings: [Finding] = []
        if service.running.isIncomplete, service.timedOut.isEmpty, service.instances.allSatisfy({ $0.metrics != nil }) {
            let detail = "a worker does not list its running jobs, so a backlog is unknown"
            findings.append(.unknown(name, detail, "orderctl jobs list \(name)"))
        }
        if let wait = service.running.waitForRoom(of: name) {
            let remedy = "orderctl dead-letters list \(name)  # replay or discard some, or raise the queue's limit"
            findings.problem(name, wait, remedy)
        }
        if load.hasLongJob {
            let detail = "a job has been running for \(load.longestRun.shortText)"
            findings.append(.warning(name, detail, "orderctl jobs list \(name) --state running").about(.jobs(of: name)))
        }
        guard service.pause == nil else { return findings }
        let addWorker = location.commandToAddWorker(of: name, running: queues[name]?.workers ?? 0)
        return findings + [load.backlogWarning(addWorker: addWorker)].compactMap(\.self)
    }

    // MARK: - Shared SQLite files

    private var sharedDatabases: [Finding] {
        var findings: [Finding] = []
        for file in stored.sharedDatabases {
            for (index, first) in file.services.enumerated() {
                findings += file.services[(index + 1)...].compactMap { conflict(between: first, and: $0, in: file) }
            }
        }
        return findings.sorted { $0.detail < $1.detail }
    }

    private func conflict(
        between first: String,
        and second: String,
        in file: StoredDataFacts.SharedDatabase
    ) -> Finding? {
        let pair = [first, second]
        var types: [String: [String]] = [:]
        var mayHaveTimers = false
        for name in pair {
            let record: ServiceRecord? = services.first { $0.name == name }?.record
            types[name] = record?.types ?? StandardService(rawValue: name)?.eventTypes
            if file.hasTimers == nil, record?.hasTimers == true { mayHaveTimers = true }
        }
        let check = "database \(file.location)"
        let remedy = "orderctl audit  # first stop them, and \(SharedFile.remedy)"
        if let conflict = SharedFile.conflict(
            between: first,
            and: second,
            types: types,
            hasFilter: pair.contains { file.hasFilter[$0] == true },
            hasTimers: file.hasTimers == true
        ) {
            let isCertain = file.hasTimers == true || pair.allSatisfy { file.hasFilter[$0] != nil }
            return .problem(
                check,
                isCertain ? conflict : "\(conflict), unless their filters select different events",
                remedy
            )
        }
        if let events = SharedFile.commonEvents(of: first, and: second, types: types) {
            let detail =
                "\(first) and \(second) both handle \(events) and share their receipts; if their filters select "
                + "the same event, only one of them handles it"
            return .warning(check, detail, remedy)
        }
        guard types.count < pair.count || mayHaveTimers else { return nil }
        return .warning(
            check,
            "\(first) and \(second) share it; whether they also share a type or timers is unknown",
            remedy
        )
    }

    // MARK: - Lost events

    private var lostEvents: [Finding] {
        let report = missingEvents
        var findings = report.timers.losses
        for var loss in report.timers.earlierLosses {
            loss.detail = "an earlier check found that \(loss.detail). Ignore this if it was repaired since"
            findings.append(loss)
        }
        findings += report.findings.map {
            Finding(check: "events", state: $0.isProblem ? .problem : .warning, detail: $0.text, remedy: $0.remedy)
        }
        findings += report.timers.abandonedBookings + report.unexplained + [report.lostDecisions].compactMap(\.self)
        if let coverage = report.coverage { findings.append(.ok("events", coverage)) }
        return findings + report.notChecked.map { .unknown("events", "not checked: \($0)", nil).about(.coverage) }
    }
}

/// The words with which findings name one process, and their advice for it.
private struct Program {
    let service: String
    let address: String
    let location: SystemLocation

    var isOrderService: Bool { service == OrderEvents.orderService }
    var check: String { isOrderService ? "order service" : service }
    var name: String { location.instance(of: service, at: address) }
    var log: String { location.installation == .debianPackage ? "the output of \(logCommand)" : "the log of \(name)" }
    var logRemedy: String { "orderctl doctor  # after you have fixed the cause, which is in \(log)" }

    var outageRemedy: String {
        "orderctl jobs list  # remove that cause; \(name) recovers with the next call that succeeds. If you change a "
            + "setting, restart it"
    }

    /// For the Debian package. The pattern matches all workers of a service.
    private var logCommand: String { "sudo journalctl -n 30 -u 'order-events-\(service)*'" }

    var noResponse: Finding {
        guard let (process, pid, isSupervised) = location.process(of: service, at: address) else {
            let remedy =
                "\(startCommand) or set \(ServiceClient.setting(of: service)). If the program is already running, restart it"
            return .problem(check, "no response at \(address)", remedy)
        }
        let remedy =
            location.installation == .debianPackage
            ? "sudo kill -KILL \(pid)  # if it stays so; systemd restarts it"
            : "kill -KILL \(pid)  # if it stays so; \(isSupervised ? "it is restarted" : "then start it again")"
        let detail = "no response at \(address): \(process) (process \(pid)) is frozen, or still starting"
        return .problem(check, detail, remedy)
    }

    private var startCommand: String {
        guard !location.isUp else { return "orderctl scale  # shows the workers that run;" }
        switch location.installation {
        case .debianPackage:
            let unit = isOrderService ? service : "\(service)@\(SystemLocation.unitNumber(at: address) ?? 1)"
            return "sudo systemctl start order-events-\(unit)  # if it ends again, run \(logCommand);"
        case .containers:
            return
                "orderctl up  # if it ends again, run docker compose logs --tail 30 \(Topology.program(of: service));"
        case .other:
            return "orderctl up  #"
        }
    }
}
