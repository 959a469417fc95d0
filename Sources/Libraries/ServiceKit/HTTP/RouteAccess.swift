package import Hummingbird

/// The API key that a call needs.
package enum RouteAccess: Equatable, Sendable {
    /// Returns the access for a method and the path of a route, such as `/stock/{sku}`.
    package typealias Rule = @Sendable (HTTPRequest.Method, String) -> RouteAccess

    case everyone
    /// A key with this scope, unless ``APIKeys/admits(_:)`` is true.
    case scope(APIKeys.Scope)
    /// A key with this scope, even if access is open.
    case key(APIKeys.Scope)

    package static let strict: RouteAccess = .key(.admin)

    package static func standard(_ method: HTTPRequest.Method, route: String) -> RouteAccess {
        if route == "/health/live" || route == "/health/ready" { return .everyone }
        // Any web page can make a browser on this machine send a POST.
        return method == .get ? .scope(.admin) : .strict
    }
}
