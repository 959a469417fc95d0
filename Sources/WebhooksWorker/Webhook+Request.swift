import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit

extension Webhook {
    /// Signed as in Standard Webhooks 1.0, https://www.standardwebhooks.com.
    func signedRequest(_ settings: EndpointSettings) -> HTTPClient.Request {
        let time = Timestamp.now
        let content: [UInt8] = Array("\(id).\(time.seconds).".utf8) + body
        let signatures: [String] = settings.keys.map {
            "v1,\(Data(Digest.hmacSHA256(content, key: $0)).base64EncodedString())"
        }
        var headers: [HTTPClient.Request.Header] = [
            ("Content-Type", "application/json"), ("webhook-id", id),
            ("webhook-timestamp", "\(time.seconds)"), ("webhook-signature", signatures.joined(separator: " ")),
        ]
        if let subject { headers.append(("X-Subject", subject)) }
        headers += settings.headers.sorted(by: <).map { ($0.key, $0.value) }
        var request = HTTPClient.Request("POST", settings.url, headers: headers, body: body, timeout: settings.timeout)
        request.timeoutSource = "endpoint.timeout"
        return request
    }
}
