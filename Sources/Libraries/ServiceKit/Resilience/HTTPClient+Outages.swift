public import Curl

extension HTTPClient {
    /// Sends a request for an external handler whose event should wait for as long as the server fails.
    ///
    /// - Parameters:
    ///   - request: The request to send.
    ///   - statuses: The errors that concern only this request, such as 422.
    /// - Returns: A response with a status from 200 to 299, or one of `statuses`.
    /// - Throws: ``ServerUnavailable``, which uses up no attempt. The server may have processed the request.
    public func send(_ request: Request, accepting statuses: [Int]) async throws(ServerUnavailable) -> Response {
        let response: Response
        do {
            response = try await send(request)
        } catch {
            throw ServerUnavailable(error.reason, usesAttempt: false)
        }
        guard (200..<300).contains(response.status) || statuses.contains(response.status) else {
            let reason = "the server returned \(response.status)"
            throw ServerUnavailable(reason, retryAfter: response.retryAfter, usesAttempt: false)
        }
        return response
    }
}
