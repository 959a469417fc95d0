import CCurl
import Synchronization

/// Sends HTTP requests, and keeps connections open for later ones.
///
/// ```swift
/// let response = try await client.send(HTTPClient.Request("POST", url, headers: [("Idempotency-Key", id)], body: json))
/// ```
///
/// Requests block threads of the client, not those of Swift concurrency. In a cancelled task, no request starts. A
/// request that has started ends with its response or at its timeout.
public final class HTTPClient: Sendable {
    private let pool: ConnectionPool<HTTPConnection>
    private let authorities: String?

    /// Creates a client; it connects when it needs to. Use one for all requests to a server.
    ///
    /// - Parameters:
    ///   - connections: Maximum number of simultaneous requests, at least 1; further ones wait.
    ///   - authorities: PEM file of the authorities trusted for `https`; `nil` trusts those of the system.
    public init(connections: Int = 8, authorities: String? = nil) {
        pool = ConnectionPool((0..<connections).map { HTTPConnection("http-client-\($0)") })
        self.authorities = authorities
    }

    /// Sends a request and returns the whole response, whatever its status.
    ///
    /// If an open connection turns out to be closed, the request is sent again on a new one, unless it is a `POST` or
    /// `PATCH`: those fail with `outcomeUnknown`. Redirects are not followed.
    ///
    /// - Throws: An error whose `kind` shows whether the server may have processed the request.
    public func send(_ request: Request) async throws(HTTPClientError) -> Response {
        let deadline = ContinuousClock.now.advanced(by: request.timeout)
        return try await pool.withConnection { [authorities] connection async throws(HTTPClientError) in
            try await connection.send(request, trusting: authorities, by: deadline)
        }
    }

    /// Like ``send(_:)``, but blocks the calling thread, which saves two context switches. The caller must not send more
    /// requests at a time than the client has connections.
    package func sendBlocking(_ request: Request) async throws(HTTPClientError) -> Response {
        try await pool.withConnection { [authorities] connection throws(HTTPClientError) in
            try connection.sendBlocking(request, trusting: authorities, by: .now + request.timeout)
        }
    }
}

/// The reason why a request has no response.
public struct HTTPClientError: Error, Equatable, CustomStringConvertible {
    /// What happened to the request.
    public enum Kind: Equatable, Sendable {
        /// The URL or a header is invalid. Nothing was sent.
        case badRequest
        /// The connection failed. Nothing was sent.
        case unreachable
        /// The timeout expired, or the task was cancelled, before the request was sent.
        case notSentInTime
        /// The connection broke, or the timeout expired, after the request was sent: the server may have processed it.
        case outcomeUnknown
        /// The response is larger than the limit. The server has processed the request.
        case tooLarge
    }

    /// Whether the server may have processed the request.
    public let kind: Kind
    /// The reason, without the URL.
    public let reason: String
    /// The method, the server and the reason.
    public let description: String
    /// The request's timeout, if it has expired.
    package let expiredTimeout: Duration?
    package let timeoutSource: String?
    /// Whether the server's certificate could not be verified.
    package let isUntrusted: Bool

    fileprivate init(_ kind: Kind, _ request: HTTPRequest, _ reason: String, code: CURLcode = CURLE_OK) {
        expiredTimeout = code == CURLE_OPERATION_TIMEDOUT ? request.timeout : nil
        timeoutSource = request.timeoutSource
        isUntrusted = code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE
        self.kind = kind
        self.reason = reason
        description = "\(request.method) \(request.server): \(reason)"
    }
}

/// A response that is read while it arrives and may never end, such as Server-Sent Events.
package struct HTTPStream: Sendable {
    package enum Part: Sendable {
        /// Status and headers. Received once, before the body.
        case head(HTTPResponse)
        /// A piece of the body, cut anywhere.
        case bytes([UInt8])
    }

    private let request: HTTPRequest
    private let idleTimeout: Duration

    /// - Parameters:
    ///   - request: Its timeout limits only the connection setup.
    ///   - idleTimeout: Maximum time without a byte from the server. It is checked once per second.
    package init(_ request: HTTPRequest, idleTimeout: Duration = .seconds(60)) {
        self.request = request
        self.idleTimeout = idleTimeout
    }

    /// Reads until the response ends, `receive` returns false, or the task is cancelled, which takes up to a second.
    ///
    /// - Parameter receive: Called with each part in order, on a thread that may block.
    /// - Throws: `unreachable`, or `outcomeUnknown` if the connection broke or the server was silent for too long.
    package func read(_ receive: @escaping @Sendable (Part) -> Bool) async throws(HTTPClientError) {
        let cancellation = Cancellation()
        let connection = HTTPConnection("http-stream")
        let result = await withTaskCancellationHandler {
            await connection.read(request, idleTimeout: idleTimeout, cancellation, receive)
        } onCancel: {
            cancellation.isCancelled.store(true, ordering: .relaxed)
        }
        try result.get()
    }
}

private final class Cancellation: Sendable {
    let isCancelled = Atomic(false)
}

/// One connection, with the thread that blocks on it.
private actor HTTPConnection {
    private let executor: ThreadExecutor
    private let transfers: Mutex<HTTPTransfers> = Mutex(HTTPTransfers())

    nonisolated var unownedExecutor: UnownedSerialExecutor { unsafe executor.asUnownedSerialExecutor() }

    init(_ name: String) {
        executor = ThreadExecutor(name)
    }

    func send(
        _ request: HTTPRequest,
        trusting authorities: String?,
        by deadline: ContinuousClock.Instant
    ) throws(HTTPClientError) -> HTTPResponse {
        try sendBlocking(request, trusting: authorities, by: deadline)
    }

    nonisolated func sendBlocking(
        _ request: HTTPRequest,
        trusting authorities: String?,
        by deadline: ContinuousClock.Instant
    ) throws(HTTPClientError) -> HTTPResponse {
        try transfers.withLock { transfers throws(HTTPClientError) in
            try transfers.send(request, trusting: authorities, by: deadline)
        }
    }

    func read(
        _ request: HTTPRequest,
        idleTimeout: Duration,
        _ cancellation: Cancellation,
        _ receive: @escaping @Sendable (HTTPStream.Part) -> Bool
    ) -> Result<Void, HTTPClientError> {
        do throws(HTTPClientError) {
            let handle = CurlHandle()
            handle.reset()
            handle.set(CURLOPT_CONNECTTIMEOUT_MS, request.timeout)
            let exchange = try HTTPExchange(request)
            var hasHead = false
            var wantsMore = true
            let isCancelled = { cancellation.isCancelled.load(ordering: .relaxed) }
            // libcurl's own limit is an average of one byte per second, which rare heartbeats do not reach.
            var idleDeadline = ContinuousClock.now + idleTimeout
            let isIdle = { ContinuousClock.now > idleDeadline }
            let code = exchange.perform(on: handle, isCancelled: { isCancelled() || isIdle() }) { bytes in
                defer { idleDeadline = .now + idleTimeout }
                if !hasHead { wantsMore = receive(.head(exchange.response)) }
                hasHead = true
                if wantsMore { wantsMore = receive(.bytes(bytes)) }
                return wantsMore
            }
            if code == CURLE_OK, !hasHead { wantsMore = receive(.head(exchange.response)) }
            guard code == CURLE_OK || !wantsMore || isCancelled() else {
                throw exchange.error(isIdle() ? CURLE_OPERATION_TIMEDOUT : code)
            }
            return .success(())
        } catch {
            return .failure(error)
        }
    }
}

/// Sends one request after the other, and keeps the connection open between them.
private struct HTTPTransfers {
    private var handle = CurlHandle()
    /// Until when a job may use the open connection.
    private var reusableUntil: ContinuousClock.Instant = .now

    mutating func send(
        _ request: HTTPRequest,
        trusting authorities: String?,
        by deadline: ContinuousClock.Instant
    ) throws(HTTPClientError) -> HTTPResponse {
        let timeout = ContinuousClock.now.duration(to: deadline)
        guard timeout > .zero else {
            throw HTTPClientError(.notSentInTime, request, "no free connection within \(request.timeout)")
        }
        guard !Task.isCancelled else { throw HTTPClientError(.notSentInTime, request, "cancelled before it was sent") }
        let isJob = request.jobRules != nil
        if isJob, .now >= reusableUntil { handle = CurlHandle() }
        reusableUntil = .now
        handle.reset()
        handle.set(CURLOPT_TIMEOUT_MS, timeout)
        if isJob {
            handle.set(CURLOPT_CONNECTTIMEOUT_MS, HTTPRequest.JobRules.connectTimeout)
            // Azure drops a connection that is silent for four minutes. libcurl sends a probe each minute.
            handle.set(CURLOPT_TCP_KEEPALIVE, 1)
        }
        handle.trust(authorities)
        let (limit, isTruncated) =
            switch request.responseLimit {
            case .refuse(let limit): (limit, false)
            case .truncate(let limit): (limit, true)
            }
        let exchange = try HTTPExchange(request)
        let code = exchange.perform(on: handle, isCancelled: { isJob && Task.isCancelled }) { bytes in
            let free = limit - exchange.response.body.count
            exchange.response.body += bytes.prefix(free)
            exchange.isTooLarge = bytes.count > free
            return !exchange.isTooLarge
        }
        // An interim response (1xx) does not contain the result of the request.
        let isEnough: Bool = exchange.isTooLarge && isTruncated || !request.needsBody
        let isComplete = code == CURLE_OK || isEnough && exchange.hasFinalStatus
        guard isComplete else {
            let first: HTTPClientError = exchange.error(code)
            guard isJob, exchange.hasMetClosedConnection(code) else { throw first }
            do {
                // `reusableUntil` has passed, so this call opens a new connection, and does not repeat the request again.
                return try send(request, trusting: authorities, by: deadline)
            } catch {
                // The job may have crashed its server, so it must not count as unsent.
                throw [.unreachable, .notSentInTime].contains(error.kind) ? first : error
            }
        }
        if isJob, !exchange.hasWholeHead { throw exchange.error(CURLE_PARTIAL_FILE) }
        if (200..<300).contains(exchange.response.status) { reusableUntil = .now + HTTPRequest.JobRules.maxIdleTime }
        exchange.response.retryAfter = handle.retryAfter
        return exchange.response
    }
}

/// One request, and the part of its response that has arrived.
private final class HTTPExchange {
    private static let headerLimit = 256 << 10
    /// `CURLE_TOO_LARGE`, which Debian 12's libcurl does not define. That of Debian 13 returns it after 5,000 headers.
    private static let tooManyHeaders = CURLcode(rawValue: 100)

    private let request: HTTPRequest
    var response = HTTPResponse()
    var isTooLarge = false
    private(set) var hasWholeHead: Bool = false
    /// The number of times that libcurl was about to send the request.
    private var sendCount = 0
    private var headerBytes = 0
    /// When the request was sent, if that was on the connection of an earlier one.
    private var reusedAt: ContinuousClock.Instant?

    var hasFinalStatus: Bool { sendCount > 0 && response.status >= 200 }

    init(_ request: HTTPRequest) throws(HTTPClientError) {
        self.request = request
        func hasControl(_ text: String) -> Bool { text.utf8.contains { $0 < 0x20 && $0 != 9 } }
        for (name, value) in request.headers where hasControl(name) || hasControl(value) {
            throw HTTPClientError(.badRequest, request, "the header \(name) contains a control character")
        }
    }

    func perform(
        on handle: CurlHandle,
        isCancelled: @escaping () -> Bool = { false },
        receiveBody: @escaping ([UInt8]) -> Bool
    ) -> CURLcode {
        handle.set(CURLOPT_HTTP_VERSION, Int(CURL_HTTP_VERSION_1_1))
        handle.set(CURLOPT_PROTOCOLS_STR, "http,https")
        handle.set(CURLOPT_URL, request.url)
        // Common firewalls refuse a request without this header. One in `request.headers` replaces it.
        handle.set(CURLOPT_USERAGENT, ProgramVersion.userAgent)
        if request.isLocal { handle.set(CURLOPT_PROXY, "") }
        if let body = request.body { handle.setBody(body) }
        if request.method == "HEAD" { handle.set(CURLOPT_NOBODY, 1) }
        handle.set(CURLOPT_CUSTOMREQUEST, request.method)
        if let login = request.login {
            handle.set(CURLOPT_USERNAME, login.user)
            handle.set(CURLOPT_PASSWORD, login.password)
        }
        // With the header Expect, libcurl waits up to a second before it sends a body over 1 MiB.
        let headers = request.headers.map { $0.value.isEmpty ? "\($0.name);" : "\($0.name): \($0.value)" }
        handle.set(CURLOPT_HTTPHEADER, headers + ["Expect:"])
        return handle.perform(
            CurlHandle.Callbacks(
                willSend: { [self] in
                    // libcurl sends every request again if an open connection is closed before the response begins
                    // (Curl_retry_request in lib/transfer.c). Only this callback can prevent it.
                    sendCount += 1
                    if sendCount == 1, handle.isReusingConnection { reusedAt = .now }
                    request.jobRules?.onConnection()
                    // An earlier status is the reply of a proxy to CONNECT.
                    response.status = 0
                    return sendCount == 1 || !["POST", "PATCH"].contains(request.method)
                },
                receiveHeader: { [self] in receiveHeader($0) },
                receiveBody: receiveBody,
                isCancelled: isCancelled
            )
        )
    }

    private func receiveHeader(_ line: String) -> Bool {
        headerBytes += line.utf8.count
        guard headerBytes <= Self.headerLimit else {
            isTooLarge = true
            return false
        }
        let bytes: String.UTF8View = line.utf8
        if bytes.starts(with: "HTTP/".utf8) {
            // After an interim response, a second status line begins the final response.
            response.headers = []
            hasWholeHead = false
            response.status = Int(Substring(bytes.drop { $0 > 0x20 }.drop { $0 == 0x20 }.prefix(3))) ?? 0
        } else if let colon = bytes.firstIndex(of: UInt8(ascii: ":")) {
            var value = bytes[colon...].dropFirst().drop { $0 <= 0x20 }
            while let last = value.last, last <= 0x20 { value = value.dropLast() }
            response.headers.append((String(Substring(bytes[..<colon])), String(Substring(value))))
        } else if bytes.allSatisfy("\r\n".utf8.contains) {
            hasWholeHead = true
        }
        return true
    }

    func hasMetClosedConnection(_ code: CURLcode) -> Bool {
        guard let reusedAt, headerBytes == 0, code != CURLE_OPERATION_TIMEDOUT else { return false }
        return .now < reusedAt + HTTPRequest.JobRules.resendTime
    }

    func error(_ code: CURLcode) -> HTTPClientError {
        let kind: HTTPClientError.Kind =
            switch code {
            case CURLE_WRITE_ERROR where isTooLarge, Self.tooManyHeaders: .tooLarge
            case CURLE_URL_MALFORMAT, CURLE_UNSUPPORTED_PROTOCOL: .badRequest
            case CURLE_OPERATION_TIMEDOUT where sendCount == 0: .notSentInTime
            default: sendCount == 0 ? .unreachable : .outcomeUnknown
            }
        // If a reused connection ends, libcurl connects again, and reports only the failure of that attempt.
        let wasClosed = code == CURLE_ABORTED_BY_CALLBACK || code == CURLE_COULDNT_CONNECT && sendCount > 0
        let reason = wasClosed ? "the connection was closed before the response" : CurlHandle.message(code)
        return HTTPClientError(kind, request, reason, code: code)
    }
}
