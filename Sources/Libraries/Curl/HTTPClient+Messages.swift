// The types are nested because Hummingbird exports an `HTTPRequest` and an `HTTPResponse`, too.
extension HTTPClient {
    /// A request, with its limits.
    public struct Request: Sendable {
        /// One line of the head of a request or response.
        public typealias Header = (name: String, value: String)

        /// The largest response body that is accepted, in bytes; headers are limited to 256 KiB.
        public enum ResponseLimit: Sendable {
            /// A longer body is an error, `tooLarge`.
            case refuse(above: Int)
            /// The rest of a longer body is not read.
            case truncate(at: Int)
        }

        /// The rules for a request that can take minutes, and whose failure counts against its job once it is sent.
        ///
        /// Canceling its task closes the connection within a second. A response whose head is cut off is an error.
        package struct JobRules: Sendable {
            static let connectTimeout: Duration = .seconds(5)
            /// uWSGI closes a connection after its response without saying so. If a reused connection ends within this time,
            /// before any response, the request is sent once more on a new one. A later end is probably a crash.
            static let resendTime: Duration = .seconds(1)
            /// If a server closes a connection just as it is reused, the request may arrive twice. gunicorn does so after 2 s,
            /// and uvicorn right after a `500`, so only a connection with a recent `2xx` response is reused.
            static let maxIdleTime: Duration = .seconds(1)

            let onConnection: @Sendable () -> Void

            package init(onConnection: @escaping @Sendable () -> Void) {
                self.onConnection = onConnection
            }
        }

        /// For example `POST`.
        public var method: String
        /// An `http` or `https` URL.
        public var url: String
        /// Sent in this order. A body needs a `Content-Type`. The default `User-Agent` is `<program>/<version>`.
        public var headers: [Header]
        /// Nil for a request without a body.
        public var body: [UInt8]?
        /// User and password for basic authentication.
        public var login: (user: String, password: String)?
        /// Limits the whole request, including the wait for a free connection.
        public var timeout: Duration
        /// Where ``timeout`` is set, for the error of a handler's call; nil if the user cannot change it.
        public var timeoutSource: String? = "the argument timeout of HTTPClient.Request"
        /// What happens if the response is large.
        public var responseLimit: ResponseLimit
        /// If false, a response counts once its status has arrived, even if the rest is cut off or times out.
        public var needsBody: Bool = true
        package var jobRules: JobRules?

        /// Describes a request; nothing is sent yet.
        public init(
            _ method: String,
            _ url: String,
            headers: [Header] = [],
            body: [UInt8]? = nil,
            login: (user: String, password: String)? = nil,
            timeout: Duration = .seconds(10),
            responseLimit: ResponseLimit = .refuse(above: 64 << 20)
        ) {
            self.method = method
            self.url = url
            self.headers = headers
            self.body = body
            self.login = login
            self.timeout = timeout
            self.responseLimit = responseLimit
        }

        /// Whether the host is this machine. Such requests ignore the proxy settings in the environment.
        var isLocal: Bool {
            let authority = url.split(separator: "/", maxSplits: 2).dropFirst().first ?? ""
            let host = authority.split(separator: "@").last ?? ""
            return ["localhost", "127.0.0.1", "[::1]"].contains { host == $0 || host.hasPrefix($0 + ":") }
        }

        /// The scheme, the host and the port. The login, the path and the query may contain secrets.
        ///
        /// A password may contain an unencoded `/`, so everything before the last `@` is removed.
        var server: String {
            let scheme = url.firstRange(of: "://").map { url[..<$0.upperBound] } ?? ""
            let scalars = url.unicodeScalars
            let start = scalars.lastIndex(of: "@").map(scalars.index(after:)) ?? scheme.endIndex
            return "\(scheme)\(String(scalars[start...].prefix { !"/?#&".unicodeScalars.contains($0) }))"
        }
    }

    /// A complete response.
    public struct Response: Sendable {
        /// The status code, such as 200.
        public internal(set) var status = 0
        /// The headers in the order received.
        public internal(set) var headers: [Request.Header] = []
        /// The body, within the limit of the request.
        public internal(set) var body: [UInt8] = []
        /// The header `Retry-After`, given as seconds or as a date, if it is in the future.
        public internal(set) var retryAfter: Duration?

        /// The first header with this name, ignoring case.
        public func header(_ name: String) -> String? {
            headers.first { $0.name.lowercased() == name.lowercased() }?.value
        }

        /// The body as UTF-8; invalid bytes are replaced.
        public var text: String { String(decoding: body, as: UTF8.self) }
    }
}

package typealias HTTPRequest = HTTPClient.Request
package typealias HTTPResponse = HTTPClient.Response
