package import Curl
import FoundationEssentials
import RabbitMQ

/// A virtual host of a broker, with the login of an administrator.
package struct VirtualHost: Sendable {
    /// The AMQP address.
    package let url: String
    package let managementURL: String
    package let name: String
    package let login: (user: String, password: String)

    private static let http = HTTPClient(connections: 32)
    package static let allPermissions = #"{"configure":".*","write":".*","read":".*"}"#

    package init(url: String, managementURL: String) throws {
        let endpoint = try Endpoint(url: url)
        self.url = url
        self.managementURL = managementURL
        name = endpoint.virtualHost
        login = (endpoint.user, endpoint.password)
    }

    /// The settings that direct a program to this virtual host.
    package var environment: [String: String] { ["RABBITMQ_URL": url, "MANAGEMENT_URL": managementURL] }

    /// The name as a segment of a path.
    package var encodedName: String { name.replacing("/", with: "%2F") }

    /// Sends a request to the management API. `{vhost}` in the path stands for the name.
    package func management(_ method: String, _ path: String, _ body: String? = nil) async throws -> HTTPResponse {
        let request = HTTPRequest(
            method,
            "\(managementURL)/api/\(path.replacing("{vhost}", with: encodedName))",
            headers: [("Content-Type", "application/json")],
            body: body.map { Array($0.utf8) },
            login: login,
            timeout: .seconds(60)
        )
        return try await Self.http.send(request)
    }

    /// Sends a request to the management API that must succeed, and returns the body of the response.
    @discardableResult
    package func manage(_ method: String, _ path: String, _ body: String? = nil) async throws -> String {
        let response = try await management(method, path, body)
        guard (200..<300).contains(response.status) else {
            throw TestFailure(description: "\(method) \(path): \(response.status) \(response.text)")
        }
        return response.text
    }

    /// Creates or changes the user that has the name of this virtual host, and returns the address with its login.
    @discardableResult
    package func setUser(password: String, permissions: String = allPermissions) async throws -> String {
        try await manage("PUT", "users/{vhost}", #"{"password":"\#(password)","tags":""}"#)
        try await manage("PUT", "permissions/{vhost}/{vhost}", permissions)
        return url.replacing("\(login.user):\(login.password)", with: "\(name):\(password)")
    }

    /// Declares the exchanges that the order service declares, for tests that run a worker without it.
    package func declareSharedExchanges() async throws {
        for exchange in ["orders.outcomes", "orders.events"] {
            try await manage("PUT", "exchanges/{vhost}/\(exchange)", #"{"type":"fanout","durable":true}"#)
        }
    }

    /// Deletes the records of the services' databases, so that they can start with others.
    package func forgetDatabases() async throws {
        let exchanges = try await manage("GET", "exchanges/{vhost}?disable_stats=true&columns=name")
        for name in exchanges.matches(of: /"([^"]+\.database-id)"/) {
            try await manage("DELETE", "exchanges/{vhost}/\(name.1)")
        }
    }

    /// Publishes a persistent message that must reach a queue. `headers` is a JSON object.
    package func publish(
        _ payload: String,
        to exchange: String = "orders.events",
        key: String = "",
        properties: [String: String] = [:],
        headers: String? = nil
    ) async throws {
        func json(_ text: String) throws -> String { String(decoding: try JSONEncoder().encode(text), as: UTF8.self) }
        var members = try properties.map { "\(try json($0)):\(try json($1))" } + [#""delivery_mode":2"#]
        if let headers { members.append(#""headers":\#(headers)"#) }
        let message = """
            {"routing_key":\(try json(key)),"payload":\(try json(payload)),"payload_encoding":"string",\
            "properties":{\(members.joined(separator: ","))}}
            """
        let response = try await manage("POST", "exchanges/{vhost}/\(exchange)/publish", message)
        guard response.contains(#""routed":true"#) else { throw TestFailure(description: "not routed: \(response)") }
    }
}
