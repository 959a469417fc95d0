import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit

/// Examines the order service and the workers: whether they respond, are ready, and keep up.
struct ProgramChecks {
    let client: ServiceClient
    /// The queues that could be counted, by name.
    let queues: [String: QueueReader.Counts]

    private var location: SystemLocation { client.location }

    func findings(for services: [String]) async -> [Finding] {
        var findings: [Finding] = []
        var workers = 0
        for service in [OrderEvents.orderService] + services {
            let isOrderService = service == OrderEvents.orderService
            let check = isOrderService ? "order service" : service
            let running: RunningJobs =
                isOrderService
                ? RunningJobs() : await client.runningJobs(of: service, withPrefetched: true, within: .seconds(2))
            var allMetrics = MetricSamples()
            for address in client.addresses(of: service) {
                guard let response = await client.http.readiness(at: address, timeout: .seconds(5)) else {
                    findings.append(noResponse(of: service, at: address, check: check))
                    continue
                }
                var own: [Finding] = []
                if response.status != 200 {
                    own.append(notReady(response, of: service, at: address, running, check: check))
                } else if isOrderService {
                    own.append(.ok(check, "ready at \(address)"))
                } else {
                    workers += 1
                }
                let metrics: MetricSamples? = await client.metrics(at: address, timeout: .seconds(5))
                own += problems(in: metrics, of: service, at: address, check: check)
                for index in own.indices { own[index].instance = location.instance(of: service, at: address) }
                findings += own
                if let metrics { allMetrics.add(metrics) }
                guard isOrderService else { continue }
                findings += Finding.clock(of: "the order service", date: response.header("Date"), now: .now)
            }
            if !isOrderService { findings += delays(of: service, running, allMetrics) }
        }
        return findings + (workers > 0 ? [.ok("workers", "\(workers) ready")] : [])
    }

    private func noResponse(of service: String, at address: String, check: String) -> Finding {
        guard let (name, pid, isSupervised) = location.process(of: service, at: address) else {
            let number: Int = SystemLocation.unitNumber(at: address) ?? 1
            let unit: String = service == OrderEvents.orderService ? service : "\(service)@\(number)"
            let container: String = service == OrderEvents.orderService ? service : "\(service)-worker"
            let start: String =
                if location.isUp {
                    "orderctl scale  # shows the workers that run;"
                } else if ProcessInfo.processInfo.isDebianPackage {
                    "sudo systemctl start order-events-\(unit)  # if it ends again, run \(Self.logCommand(for: service));"
                } else if location.installation == .containers {
                    "orderctl up  # if it ends again, run docker compose logs --tail 30 \(container);"
                } else {
                    "orderctl up  #"
                }
            let remedy =
                "\(start) or set \(ServiceClient.setting(of: service)). If the program is already running, restart it"
            return .problem(check, "no response at \(address)", remedy)
        }
        let remedy: String =
            location.installation == .debianPackage
            ? "sudo kill -KILL \(pid)  # if it stays so; systemd restarts it"
            : "kill -KILL \(pid)  # if it stays so; \(isSupervised ? "it is restarted" : "then start it again")"
        return .problem(
            check,
            "no response at \(address): \(name) (process \(pid)) is frozen, or still starting",
            remedy
        )
    }

    /// For the Debian package. The pattern matches all workers of a service.
    private static func logCommand(for service: String) -> String {
        "sudo journalctl -n 30 -u 'order-events-\(service)*'"
    }

    private func log(of service: String, instance: String) -> String {
        location.installation == .debianPackage
            ? "the output of \(Self.logCommand(for: service))" : "the log of \(instance)"
    }

    private func notReady(
        _ response: HTTPResponse,
        of service: String,
        at address: String,
        _ running: RunningJobs,
        check: String
    ) -> Finding {
        let (outages, others) = response.causes
        let instance: String = location.instance(of: service, at: address)
        guard !outages.isEmpty else {
            let cause: String = others.isEmpty ? "status \(response.status)" : others.joined(separator: "; ")
            return .problem(
                check,
                "not ready: \(cause)",
                "orderctl doctor  # after you have removed the cause; see \(log(of: service, instance: instance))"
            )
        }
        let causes: [String] = others + outages + [running.lastFailure].compactMap(\.self)
        // An error that a setting has caused ends with `; correct <setting>`.
        let advice: String =
            outages.allSatisfy { $0.contains("; correct ") }
            ? "correct that setting, and restart \(instance)"
            : "repair the server; \(instance) becomes ready with the next call that succeeds"
        return .problem(check, "not ready: \(causes.joined(separator: "; "))", "orderctl jobs list  # \(advice)")
    }

    private func problems(
        in metrics: MetricSamples?,
        of service: String,
        at address: String,
        check: String
    ) -> [Finding] {
        let instance = location.instance(of: service, at: address)
        guard let metrics else {
            let detail = "cannot read the metrics of \(instance), so its database errors are unknown"
            return [.warning(check, detail, "curl \(address)/metrics  # if it requires a key, set ORDER_SERVICE_KEY")]
        }
        let log = log(of: service, instance: instance)
        let ofRequests: [Finding] =
            Finding.refusals(in: metrics, log: log) + [Finding.overdueEvents(in: metrics)].compactMap(\.self)
        return Finding.databaseErrors(in: metrics, of: instance, log: log, check: check) + ofRequests
            + Finding.oversizedEvents(in: metrics, of: instance, check: check) + Finding.payments(in: metrics)
            + Finding.heldOutbox(in: metrics, of: instance, check: check)
    }

    private func delays(of service: String, _ running: RunningJobs, _ metrics: MetricSamples) -> [Finding] {
        let backlog: Finding? = ServiceLoad(
            of: service,
            ready: queues[service]?.ready,
            running: running,
            metrics: metrics
        )
        .backlogWarning(addWorker: location.commandToAddWorker(of: service, running: queues[service]?.workers ?? 0))
        let remedy = "orderctl dead-letters list \(service)  # replay or discard some, or raise the queue's limit"
        return [running.waitForRoom(of: service).map { .problem(service, $0, remedy) }, backlog].compactMap(\.self)
    }
}
