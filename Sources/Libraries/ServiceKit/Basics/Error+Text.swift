import Curl
import FoundationEssentials

extension Error {
    /// The text for the log, a journey or a dead letter. Interpolation would show only the name of a `LocalizedError`.
    var text: String {
        (self as? any LocalizedError)?.errorDescription ?? "\(self)\((self as? HTTPClientError)?.timeoutNote ?? "")"
    }
}

extension HTTPClientError {
    /// Follows the reason. Without it, the timeout of a request looks like that of its handler, which may be longer.
    var timeoutNote: String {
        guard let expiredTimeout else { return "" }
        return " after \(expiredTimeout.text), the request's own limit\(timeoutSource.map { "; \($0) sets it" } ?? "")"
    }
}
