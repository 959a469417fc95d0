/// The address of a broker and the login; its description never contains the password.
public struct Endpoint: Hashable, Sendable {
    /// A SASL mechanism.
    public enum Mechanism: String, Hashable, Sendable {
        /// User and password.
        case plain = "PLAIN"
        /// The client certificate of the TLS session. The broker needs the plugin `rabbitmq_auth_mechanism_ssl`.
        case external = "EXTERNAL"
    }

    /// Host name or IP address; IPv6 without brackets.
    public var host: String
    /// TCP port, 1 to 65535.
    public var port: UInt16
    /// User name.
    public var user: String
    /// Password; a secret.
    public var password: String
    /// Virtual host; default `/`.
    public var virtualHost: String
    /// Whether the scheme is `amqps`.
    public var usesTLS: Bool
    /// `nil`: EXTERNAL over TLS if there is a client certificate, else PLAIN.
    public var mechanism: Mechanism?

    /// Creates an endpoint. If `password` is `nil`, `guest` is used, and EXTERNAL is possible.
    public init(
        host: String,
        port: UInt16,
        user: String = "guest",
        password: String? = nil,
        virtualHost: String = "/",
        usesTLS: Bool = false,
        mechanism: Mechanism? = nil
    ) {
        self.host = host
        self.port = port
        self.user = user
        self.password = password ?? "guest"
        self.virtualHost = virtualHost
        self.usesTLS = usesTLS
        self.mechanism = mechanism ?? (password == nil ? nil : .plain)
    }

    func mechanism(hasCertificate: Bool) -> Mechanism {
        mechanism ?? (usesTLS && hasCertificate ? .external : .plain)
    }
}

extension Endpoint: CustomStringConvertible, CustomDebugStringConvertible {
    /// Scheme, host, port and virtual host.
    public var description: String {
        let address = host.contains(":") ? "[\(host)]" : host
        let path = virtualHost == "/" ? "" : virtualHost
        return "\(usesTLS ? "amqps" : "amqp")://\(address):\(port)/\(path)"
    }

    /// The same, so that a dump does not contain the password either.
    public var debugDescription: String { description }
}

/// Why a broker URL is invalid; it never contains the URL, which may include a password.
public struct EndpointError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The rule that the URL violates.
    public let description: String
}

extension Endpoint {
    /// Parses `amqp[s]://user:password@host:port/vhost`; everything but the host is optional.
    ///
    /// User, password and virtual host are percent-decoded. Without a path, and with the path `/`, the virtual host is
    /// `/`. The query may be `auth_mechanism=plain` or `auth_mechanism=external`.
    public init(url: String) throws(EndpointError) {
        guard let schemeEnd = url.firstRange(of: "://") else {
            throw EndpointError(description: "must start with amqp:// or amqps://")
        }
        switch url[..<schemeEnd.lowerBound].lowercased() {
        case "amqp": usesTLS = false
        case "amqps": usesTLS = true
        default: throw EndpointError(description: "must start with amqp:// or amqps://")
        }
        var rest = url[schemeEnd.upperBound...]
        let login = try URLLogin(takenFrom: &rest, delimiters: "/?#,")
        mechanism = try Self.mechanism(takenFrom: &rest, usesTLS: usesTLS)
        if login?.password != nil, mechanism == nil { mechanism = .plain }
        user = login?.user ?? "guest"
        password = login == nil ? "guest" : login?.password ?? ""
        guard !rest.unicodeScalars.contains(",") else {
            throw EndpointError(description: "each URL in a list must start with amqp:// or amqps://")
        }
        let slash = rest.unicodeScalars.firstIndex(of: "/")
        let path = slash.map { rest[rest.unicodeScalars.index(after: $0)...] } ?? ""
        virtualHost = path.isEmpty ? "/" : try URLLogin.decoded(path, part: "the virtual host")
        (host, port) = try Self.address(rest[..<(slash ?? rest.endIndex)], defaultPort: usesTLS ? 5671 : 5672)
    }

    /// Parses a list of URLs, separated by commas; the error contains the position of the first invalid URL.
    public static func parseList(_ text: String) throws(EndpointError) -> [Endpoint] {
        var urls: [String] = []
        for part in text.unicodeScalars.split(separator: ",", omittingEmptySubsequences: false) {
            let part = String(part)
            if urls.isEmpty || part.startsWithScheme {
                urls.append(part)
            } else {
                // A comma that is not percent-encoded, for example in a password, must not split the URL.
                urls[urls.count - 1] += ",\(part)"
            }
        }
        var endpoints: [Endpoint] = []
        for (index, url) in urls.enumerated() {
            do {
                endpoints.append(try Endpoint(url: url.trimmingWhitespace))
            } catch {
                guard urls.count > 1 else { throw error }
                throw EndpointError(description: "URL \(index + 1): \(error)")
            }
        }
        return endpoints
    }

    /// Removes the query from `rest` and parses it.
    private static func mechanism(
        takenFrom rest: inout Substring,
        usesTLS: Bool
    ) throws(EndpointError) -> Mechanism? {
        guard !rest.unicodeScalars.contains("#") else {
            throw EndpointError(description: "percent-encode # in the virtual host (%23)")
        }
        guard let mark = rest.unicodeScalars.firstIndex(of: "?") else { return nil }
        let query = rest[rest.unicodeScalars.index(after: mark)...]
        rest = rest[..<mark]
        switch query.lowercased() {
        case "auth_mechanism=plain": return .plain
        case "auth_mechanism=external":
            guard usesTLS else {
                throw EndpointError(description: "auth_mechanism=external requires amqps://")
            }
            return .external
        default:
            throw EndpointError(
                description: "the only supported query parameter is auth_mechanism=plain or auth_mechanism=external"
            )
        }
    }

    private static func address(
        _ text: Substring,
        defaultPort: UInt16
    ) throws(EndpointError) -> (String, UInt16) {
        var host = text
        var portText: Substring?
        if text.hasPrefix("["), let end = text.firstIndex(of: "]") {
            host = text[text.index(after: text.startIndex)..<end]
            let after = text[text.index(after: end)...]
            if after.hasPrefix(":") { portText = after.dropFirst() } else if !after.isEmpty { host = "" }
        } else if let colon = text.lastIndex(of: ":") {
            host = text[..<colon]
            portText = text[text.index(after: colon)...]
        }
        guard !host.isEmpty, !host.hasPrefix("[") else { throw EndpointError(description: "has no host") }
        // The longest DNS name (RFC 1035, section 2.3.4).
        guard host.utf8.count <= 253 else { throw EndpointError(description: "has a host name longer than 253 bytes") }
        guard let portText else { return (String(host), defaultPort) }
        guard let port = UInt16(portText), port > 0 else {
            throw EndpointError(description: "port must be a number from 1 to 65535")
        }
        return (String(host), port)
    }
}

extension String {
    fileprivate var trimmingWhitespace: String {
        String(drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }

    /// Whether the text begins like a URL, for example with `amqp://`.
    fileprivate var startsWithScheme: Bool {
        let text = trimmingWhitespace
        guard let end = text.firstRange(of: "://") else { return false }
        let scheme = text[..<end.lowerBound]
        return !scheme.isEmpty && scheme.allSatisfy { $0.isASCII && $0.isLetter }
    }
}
