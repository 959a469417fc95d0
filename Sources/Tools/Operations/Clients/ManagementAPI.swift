import Curl
import RabbitMQ
import ServiceKit

/// RabbitMQ's management API, with the operator's login.
package struct ManagementAPI: Sendable {
    let url: String
    private let endpoint: Endpoint
    private let http: HTTPClient

    package init(_ location: SystemLocation) {
        url = location.management
        endpoint = location.broker.endpoints[0]
        http = HTTPClient(connections: 1, authorities: location.broker.security.authorities)
    }

    /// The virtual host as a path segment: `/` is `%2F`.
    package var virtualHost: String { endpoint.virtualHost.percentEncoded }

    /// Everything in the virtual host that `topology check`, `doctor` and `audit` compare; nil if there is no such
    /// virtual host.
    package func objects() async throws(CommandError) -> BrokerObjects? {
        let queues = "name,type,durable,arguments,messages,policy,operator_policy,effective_policy_definition"
        guard let exchanges = try await get([BrokerObjects.Exchange].self, "exchanges/\(virtualHost)") else {
            return nil
        }
        return BrokerObjects(
            exchanges: exchanges,
            queues: try await list("queues/\(virtualHost)?columns=\(queues)"),
            bindings: try await list("bindings/\(virtualHost)")
        )
    }

    /// The list at a path below `/api/`; empty if the virtual host does not exist.
    package func list<Element: Decodable>(_ path: String) async throws(CommandError) -> [Element] {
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
        let login = (endpoint.user, endpoint.password)
        let request = HTTPRequest("GET", "\(url)/api/\(path)", login: login, timeout: .seconds(15))
        let response: HTTPResponse
        do {
            response = try await http.send(request)
        } catch {
            throw .unavailable("No response from the broker's management API; set MANAGEMENT_URL. (\(error))")
        }
        switch response.status {
        case 200, 404: return response
        case 401, 403: throw .negativeResult("The management API at \(url) refuses the login of \(endpoint.user).")
        default: throw .unavailable("The management API at \(url) returned status \(response.status).")
        }
    }
}

extension CommandError {
    /// For an error of ``ManagementAPI``: whether the password is wrong, or the login lacks a tag.
    var isRefusedLogin: Bool { code == CommandError.negativeResult.code }
}
