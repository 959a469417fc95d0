import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit

/// Signs and sends requests as in Standard Webhooks 1.0, https://www.standardwebhooks.com.
struct Endpoint: Sendable {
    static let connections: Int = 8

    private let settings: EndpointSettings
    private let client: HTTPClient

    init(_ settings: EndpointSettings) {
        self.settings = settings
        client = HTTPClient(connections: Self.connections, authorities: settings.authorities)
    }

    /// A request with an unknown outcome is repeated; the receiver recognizes it by its `webhook-id`.
    func post(_ webhook: Webhook) async throws(CallFailure) {
        let request: HTTPClient.Request = request(for: webhook, at: .now)
        _ = try await client.call(
            request,
            to: "the endpoint",
            urlSetting: "endpoint.url",
            authoritiesSetting: "endpoint.ca"
        ) {
            settings.quotesErrors ? ErrorResponse.quotation(of: $0, to: request, settings) : ""
        }
    }

    private func request(for webhook: Webhook, at time: Timestamp) -> HTTPClient.Request {
        let content: [UInt8] = Array("\(webhook.id).\(time.seconds).".utf8) + webhook.body
        let signatures: [String] = settings.keys.map {
            "v1,\(Data(Digest.hmacSHA256(content, key: $0)).base64EncodedString())"
        }
        var headers: [HTTPClient.Request.Header] = [
            ("Content-Type", "application/json"), ("webhook-id", webhook.id),
            ("webhook-timestamp", "\(time.seconds)"), ("webhook-signature", signatures.joined(separator: " ")),
        ]
        if let subject = webhook.subject { headers.append(("X-Subject", subject)) }
        headers += settings.headers.sorted(by: <).map { ($0.key, $0.value) }
        var request: HTTPClient.Request = HTTPClient.Request(
            "POST",
            settings.url,
            headers: headers,
            body: webhook.body,
            timeout: settings.timeout,
            responseLimit: .truncate(at: 64 << 10)
        )
        (request.needsBody, request.timeoutSource) = (false, "endpoint.timeout")
        return request
    }
}
