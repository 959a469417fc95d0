public import Curl
internal import FoundationEssentials
internal import RabbitMQ

extension HTTPClient {
    /// Sends a request for an external handler, and throws unless the server accepts it.
    ///
    /// The worker repeats a request whose outcome is unknown, so give it an idempotency key.
    ///
    /// - Parameters:
    ///   - request: The request to send.
    ///   - server: How errors name the server, such as `the carrier`.
    ///   - urlSetting: The setting that errors name if the URL has moved or is gone.
    ///   - quotesBody: Whether errors contain the beginning of the response, without email addresses and the request's
    ///     secrets. Errors are logged, so pass false if it may contain other personal data.
    /// - Returns: A response with a status from 200 to 299.
    /// - Throws: ``CallFailure``, which the handler passes on. The server may have processed the request.
    @discardableResult
    public func call(
        _ request: Request,
        to server: String = "the server",
        urlSetting: String? = nil,
        quotesBody: Bool = true
    ) async throws(CallFailure) -> Response {
        try await call(request, to: server, urlSetting: urlSetting, authoritiesSetting: nil) { response in
            quotesBody ? response.quotation(hidingSecretsOf: request) : ""
        }
    }

    /// - Parameters:
    ///   - authoritiesSetting: The setting that errors name if the server's certificate is not trusted.
    ///   - quote: Returns the text about a refusal that follows its status, or an empty one.
    package func call(
        _ request: Request,
        to server: String,
        urlSetting: String?,
        authoritiesSetting: String?,
        quote: (Response) -> String
    ) async throws(CallFailure) -> Response {
        try await HandlerCalls.report(ifInterrupted: .server) { () async throws(CallFailure) -> Response in
            let response: Response
            do throws(HTTPClientError) {
                response = try await send(request)
            } catch {
                throw CallFailure(error, from: server, authoritiesSetting: authoritiesSetting)
            }
            if (200..<300).contains(response.status) { return response }
            let change: String? = response.changeOfURL(of: request, setting: urlSetting ?? "its URL").map { ": \($0)" }
            let quotation: String = change == nil ? quote(response) : ""
            throw CallFailure(response, "\(server) returned \(response.status)\(change ?? "")", quoting: quotation)
        }
    }

    /// Sends a request for an external handler whose event should wait for as long as the server fails.
    ///
    /// Prefer ``call(_:to:urlSetting:quotesBody:)``, which needs no list of statuses.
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
            throw ServerUnavailable(error.reason + error.timeoutNote, usesAttempt: false)
        }
        guard (200..<300).contains(response.status) || statuses.contains(response.status) else {
            let reason = "the server returned \(response.status)"
            throw ServerUnavailable(reason, retryAfter: response.retryAfter, usesAttempt: false)
        }
        return response
    }
}

extension CallFailure {
    /// The reason does not contain the URL, which may have a token.
    package init(_ error: HTTPClientError, from server: String, authoritiesSetting: String?) {
        let kind: Kind =
            switch error.kind {
            case .unreachable, .notSentInTime: .busy
            case .outcomeUnknown, .tooLarge: .server
            case .badRequest: .content
            }
        var reason: String = error.reason + error.timeoutNote
        if error.isUntrusted, let authoritiesSetting {
            reason =
                "its certificate has expired or is for another host, or its CA is not trusted (\(authoritiesSetting))"
        }
        self.init(kind, "no response from \(server): \(reason)")
        mayHaveTakenEffect = kind == .server
    }

    fileprivate init(_ response: HTTPClient.Response, _ summary: String, quoting text: String) {
        let status: Int = response.status
        let kind: Kind = [400, 409, 413, 415, 422].contains(status) ? .content : status == 429 ? .busy : .server
        self.init(kind, text.isEmpty ? summary : "\(summary): \(text)", retryAfter: response.retryAfter)
        (self.summary, self.status) = (summary, status)
        mayHaveTakenEffect = status == 408 || status >= 500 && status != 503
    }
}

extension HTTPClient.Response {
    /// What a redirect or a `410` means, and what to do. It names only the new host, because the rest of a URL may contain a token.
    ///
    /// - Parameter setting: The name of the setting with the request's URL.
    package func changeOfURL(of request: HTTPClient.Request, setting: String) -> String? {
        guard isRedirect else { return status == 410 ? "it is gone; correct \(setting)" : nil }
        let base = URL(string: request.url)
        if let origin = base?.origin,
            header("Location").flatMap({ URL(string: $0, relativeTo: base) })?.origin == origin
        {
            return "it redirects to another path; check the trailing slash, or a login in front of the route"
        }
        let host = header("Location")?.wholeMatch(of: /(https?:\/\/[A-Za-z0-9.:\[\]\-]{1,260})(?:[\/?#][^@]*)?/)?.1
        return "it has moved\(host.map { " to \($0)" } ?? ""); correct \(setting)"
    }

    package func redirectsToHTTPS(_ request: HTTPClient.Request) -> Bool {
        guard isRedirect, let old = URL(string: request.url), let new = header("Location").flatMap({ URL(string: $0) })
        else { return false }
        return [old, new].map { $0.scheme?.lowercased() } == ["http", "https"]
            && old.host()?.lowercased() == new.host()?.lowercased()
    }

    private var isRedirect: Bool { [301, 302, 303, 307, 308].contains(status) }
}

extension URL {
    fileprivate var origin: String? {
        guard let scheme = scheme?.lowercased(), let host = host() else { return nil }
        return "\(scheme)://\(host.lowercased()):\(port ?? (scheme == "https" ? 443 : 80))"
    }
}

extension HTTPClient.Request {
    /// The parts that may be secret. Error pages often repeat the path or a header of the request.
    package var secrets: [String] {
        let harmless: Set<String> = ["accept", "content-type", "idempotency-key", "user-agent"]
        let values: [String] = headers.filter { !harmless.contains($0.name.lowercased()) }.map(\.value)
        let words: [Substring] = (values + [url]).flatMap { $0.split(whereSeparator: " /?&=:@#,".contains) }
        // Shorter parts, such as `orders`, are ordinary words.
        let unusual: [Substring] = words.filter { $0.count >= 12 || $0.count >= 5 && $0.contains(where: \.isNumber) }
        return unusual.map(String.init) + [login?.password, (try? WebAddress(url))?.login?.password].compactMap(\.self)
    }
}

extension HTTPClient.Response {
    /// The beginning of the body for an error message: one line, without email addresses and the request's secrets.
    public func quotation(hidingSecretsOf request: HTTPClient.Request) -> String {
        var text = String(decoding: body.prefix(2_000), as: UTF8.self)
        for secret in request.secrets where !secret.isEmpty { text = text.replacing(secret, with: "…") }
        return text.quotation()
    }
}
