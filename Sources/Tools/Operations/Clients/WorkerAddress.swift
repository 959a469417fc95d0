import Curl
import RabbitMQ
import ServiceKit

/// One of the instances behind a base URL.
struct WorkerAddress: Decodable, Sendable {
    var url: String
    /// Replaces the header `Host` if the URL has an IP address in place of the name.
    var host: String?
}

extension ServiceClient {
    /// The host of an `http` URL stands for all its IP addresses, as with the replicas of Docker Compose. With `https`, the
    /// certificate must match the name.
    static func instances(behind url: String) async -> [WorkerAddress] {
        guard let parts = url.wholeMatch(of: /http:\/\/([^:\/\[]+)(:[0-9]+)?(.*)/), parts.1 != "localhost" else {
            return [WorkerAddress(url: url)]
        }
        let name = String(parts.1)
        let port = String(parts.2 ?? "")
        let path = String(parts.3)
        let hosts: [String] = await withTimeout(.seconds(5)) { await HostAddresses.of(name) } ?? []
        guard hosts.count > 1 else { return [WorkerAddress(url: url)] }
        return hosts.map { WorkerAddress(url: "http://\($0)\(port)\(path)", host: name + port) }
    }

    /// Sends a POST request if there is a body, and otherwise a GET request.
    func send(
        _ path: String,
        to address: WorkerAddress,
        body: [UInt8]? = nil,
        timeout: Duration
    ) async throws(HTTPClientError) -> HTTPResponse {
        var request = HTTPRequest(body == nil ? "GET" : "POST", address.url + path, body: body, timeout: timeout)
        request.headers = authorization + (address.host.map { [("Host", $0)] } ?? [])
        if body != nil { request.headers.append(("Content-Type", "application/json")) }
        return try await http.send(request)
    }

    /// - Throws: `HTTPClientError` if the worker does not respond, and otherwise ``CommandError``.
    func get<Value: Decodable>(_ path: String, from service: String, at worker: WorkerAddress) async throws -> Value {
        try Self.decode(Value.self, await send(path, to: worker, timeout: Self.timeout), to: path, from: service)
    }
}
