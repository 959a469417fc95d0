package import Hummingbird

/// The clients that may use a program: the setting `http.keys`.
///
/// Each client has a key. The setting contains only its SHA-256 digest. Keys are long and random, so a slow hash
/// function is not necessary.
package struct APIKeys: Sendable {
    package enum Scope: String, CaseIterable, Sendable {
        case writeOrders = "orders:write"
        case readOrders = "orders:read"
        case writeEvents = "events:write"
        /// Includes the other scopes.
        case admin

        package static let listRule = "must be among \(allCases.map(\.rawValue).joined(separator: ", ")), joined by +"

        package static func parseList(_ text: Substring) -> Set<Scope>? {
            let scopes = text.split(separator: "+", omittingEmptySubsequences: false)
                .map { Scope(rawValue: String($0)) }
            return scopes.contains(nil) ? nil : Set(scopes.compactMap { $0 })
        }
    }

    package struct Key: Sendable {
        /// The name of the client.
        package let name: String
        package let scopes: Set<Scope>
        let digest: [UInt8]

        package static let nameRule = "must be 1 to 64 letters, digits, dots, hyphens or underscores"

        package static func isValidName(_ name: Substring) -> Bool {
            name.wholeMatch(of: /[A-Za-z0-9._-]{1,64}/) != nil
        }
    }

    /// The entries of `http.keys` that admit requests without a key, unless their ``RouteAccess`` is strict.
    package enum Admission: String, Sendable {
        case open
        /// Only requests for a loopback host that no proxy has forwarded. A proxy or a TCP forwarder on this machine would
        /// otherwise open a loopback port to everyone.
        case local
    }

    /// Nil if every request needs a key.
    package private(set) var admission: Admission?
    /// Whether `http.keys` differs from its default.
    private(set) var isConfigured: Bool = false
    private var keys: [Key] = []

    /// Accepts requests without a key.
    package static let open = APIKeys(admitting: .open)

    private init(admitting admission: Admission) {
        self.admission = admission
    }

    // MARK: - Settings

    /// Reads `http.keys`.
    ///
    /// - Parameter host: The address on which the program listens. Without keys, it must be a loopback address; nil
    ///   allows any address.
    package init(reading settings: inout SettingsReader, host: String?) {
        let standard = APIKeys(admitting: .local)
        self = settings.value(
            "http.keys",
            default: standard,
            shownAs: "local",
            isSecret: true,
            "API keys: name/scopes/sha256, comma-separated, from `orderctl key`; local admits direct requests to localhost without a key, open all"
        ) { text throws(InvalidValue) in
            if ["local", "none"].contains(text) { return standard }
            var keys = try APIKeys(text)
            keys.isConfigured = true
            return keys
        }
        if admission == .local, let host, !Loopback.contains(host) {
            settings.refuse(
                "http.keys",
                because:
                    "must contain a key, and not the entry local, because http.host is not a loopback address; `orderctl key` "
                    + "creates one. With open, every client that reaches the port can place and read orders"
            )
        }
    }

    /// Parses `open,shop/orders:write+orders:read/<64 hexadecimal digits>`. Errors contain no part of the text.
    package init(_ text: String) throws(InvalidValue) {
        for (index, entry) in text.split(separator: ",", omittingEmptySubsequences: false).enumerated() {
            let entry = entry.drop { $0 == " " }
            if let named = Admission(rawValue: String(entry)) {
                if admission != .open { admission = named }
                continue
            }
            let key = try Self.key(entry, "entry \(index + 1)")
            guard !keys.contains(where: { $0.name == key.name || $0.digest == key.digest }) else {
                throw InvalidValue("entry \(index + 1) has the name or the key of an earlier entry")
            }
            keys.append(key)
        }
    }

    /// Also accepts the key with which `orderctl` calls the programs of `orderctl up`.
    mutating func addOperator(key: String) {
        keys.append(Key(name: "operator", scopes: [.admin], digest: Digest.sha256(Array(key.utf8))))
    }

    /// The entry of a key in `http.keys`.
    package static func entry(name: String, scopes: String, key: String) -> String {
        "\(name)/\(scopes)/\(Hex.text(Digest.sha256(Array(key.utf8))))"
    }

    private static func key(_ entry: Substring, _ place: String) throws(InvalidValue) -> Key {
        let parts = entry.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 3 else {
            throw InvalidValue("\(place) must be name/scopes/sha256, local or open")
        }
        guard Key.isValidName(parts[0]) else { throw InvalidValue("\(place): the name \(Key.nameRule)") }
        guard let scopes = Scope.parseList(parts[1]) else {
            throw InvalidValue("\(place): the scopes \(Scope.listRule)")
        }
        guard let digest = Hex.bytes(parts[2]), digest.count == 32 else {
            throw InvalidValue("\(place): the digest must be SHA-256, 64 hexadecimal digits")
        }
        return Key(name: String(parts[0]), scopes: scopes, digest: digest)
    }

    // MARK: - Requests

    /// Whether the request needs no key for an ordinary route.
    package func admits(_ request: Request) -> Bool {
        admission == .open || (admission == .local && request.isLocal)
    }

    /// The key in the header `Authorization: Bearer <key>`, if it is one of these.
    func key(of request: Request) -> Key? {
        request.bearerToken.flatMap { key($0) }
    }

    /// The response to a request whose key is missing, is unknown, or lacks the scope.
    ///
    /// - Parameter key: The request's key, if it is one of these.
    package func refusal(of request: Request, with key: Key?, for scope: Scope) -> HTTPProblem? {
        guard let key else {
            let advice =
                admission == .local && !request.isLocal
                ? " Behind a proxy, or with a Host other than localhost, every call does. Create one with `orderctl key --name <client> --scopes \(scope.rawValue)`."
                : ""
            let detail: String =
                request.bearerToken == nil
                ? "This call requires an API key: Authorization: Bearer <key>.\(advice)"
                : "This API key is unknown. Its entry must be in the setting http.keys when the program starts."
            return HTTPProblem(.unauthorized, detail, headers: [.wwwAuthenticate: "Bearer"])
        }
        guard key.scopes.isDisjoint(with: [scope, .admin]) else { return nil }
        return HTTPProblem(.forbidden, "This API key does not have the scope \(scope.rawValue).")
    }

    /// The key with this secret.
    package func key(_ secret: String) -> Key? {
        let digest = Digest.sha256(Array(secret.utf8))
        // Compares all digests to their end, so that the time reveals nothing about them.
        return keys.reduce(nil) { found, key in Digest.isEqual(key.digest, digest) ? key : found }
    }
}

extension Request {
    fileprivate var isLocal: Bool { hasLoopbackHost && !isForwarded }

    private var hasLoopbackHost: Bool {
        let authority = head.authority?.lowercased() ?? ""
        if authority.hasPrefix("[") { return authority.hasPrefix("[::1]") }
        var host = authority.prefix { $0 != ":" }
        if host.last == "." { host.removeLast() }
        // RFC 6761, section 6.3, reserves the names below localhost.
        return host.hasSuffix(".localhost") || Loopback.contains(String(host))
    }

    private var isForwarded: Bool {
        headers.contains { field in
            let name: String = field.name.canonicalName
            return name == "forwarded" || name == "x-real-ip" || name.hasPrefix("x-forwarded-")
        }
    }
}
