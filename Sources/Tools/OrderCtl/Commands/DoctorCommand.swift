import ArgumentParser
import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage

struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract:
            "Reports what is wrong with the system and how to fix it; exit code 1 if there is a problem.",
        discussion: """
            Examines the services and their recent database errors, the broker (version, plugins, alarms, limits, queues \
            and their arguments, policies, consumers, logins and permissions) and the clocks. Changes nothing.
            """
    )

    @OptionGroup var options: TopologyOptions

    func run() async throws {
        let (topology, location) = try await options.resolve()
        var findings = await services(location)
        findings += await broker(location, topology)
        for index in findings.indices {
            findings[index].remedy = findings[index].remedy.map { adapted($0, location) }
        }
        if options.location.json { try Console.json(findings) } else { Console.line(findings.text) }
        if findings.contains(where: { $0.state == .problem }) { throw CommandError.negativeResult }
    }

    private func services(_ location: SystemLocation) async -> [Finding] {
        let client = ServiceClient(location)
        let http = HTTPClient(connections: 1)
        var findings: [Finding] = []
        var workers = 0
        let services = Set(location.services + location.startedByHand.map(\.service)).sorted()
        for service in [Topology.orderServiceName] + services {
            let isOrderService = service == Topology.orderServiceName
            let check = isOrderService ? "order service" : service
            for address in client.addresses(of: service) {
                let request = HTTPRequest("GET", "\(address)/health/ready", timeout: .seconds(5))
                guard let response = try? await http.send(request) else {
                    let remedy = "orderctl up  # or set \(ServiceClient.setting(of: service))"
                    findings.problem(check, "no response at \(address)", remedy)
                    continue
                }
                if response.status != 200 {
                    let remedy = "curl \(address)/health/ready  # shows which check fails; the log has the reason"
                    findings.problem(check, "not ready: \(response.text)", remedy)
                } else if isOrderService {
                    findings.append(.ok(check, "ready at \(address)"))
                } else {
                    workers += 1
                }
                findings += await databaseErrors(of: service, at: address, check: check, client, http)
                guard isOrderService else { continue }
                findings += Finding.clock(of: "the order service", date: response.header("Date"), now: .now)
            }
        }
        return findings + (workers > 0 ? [.ok("workers", "\(workers) ready")] : [])
    }

    private func databaseErrors(
        of service: String,
        at address: String,
        check: String,
        _ client: ServiceClient,
        _ http: HTTPClient
    ) async -> [Finding] {
        let instance = client.location.instance(of: service, at: address)
        let request = HTTPRequest("GET", "\(address)/metrics", headers: client.authorization, timeout: .seconds(5))
        guard let response = try? await http.send(request), response.status == 200 else {
            let detail = "cannot read the metrics of \(instance), so its database errors are unknown"
            return [.warning(check, detail, "curl \(address)/metrics  # if it requires a key, set ORDER_SERVICE_KEY")]
        }
        return Finding.databaseErrors(in: MetricSamples(response.text), of: instance, check: check)
    }

    private func broker(_ location: SystemLocation, _ topology: Topology) async -> [Finding] {
        let endpoint = location.broker.endpoints[0]
        let refusal = await LoginChecks.refusal(of: location.broker)
        var findings: [Finding] = []
        var queues: [String] = []
        do {
            let facts = try await BrokerFacts.read(location)
            queues = facts.objects?.queues.map(\.name) ?? []
            findings =
                BrokerChecks(
                    facts: facts,
                    topology: topology,
                    user: endpoint.user,
                    virtualHost: endpoint.virtualHost,
                    ownServices: Set(ProgramFolder.own.builtServices() + [Topology.orderServiceName])
                )
                .findings
            findings += Finding.clock(of: "the broker", date: facts.date, now: .now)
        } catch {
            if !error.isRefusedLogin {
                let remedy = "rabbitmq-plugins enable rabbitmq_management  # or set MANAGEMENT_URL"
                findings = [.problem("management API", error.message, remedy)]
            } else if refusal == nil {
                // The broker accepts the password, so the login has no tag for the management API.
                queues = topology.queues.map(\.name)
                findings = [.skipped("everything that needs the management API", user: endpoint.user)]
            }
        }
        if let refusal {
            let remedy = LoginChecks.remedy(for: refusal, at: endpoint)
            return [.problem("broker", "\(endpoint): \(refusal)", remedy)] + findings
        }
        if let logins = logins(location) {
            findings += await LoginChecks.findings(
                of: topology.queues.map(\.name),
                at: location.broker,
                with: logins
            )
        }
        return await depths(of: queues, location, topology) + findings
    }

    /// Counts the messages and consumers of each queue over AMQP, because the management API's numbers are a few seconds old.
    private func depths(
        of queues: [String],
        _ location: SystemLocation,
        _ topology: Topology
    ) async -> [Finding] {
        let known = Set(topology.queues.map(\.name))
        // This includes the dead-letter queues of services that are not examined.
        let names = queues.filter { known.contains($0) || $0.hasSuffix(".dead") }
        let services = queues.filter { queues.contains("\($0).dead") && $0 != Topology.orderServiceName }
        do {
            let (findings, instances) = try await BrokerSession.withAdmin(location.broker) { broker in
                var findings: [Finding] = []
                var instances: [String] = []
                for name in Set(names + services).sorted() {
                    let status: BrokerAdmin.QueueStatus?
                    do throws(RabbitMQError) {
                        status = try await broker.queue(name, within: .seconds(10))
                    } catch {
                        guard error.kind == .refused(.accessRefused) else { throw error }
                        let remedy = "export RABBITMQ_URL=$(orderctl broker url)"
                        findings.append(
                            .warning("queue \(name)", "skipped: the login has no permission for it", remedy)
                        )
                        continue
                    }
                    guard let status else {
                        if known.contains(name) {
                            findings.problem("queue \(name)", "is missing", "orderctl topology apply")
                        }
                        continue
                    }
                    if services.contains(name) { instances.append("\(name) \(status.consumers)") }
                    guard names.contains(name) else { continue }
                    findings += Finding.depth(
                        of: name,
                        messages: status.messages,
                        consumers: status.consumers,
                        isScalable: location.scalableServices.contains(name)
                    )
                }
                return (findings, instances)
            }
            let address = location.broker.endpoints.map(\.description).joined(separator: ", ")
            let none = Finding.ok("queues", "no dead letters, and no messages without a consumer")
            return [.ok("broker", "accepts connections at \(address)")]
                + (instances.isEmpty ? [] : [.ok("instances", instances.joined(separator: ", "))])
                + (findings.isEmpty ? [none] : findings)
        } catch {
            return [
                .problem(
                    "queues",
                    "cannot count messages: \(error)",
                    "orderctl doctor  # if it fails again, see the log of the broker"
                )
            ]
        }
    }

    /// The passwords of the services, if `up` or the container `logins` of `compose.yaml` created them for this broker.
    private func logins(_ location: SystemLocation) -> BrokerLogins? {
        let url = ProcessInfo.processInfo.environment["RABBITMQ_URL_FILE"]
        let file =
            usesBrokerOfUp(location)
            ? UpDirectory.logins(in: directory)
            : url.map { FilePath($0).removingLastComponent().appending("logins.json") }
        guard let file, let logins = try? BrokerLogins.read(file),
            logins.password(of: BrokerLogins.operatorName) == location.broker.endpoints[0].password
        else { return nil }
        return logins
    }

    private var directory: FilePath {
        UpDirectory.choose(options.location.directory, environment: ProcessInfo.processInfo.environment)
    }

    private func usesBrokerOfUp(_ location: SystemLocation) -> Bool {
        location.isUp && options.location.rabbitmqURL == nil
    }

    /// Adapts the commands to the services, the virtual host and the node that are examined, so that they can be
    /// pasted.
    private func adapted(_ remedy: String, _ location: SystemLocation) -> String {
        var remedy = remedy.replacing("orderctl topology apply", with: options.applyCommand)
        let host = location.broker.endpoints[0].virtualHost
        if host != "/" {
            for command in [
                "set_permissions", "set_policy", "clear_policy", "clear_operator_policy", "clear_vhost_limits",
                "restart_vhost",
            ] {
                remedy = remedy.replacing(
                    "rabbitmqctl \(command)",
                    with: "rabbitmqctl \(command) -p \(host.shellQuoted)"
                )
            }
        }
        if ProcessInfo.processInfo.isContainer {
            return remedy.replacing("rabbitmqctl ", with: "docker compose exec rabbitmq rabbitmqctl ")
                .replacing("sudo systemctl start rabbitmq-server", with: "docker compose --profile cluster up --detach")
                .replacing("orderctl up ", with: "docker compose up --detach ")
                .replacing("orderctl ", with: "docker compose exec operator orderctl ")
        }
        // The installed `rabbitmqctl` does not find the node of `up`, which has its own cookie and ports.
        guard usesBrokerOfUp(location), logins(location) != nil else { return remedy }
        return remedy.replacing("rabbitmqctl ", with: "\(directory.appending("rabbitmq/rabbitmqctl")) ")
    }
}

/// The result of one check.
struct Finding: Codable, Equatable, Sendable {
    enum State: String, Codable, Sendable {
        case ok
        /// Everything works, but an operator should look at it.
        case warning
        /// Something does not work, or will fail.
        case problem
    }

    /// What was examined, for example `alarms` or `queue inventory`.
    var check: String
    var state: State
    var detail: String
    /// A command that can be pasted into a shell, with a comment if it is not the only possibility.
    var remedy: String?

    static func ok(_ check: String, _ detail: String) -> Finding {
        Finding(check: check, state: .ok, detail: detail)
    }

    static func warning(_ check: String, _ detail: String, _ remedy: String) -> Finding {
        Finding(check: check, state: .warning, detail: detail, remedy: remedy)
    }

    static func problem(_ check: String, _ detail: String, _ remedy: String) -> Finding {
        Finding(check: check, state: .problem, detail: detail, remedy: remedy)
    }
}

extension Finding {
    /// Names the checks for which the login lacks a tag.
    static func skipped(_ checks: String, user: String) -> Finding {
        .warning(
            "skipped",
            "\(user) lacks the tag administrator, so these were not checked: \(checks)",
            "export RABBITMQ_URL=$(orderctl broker url)  # or use another login with that tag"
        )
    }

    /// Messages without a consumer are a problem, and dead letters are a warning. Messages in retry queues are normal.
    static func depth(of queue: String, messages: Int, consumers: Int, isScalable: Bool = false) -> [Finding] {
        guard messages > 0 else { return [] }
        if queue.hasSuffix(".dead") {
            return [
                .warning(
                    "queue \(queue)",
                    counted(messages, "dead letter"),
                    "orderctl dead-letters list \(queue.dropLast(".dead".count))"
                )
            ]
        }
        guard !queue.contains(".retry."), consumers == 0 else { return [] }
        let detail = "\(counted(messages, "message")), but no consumer"
        let command = isScalable ? "orderctl scale \(queue)=1" : "orderctl up"
        let remedy = "\(command)  # starts the workers; if one is running, its log shows why it does not consume"
        return [.problem("queue \(queue)", detail, remedy)]
    }

    /// Compares a server's clock, as the `Date` of its HTTP response shows it, with the local clock.
    static func clock(of name: String, date: String?, now: Timestamp) -> [Finding] {
        // Sun, 06 Nov 1994 08:49:37 GMT
        let parts = (date ?? "").split(separator: " ")
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        guard parts.count == 6, let month = months.firstIndex(of: String(parts[2])),
            let time = Timestamp("\(parts[3])-\(month < 9 ? "0" : "")\(month + 1)-\(parts[1])T\(parts[4])Z")
        else { return [] }
        let seconds = (time.milliseconds - now.milliseconds) / 1_000
        // HTTP dates have whole seconds. With a larger difference, logs, journeys and statistics are misleading.
        guard abs(seconds) > 3 else { return [.ok("clock of \(name)", "agrees with the local clock")] }
        let detail = "\(abs(seconds)) s \(seconds > 0 ? "ahead of" : "behind") the local clock"
        return [.warning("clock of \(name)", detail, "sudo timedatectl set-ntp true  # on both hosts")]
    }
}

extension [Finding] {
    mutating func problem(_ check: String, _ detail: String, _ remedy: String) {
        append(.problem(check, detail, remedy))
    }

    /// One line per finding, followed by its remedy; adjacent findings with the same remedy share it.
    var text: String {
        // A longer name does not widen the column.
        let width = Swift.min(map(\.check.count).max() ?? 0, 32)
        let marks: [Finding.State: String] = [.ok: "✓", .warning: "!", .problem: "✗"]
        return
            indices.map { index in
                let finding = self[index]
                let padding = String(repeating: " ", count: Swift.max(0, width - finding.check.count))
                let next = index + 1 < count ? self[index + 1].remedy : nil
                // Programs choose their own connection names, which could contain a line that looks like a remedy.
                let remedy = finding.remedy.flatMap { $0 == next ? nil : "\n  → \(LogText.escaped($0))" } ?? ""
                let text = LogText.escaped("\(finding.check)\(padding)  \(finding.detail)")
                return "\(marks[finding.state] ?? "") \(text)\(remedy)"
            }
            .joined(separator: "\n")
    }
}
