import Curl
import OrderEvents

extension HTTPClient {
    /// Nil while the program does not respond. Callers repeat the request, and report when their time is over.
    func readiness(at address: String) async -> HTTPResponse? {
        try? await send(HTTPRequest("GET", "\(address)/health/ready", timeout: .seconds(1)))
    }
}

extension HTTPResponse {
    /// The reasons in a response of `/health/ready`, each with the name of its check.
    var failingChecks: String {
        ((try? JSONValue(body))?.object?["checks"]?.object?.members ?? [])
            .compactMap { name, value in value.string.flatMap { $0 == "ok" ? nil : "\(name): \($0)" } }
            .joined(separator: "; ")
    }
}
