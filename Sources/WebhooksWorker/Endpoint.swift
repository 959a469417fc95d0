import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit

/// Signs and sends requests as in Standard Webhooks 1.0, https://www.standardwebhooks.com.
struct Endpoint: Sendable {
    static let connections: Int = 8

    private let settings: EndpointSettings
    private let client: HTTPClient = HTTPClient(connections: Endpoint.connections)

    init(_ settings: EndpointSettings) {
        self.settings = settings
    }

    /// A request with an unknown outcome is repeated; the receiver recognizes it by its `webhook-id`.
    func post(_ webhook: Webhook) async -> CircuitBreaker.Attempt {
        let response: HTTPClient.Response
        do throws(HTTPClientError) {
            response = try await client.send(request(for: webhook, at: .now))
        } catch {
            // Without the URL, which may contain a token.
            return outage("no response from the endpoint: \(error.reason)", retryAfter: nil)
        }
        let reason: String = "the endpoint returned \(response.status)"
        switch response.status {
        case 200...299: return .serverWorks(.done("Accepted by the endpoint"))
        // Only these concern the content. A redirect, 401 or 404 would be the response to any event.
        case 400, 409, 413, 422: return .serverWorks(.retry(reason, after: response.retryAfter))
        default: return outage(reason, retryAfter: response.retryAfter)
        }
    }

    /// The event waits in a retry queue, so that events that always fail cannot occupy all handlers.
    private func outage(_ reason: String, retryAfter: Duration?) -> CircuitBreaker.Attempt {
        let result = HandlerResult.postpone(reason, after: retryAfter ?? .seconds(1))
        return .serverFailed(result, reason: reason, retryAfter: retryAfter, mayWait: false)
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
        return HTTPClient.Request(
            "POST",
            settings.url,
            headers: headers,
            body: webhook.body,
            timeout: settings.timeout,
            // Only the status matters.
            responseLimit: .truncate(at: 64 << 10)
        )
    }
}
