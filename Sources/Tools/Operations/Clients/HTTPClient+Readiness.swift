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
    package var failingChecks: String { failures.map { "\($0): \($1)" }.joined(separator: "; ") }

    /// The same reasons, with each outage as `smtp is unavailable: …`. The original text says that events wait, even if none does.
    var causes: [String] {
        guard !failures.isEmpty else { return ["status \(status)"] }
        return failures.map { check, reason in
            if let error = reason.wholeMatch(of: /events wait: (.*)/)?.1 { return "\(check) is unavailable: \(error)" }
            guard let list = reason.wholeMatch(of: /messages are waiting for unavailable transports: (.*)/)?.1 else {
                return "\(check): \(reason)"
            }
            return String(list).replacing(/(?:^|; )(?:smtp|webhook|file)(?=: )/) { "\($0.output) is unavailable" }
        }
    }

    private var failures: [(check: String, reason: String)] {
        (checks?.members ?? []).compactMap { name, value in value.string.flatMap { $0 == "ok" ? nil : (name, $0) } }
    }
}
