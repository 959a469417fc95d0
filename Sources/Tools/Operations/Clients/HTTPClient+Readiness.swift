package import Curl
import OrderEvents

extension HTTPClient {
    /// Nil if the program does not respond.
    package func readiness(
        at address: String,
        headers: [HTTPRequest.Header] = [],
        timeout: Duration = .seconds(1)
    ) async -> HTTPResponse? {
        try? await send(HTTPRequest("GET", "\(address)/health/ready", headers: headers, timeout: timeout))
    }
}

extension HTTPResponse {
    private var checks: JSONObject? { (try? JSONValue(body))?.object?["checks"]?.object }

    /// In a response of `/health/ready`: `ok`, or the reason why the check fails.
    package func result(ofCheck name: String) -> String? { checks?[name]?.string }

    /// The reasons in a response of `/health/ready`, each with the name of its check.
    package var failingChecks: String {
        (checks?.members ?? [])
            .compactMap { name, value in value.string.flatMap { $0 == "ok" ? nil : "\(name): \($0)" } }
            .joined(separator: "; ")
    }
}
