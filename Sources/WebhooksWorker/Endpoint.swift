import Curl
import ServiceKit

/// Posts events to someone else's server, for `endpoint.mode: webhooks`.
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
        var request = webhook.signedRequest(settings)
        request.responseLimit = .truncate(at: 64 << 10)
        request.needsBody = false
        _ = try await client.call(
            request,
            to: "the endpoint",
            urlSetting: "endpoint.url",
            authoritiesSetting: "endpoint.ca"
        ) {
            settings.quotesErrors ? ErrorResponse.quotation(of: $0, to: request, settings) : ""
        }
    }
}
