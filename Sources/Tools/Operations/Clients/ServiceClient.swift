package import Curl
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit

/// Sends HTTP requests to the services and turns failures into messages that name the address and the setting.
///
/// All instances of a service share one database, so the first instance that responds is enough. The extensions in this folder
/// have a method for each route; other folders use only those.
package struct ServiceClient: Sendable {
    static let timeout: Duration = .seconds(15)
    /// Enough for the stock of 200,000 products with the longest SKUs and names.
    private static let maxResponseSize: Int = 256 << 20

    package let location: SystemLocation
    let http: HTTPClient
    /// Whether it repeats a request that `http.rate` has refused, for up to 10 s.
    private var waitsForRateLimit: Bool = false
    let workerChoices: WorkerChoices = WorkerChoices()

    package init(_ location: SystemLocation, connections: Int = 1, http: HTTPClient? = nil) {
        self.location = location
        self.http = http ?? HTTPClient(connections: connections)
    }

    /// For work that takes several requests in a row.
    package func waitingForRateLimit() -> ServiceClient {
        var client: ServiceClient = self
        client.waitsForRateLimit = true
        return client
    }

    /// The header with the API key, or with the login in the URL of the order service.
    package var authorization: [HTTPRequest.Header] {
        if let key = location.key { return [("Authorization", "Bearer \(key)")] }
        guard let login = location.orderServiceLogin else { return [] }
        let text = Data("\(login.user):\(login.password ?? "")".utf8).base64EncodedString()
        return [("Authorization", "Basic \(text)")]
    }

    /// Sends a GET request and decodes the response.
    func get<Value: Decodable>(
        _ type: Value.Type,
        _ path: String,
        from service: String,
        timeout: Duration = Self.timeout
    ) async throws(CommandError) -> Value {
        try Self.decode(type, try await send("GET", path, to: service, timeout: timeout), to: path, from: service)
    }

    /// Decodes a response whose status must be 200.
    static func decode<Value: Decodable>(
        _ type: Value.Type,
        _ response: HTTPResponse,
        to path: String,
        from service: String
    ) throws(CommandError) -> Value {
        guard response.status == 200 else { throw Self.error(response, from: service) }
        do {
            return try Value(snakeCaseJSON: response.body)
        } catch {
            throw .unavailable(
                "The response of \(service) to \(path) cannot be decoded. Is the service a different version?"
            )
        }
    }

    /// Sends a GET request and parses the response. A status of 404 is an error.
    func json(_ path: String, from service: String = OrderEvents.orderService) async throws(CommandError) -> JSONValue {
        guard let json = try await jsonIfFound(path, from: service) else {
            let route: Substring = path.prefix { $0 != "?" }
            throw .unavailable("The request for \(route) of \(service) failed with status 404.")
        }
        return json
    }

    /// Nil if the object does not exist, or if the service is in another language and lacks the route.
    func jsonIfFound(
        _ path: String,
        from service: String = OrderEvents.orderService
    ) async throws(CommandError) -> JSONValue? {
        let response = try await send("GET", path, to: service)
        guard try await !isNotFound(response, from: service) else { return nil }
        guard response.status == 200 else { throw Self.error(response, from: service) }
        do {
            return try JSONValue(response.body)
        } catch {
            throw .unavailable("Cannot parse the response of \(service) to \(path). \(error.reason)")
        }
    }

    /// Whether the status is 404. Throws if the address is the cause.
    func isNotFound(_ response: HTTPResponse, from service: String) async throws(CommandError) -> Bool {
        guard response.status == 404 else { return false }
        // With such a text, the service itself has looked for the object.
        if !Self.problem(in: response).summary.hasPrefix("There is no ") { try await checkAddress(of: service) }
        return true
    }

    /// Below a wrong path, or behind a proxy that passes only some paths, objects and routes would seem to be missing.
    func checkAddress(of service: String) async throws(CommandError) {
        guard try await send("GET", "/health/live", to: service).status == 404 else { return }
        let addresses: String = addresses(of: service).joined(separator: ", ")
        let paths = service == OrderEvents.orderService ? "/health/live, /services and /retention" : "/health/live"
        throw .unavailable(
            "\(service) at \(addresses) returns 404 even for /health/live; correct \(Self.setting(of: service)). "
                + "If that is the address of a proxy, let it pass all paths, including \(paths)."
        )
    }

    /// Sends a POST request with an idempotency key, and repeats it with the same key for up to 30 s while the outcome
    /// is unknown or the service is unavailable. So the effect happens at most once.
    ///
    /// Call ``checkLiveness(of:)`` first, so that a command does not wait for a service that is not running.
    func post(
        _ body: [UInt8],
        _ path: String,
        to service: String = OrderEvents.orderService,
        key: String = UUIDv7.next().description,
        timeout: Duration = Self.timeout
    ) async throws(CommandError) -> HTTPResponse {
        let deadline = ContinuousClock.now.advanced(by: .seconds(30))
        var attempt = 0
        while true {
            let isLast = Task.isCancelled || ContinuousClock.now >= deadline
            attempt += 1
            var delay = Backoff(base: .milliseconds(100), limit: .seconds(2)).delay(attempt: attempt)
            do {
                let response = try await send("POST", path, to: service, key: key, body: body, timeout: timeout)
                // A proxy responds with 502 or 504 while the service restarts.
                guard [429, 502, 503, 504].contains(response.status), !isLast else { return response }
                delay = max(delay, min(response.retryAfter ?? .zero, .seconds(5)))
            } catch {
                guard error.cause == .unavailable, !isLast else { throw error }
            }
            try? await Task.sleep(for: delay)
        }
    }

    package func checkLiveness(of service: String = OrderEvents.orderService) async throws(CommandError) {
        _ = try await send("GET", "/health/live", to: service)
    }

    /// Sends a request to the first instance that responds.
    func send(
        _ method: String,
        _ path: String,
        to service: String = OrderEvents.orderService,
        key: String? = nil,
        body: [UInt8]? = nil,
        timeout: Duration = Self.timeout
    ) async throws(CommandError) -> HTTPResponse {
        var request = HTTPRequest(method, "", headers: authorization, body: body, timeout: timeout)
        request.responseLimit = .refuse(above: Self.maxResponseSize)
        if body != nil { request.headers.append(("Content-Type", "application/json")) }
        if let key { request.headers.append(("Idempotency-Key", key)) }
        let addresses = addresses(of: service)
        if addresses.isEmpty, location.scalableServices.contains(service) {
            throw .unavailable("No worker of \(service) is running; start one with `orderctl scale \(service)=1`.")
        }
        var reason = ""
        for instance in await instancesToTry(of: service, isReading: method == "GET") {
            var request: HTTPRequest = request
            request.url = instance.url + path
            if let host = instance.host { request.headers.append(("Host", host)) }
            do {
                return try await send(request)
            } catch {
                guard error.kind != .badRequest, error.kind != .tooLarge else { throw .settings("\(error)") }
                reason = " (\(error))"
            }
        }
        let problem =
            addresses.isEmpty
            ? "The address of \(service) is unknown"
            : "No response from \(service) at \(addresses.joined(separator: ", "))"
        let remedy: String =
            if ProcessInfo.processInfo.isContainer {
                "is it running? See `docker compose ps`."
            } else if ProcessInfo.processInfo.isDebianPackage {
                "is it running? See `systemctl status 'order-events-*'`, or set \(Self.setting(of: service))."
            } else {
                "is `orderctl up` running? Without it, set \(Self.setting(of: service))."
            }
        throw .unavailable("\(problem); \(remedy)\(reason)")
    }

    /// The metrics of one instance; nil if it does not respond, or refuses the request.
    package func metrics(at address: String, timeout: Duration) async -> MetricSamples? {
        let response = try? await send(
            HTTPRequest("GET", "\(address)/metrics", headers: authorization, timeout: timeout)
        )
        return response.flatMap { $0.status == 200 ? MetricSamples($0.text) : nil }
    }

    private func send(_ request: HTTPRequest) async throws(HTTPClientError) -> HTTPResponse {
        var response: HTTPResponse = try await http.send(request)
        for _ in 0..<10 where waitsForRateLimit && response.status == 429 {
            try? await Task.sleep(for: .seconds(1))
            response = try await http.send(request)
        }
        return response
    }

    /// The base URLs of all instances.
    package func addresses(of service: String) -> [String] {
        service == OrderEvents.orderService ? [location.orderService] : location.workers(of: service)
    }

    /// The environment variable with the address of a service.
    static func setting(of service: String) -> String {
        service.uppercased().replacing("-", with: "_") + "_URL"
    }

    static func undecodable(_ error: any Error) -> CommandError {
        .unavailable(
            "The response of the order service cannot be decoded: \(error). Is the service a different version?"
        )
    }

    /// The texts of a problem document, with one element of `fields` for each invalid member.
    static func problem(in response: HTTPResponse) -> (summary: String, fields: [String]) {
        struct Problem: Decodable {
            struct Field: Decodable {
                var field: String
                var message: String
            }
            var title: String?
            var detail: String?
            var errors: [Field]?
        }
        let problem = try? Problem(snakeCaseJSON: response.body)
        let fields = (problem?.errors ?? []).map { "\($0.field): \($0.message)" }
        return (problem?.detail ?? problem?.title ?? "status \(response.status)", fields)
    }

    /// Describes a response that is not a success.
    static func error(_ response: HTTPResponse, from service: String) -> CommandError {
        let (summary, fields) = problem(in: response)
        let text = ([summary] + fields).joined(separator: "\n  ")
        return switch response.status {
        case 401, 403:
            CommandError(
                .refusedKey,
                "\(service) requires an API key that permits this: \(Installation.adviceOnKey). (\(text))"
            )
        case 429, 500...: .unavailable("\(service): \(text)")
        default: CommandError(.refusedRequest(status: response.status), "\(service): \(text)")
        }
    }
}
