package import RabbitMQ

/// An `http` or `https` URL, with its login separated.
package struct WebAddress: Sendable {
    /// The URL without the login.
    package let url: String
    package let login: URLLogin?

    /// Reads a URL such as `https://user:password@host:8443/path`; the error does not contain any part of it.
    package init(_ text: String) throws(InvalidValue) {
        guard let scheme = ["http://", "https://"].first(where: text.hasPrefix) else {
            throw InvalidValue("must begin with http:// or https://", showsText: false)
        }
        var rest = text.dropFirst(scheme.count)
        let beforeAt =
            rest.unicodeScalars.lastIndex(of: "@").map { rest.unicodeScalars[..<$0] }
            ?? "".unicodeScalars[...]
        // An @ in a path or query, as in https://host/@name, does not end a login. With a colon before it, it may.
        let isLogin = beforeAt.contains(":") || !beforeAt.contains { "/?#".unicodeScalars.contains($0) }
        do throws(EndpointError) {
            login = isLogin ? try URLLogin(takenFrom: &rest, delimiters: "/?#") : nil
        } catch {
            throw InvalidValue(error.description, showsText: false)
        }
        // For libcurl, the login ends at the first @.
        guard login == nil || !beforeAt.contains("@") else {
            throw InvalidValue("percent-encode @ in user and password (%40)", showsText: false)
        }
        guard let first = rest.unicodeScalars.first, !"/?#:".unicodeScalars.contains(first) else {
            throw InvalidValue("has no host", showsText: false)
        }
        url = scheme + rest
    }
}
