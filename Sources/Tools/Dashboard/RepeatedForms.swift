import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import ServiceKit

/// Makes a double click act once: the same form from the same browser gets the response of the first request.
///
/// It needs nothing from the page, so it also works without the script, and with a user's older copy of the templates.
actor RepeatedForms {
    /// The largest event of an order has about 5 MiB, and percent encoding can triple that.
    static let maxSize: Int = 16 << 20
    /// How long a response is used again after it was complete.
    private static let lifetime: Duration = .seconds(2)

    /// By the digest of the request. The expiry is nil while the action runs.
    private var responses: [[UInt8]: (task: Task<Response, any Error>, expiry: ContinuousClock.Instant?)] = [:]

    func respond(
        to request: Request,
        with action: @escaping @Sendable (Request) async throws -> Response
    ) async throws -> Response {
        // A script sends a key instead of a cookie, and repeats a request on purpose.
        guard request.bearerToken == nil else { return try await action(request) }
        try request.checkLength(limit: Self.maxSize)
        var request: Request = request
        let body: ByteBuffer = try await request.collectBody(upTo: Self.maxSize)
        let headers: [String] = [.cookie, .authorization, .userAgent].map { request.headers[$0] ?? "" }
        let head: String = (headers + [request.uri.string, ""]).joined(separator: "\n")
        let key: [UInt8] = Digest.sha256(Array(head.utf8) + body.readableBytesView)

        responses = responses.filter { $0.value.expiry.map { .now < $0 } ?? true }
        if let first = responses[key] { return try await first.task.value }
        // Unstructured because the browser abandons the first request when it sends the second one.
        let task = Task { [request] in try await action(request) }
        responses[key] = (task, nil)
        defer { responses[key]?.expiry = .now + Self.lifetime }
        return try await task.value
    }
}
