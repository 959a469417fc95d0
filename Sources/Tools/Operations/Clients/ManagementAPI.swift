import Curl
import RabbitMQ
import ServiceKit
import Synchronization

/// RabbitMQ's management API, with the operator's login. In a cluster, the first host that responds is used.
package struct ManagementAPI: Sendable {
    /// When each URL last timed out, so that a frozen node does not delay every request of this process.
    private static let timeouts: Mutex<[String: ContinuousClock.Instant]> = Mutex([:])

    private let urls: [String]
    private let endpoint: Endpoint
    private let http: HTTPClient
    private let isOptional: Bool

    /// - Parameter isOptional: If true, a request waits only 2 s, and skips the hosts that have just timed out.
    package init(_ location: SystemLocation, isOptional: Bool = false) {
        (urls, self.isOptional) = (location.managementURLs, isOptional)
        endpoint = location.broker.endpoints[0]
        http = HTTPClient(connections: 1, authorities: location.broker.security.authorities)
    }

    /// Whether every host has timed out in the last 20 s.
    package var isSilent: Bool { urls.allSatisfy(Self.isSilent) }

    private static func isSilent(_ url: String) -> Bool {
        timeouts.withLock { $0[url] }.map { .now < $0 + .seconds(20) } ?? false
    }

    /// The virtual host as a path segment: `/` is `%2F`.
    package var virtualHost: String { endpoint.virtualHost.percentEncoded }

    /// Everything in the virtual host that `topology check`, `doctor` and `audit` compare; nil if there is no such
    /// virtual host.
    package func objects() async throws(CommandError) -> BrokerObjects? {
        let columns =
            "name,type,durable,exclusive,arguments,messages,message_bytes,policy,operator_policy,effective_policy_definition"
        guard let exchanges = try await get([BrokerObjects.Exchange].self, "exchanges/\(virtualHost)") else {
            return nil
        }
        return BrokerObjects(
            exchanges: exchanges,
            queues: try await queues(columns: columns),
            bindings: try await bindings()
        )
    }

    func overview() async throws(CommandError) -> BrokerFacts.Overview? {
        try await get(BrokerFacts.Overview.self, "overview")
    }

    /// - Parameter columns: The members that `Queue` decodes, separated by commas.
    package func queues<Queue: Decodable>(columns: String) async throws(CommandError) -> [Queue] {
        try await list("queues/\(virtualHost)?columns=\(columns)")
    }

    func queueNames() async throws(CommandError) -> Set<String> {
        struct Queue: Decodable { var name: String }
        let queues: [Queue] = try await list("queues/\(virtualHost)?columns=name&disable_stats=true")
        return Set(queues.map(\.name))
    }

    func queue(_ name: String) async throws(CommandError) -> BrokerObjects.Queue? {
        try await get(BrokerObjects.Queue.self, "queues/\(virtualHost)/\(name.percentEncoded)")
    }

    func bindings() async throws(CommandError) -> [BrokerObjects.Binding] { try await list("bindings/\(virtualHost)") }

    func policies(ofOperator: Bool) async throws(CommandError) -> [BrokerFacts.Policy] {
        try await list("\(ofOperator ? "operator-policies" : "policies")/\(virtualHost)")
    }

    /// The list at a path below `/api/`; empty if the virtual host does not exist.
    func list<Element: Decodable>(_ path: String) async throws(CommandError) -> [Element] {
        try await get([Element].self, path) ?? []
    }

    /// The object at a path below `/api/`; nil if it does not exist.
    func get<Value: Decodable>(_ type: Value.Type, _ path: String) async throws(CommandError) -> Value? {
        let response = try await response(path)
        guard response.status != 404 else { return nil }
        do {
            return try Value(snakeCaseJSON: response.body)
        } catch {
            throw .failure("The management API's response to /api/\(path) cannot be decoded: \(error)")
        }
    }

    /// Sends a GET request. The response is a success or 404.
    func response(_ path: String) async throws(CommandError) -> HTTPResponse {
        var failure: CommandError = .unavailable("No response from the broker's management API; set MANAGEMENT_URL.")
        let timeout: Duration = .seconds(isOptional ? 2 : 15)
        let responsive: [String] = urls.filter { !Self.isSilent($0) }
        for url in responsive + urls.filter({ !isOptional && !responsive.contains($0) }).prefix(1) {
            let start: ContinuousClock.Instant = .now
            let response: HTTPResponse
            do {
                response = try await send(path, to: url, timeout: timeout)
                // Below a wrong path, everything would seem to be missing.
                if response.status == 404, try await send("overview", to: url, timeout: timeout).status == 404 {
                    failure = .unavailable("There is no management API at \(url) (status 404); correct MANAGEMENT_URL.")
                    continue
                }
            } catch {
                if .now >= start + timeout * 0.9 { Self.timeouts.withLock { $0[url] = .now } }
                failure = .unavailable("No response from the broker's management API; set MANAGEMENT_URL. (\(error))")
                continue
            }
            Self.timeouts.withLock { $0[url] = nil }
            switch response.status {
            case 200, 404: return response
            case 401, 403:
                throw CommandError(.refusedLogin, "The management API at \(url) refuses the login of \(endpoint.user).")
            default: failure = .unavailable("The management API at \(url) returned status \(response.status).")
            }
        }
        throw failure
    }

    private func send(_ path: String, to url: String, timeout: Duration) async throws(HTTPClientError) -> HTTPResponse {
        let login = (endpoint.user, endpoint.password)
        return try await http.send(HTTPRequest("GET", "\(url)/api/\(path)", login: login, timeout: timeout))
    }
}

extension CommandError {
    static let lavinMQ: CommandError = .settings(
        "The broker is LavinMQ, but only RabbitMQ is supported: LavinMQ has no quorum queues, and can drop a due retry."
    )
}
