import Hummingbird
import NIOCore
import NIOHTTP1

/// Implements the requirements of RFC 9110 and RFC 9112 for HTTP/1 servers that Hummingbird does not implement.
///
/// - The connection closes or stays open as the HTTP version and `Connection` require, and the response says so.
/// - HEAD is routed as GET; the response has the same header fields and no body.
/// - `100 Continue` is sent when the application first reads the body. If it responds without reading it, the client
///   gets only the final status.
/// - A request that cannot be parsed, or an HTTP/1.1 request without exactly one `Host`, gets 400 with a problem
///   document.
/// - Percent-encoded unreserved characters in the target are decoded, so that equivalent targets reach the same route.
///
/// It also applies the ``HTTPLimits`` of one connection. It needs the HTTP version, which only the types of NIOHTTP1
/// contain, so it is placed between the HTTP codec and Hummingbird's handlers.
final class HTTPComplianceHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    /// An outbound user event: the application is about to read the body of the current request.
    struct BodyRequested: Sendable {}

    /// The properties of a request that affect its response.
    private struct Exchange {
        let isHTTP10: Bool
        let isHead: Bool
        var isPersistent: Bool
        /// The client waits for `100 Continue`.
        var expectsContinue: Bool

        init(_ head: HTTPRequestHead) {
            isHTTP10 = head.version == .http1_0
            isHead = head.method == .HEAD
            // NIO's decoder reads nothing after such a request. Java's client asks for HTTP/2 by default.
            let asksForUpgrade = head.method == .CONNECT || head.headers.contains(name: "Upgrade")
            isPersistent = head.isKeepAlive && !asksForUpgrade
            let expectations = head.headers[canonicalForm: "Expect"]
            expectsContinue = !isHTTP10 && expectations.contains { $0.lowercased() == "100-continue" }
        }
    }

    /// The part of a request that has arrived incompletely.
    private enum IncompletePart {
        case head, body
    }

    private let limits: HTTPLimits
    private let isRefused: Bool
    private var incompletePart: IncompletePart? {
        didSet {
            timeout?.cancel()
            timeout = nil
        }
    }
    private var timeout: Scheduled<Void>?
    /// Whether the bytes that are being read completed a part of a request.
    private var hasReadPart = false

    /// Requests without a complete response, oldest first: clients may pipeline.
    private var exchanges = CircularBuffer<Exchange>()
    /// No further request is processed: the last one has been read, or was malformed.
    private var hasLastRequest = false
    /// The response to a request that could not be parsed.
    private var malformedRequest: HTTPProblem?
    /// The rest of the current response is not sent.
    private var skipsResponse = false

    /// - Parameter isRefused: There are too many connections; this one gets 503.
    init(limits: HTTPLimits, isRefused: Bool) {
        self.limits = limits
        self.isRefused = isRefused
    }

    // MARK: - Connections

    func handlerAdded(context: ChannelHandlerContext) {
        if isRefused, context.channel.isActive { refuseConnection(context) }
    }

    func channelActive(context: ChannelHandlerContext) {
        if isRefused { refuseConnection(context) }
        context.fireChannelActive()
    }

    private func refuseConnection(_ context: ChannelHandlerContext) {
        hasLastRequest = true
        write(.unavailable("Too many connections are open.", retryAfter: 1), context, nil)
        context.writeAndFlush(wrapOutboundOut(.end(nil))).assumeIsolated()
            .whenComplete { _ in
                context.close(mode: .output, promise: nil)
                // Closing both sides at once would reset the connection of a client that is still sending, which can
                // then not read the response.
                context.eventLoop.assumeIsolated()
                    .scheduleTask(in: .seconds(1)) { context.close(promise: nil) }
            }
    }

    /// Limits the time in which a client may send a request. A request that arrives in one piece needs no timer.
    func channelReadComplete(context: ChannelHandlerContext) {
        // Bytes that complete nothing belong to the head of the next request.
        if !hasReadPart, incompletePart == nil { incompletePart = .head }
        hasReadPart = false
        if let incompletePart, timeout == nil {
            let limit = incompletePart == .head ? limits.headTimeout : limits.bodyTimeout
            timeout = context.eventLoop.assumeIsolated()
                .scheduleTask(in: TimeAmount(limit)) { context.close(promise: nil) }
        }
        context.fireChannelReadComplete()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        // The client sends nothing more, but may still wait for a response.
        if event as? ChannelEvent == .inputClosed { incompletePart = nil }
        context.fireUserInboundEventTriggered(event)
    }

    func channelInactive(context: ChannelHandlerContext) {
        incompletePart = nil
        context.fireChannelInactive()
    }

    // MARK: - Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = unwrapInboundIn(data)
        hasReadPart = true
        switch part {
        case .head: incompletePart = .body
        case .body: break
        case .end: incompletePart = nil
        }
        guard !hasLastRequest else { return }
        switch part {
        case .head(var head):
            guard head.version == .http1_0 || head.headers["Host"].count == 1 else {
                let reason = "An HTTP/1.1 request must have exactly one Host header field."
                return reject(HTTPParserError.invalidHeaderToken, reason, context)
            }
            exchanges.append(Exchange(head))
            if head.method == .HEAD { head.method = .GET }
            head.uri = Self.normalized(head.uri)
            context.fireChannelRead(wrapInboundOut(.head(head)))
        case .body:
            // A client that sends the body does not wait for `100 Continue`.
            if !exchanges.isEmpty { exchanges[offset: exchanges.count - 1].expectsContinue = false }
            context.fireChannelRead(data)
        case .end:
            // The request is complete: the client waits only for the response.
            if !exchanges.isEmpty { exchanges[offset: exchanges.count - 1].expectsContinue = false }
            hasLastRequest = exchanges.last?.isPersistent == false
            context.fireChannelRead(data)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // Data after the last request is ignored.
        if hasLastRequest, error is HTTPParserError || error is ByteToMessageDecoderError { return }
        guard error is HTTPParserError else { return context.fireErrorCaught(error) }
        reject(error, "Malformed HTTP request.", context)
    }

    /// Makes Hummingbird respond with 400, after the responses to earlier requests.
    private func reject(_ error: any Error, _ reason: String, _ context: ChannelHandlerContext) {
        hasLastRequest = true
        malformedRequest = HTTPProblem(.badRequest, reason)
        context.fireErrorCaught(error)
    }

    /// Decodes `%41` to `A`, but leaves characters encoded that have a meaning in a target (RFC 3986, section 6.2.2.2).
    private static func normalized(_ uri: String) -> String {
        guard uri.utf8.contains(UInt8(ascii: "%")) else { return uri }
        return uri.replacing(/%([2-7][0-9A-Fa-f])/) { match in
            let character = UInt8(match.1, radix: 16).map { Character(Unicode.Scalar($0)) } ?? "%"
            let isUnreserved = character.isLetter || character.isNumber || "-._~".contains(character)
            return isUnreserved ? String(character) : String(match.0)
        }
    }

    // MARK: - Responses

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext,
        event: Any,
        promise: EventLoopPromise<Void>?
    ) {
        guard event is BodyRequested else {
            return context.triggerUserOutboundEvent(event, promise: promise)
        }
        guard exchanges.first?.expectsContinue == true else {
            promise?.succeed()
            return
        }
        exchanges[offset: 0].expectsContinue = false
        let head = HTTPResponseHead(version: .http1_1, status: .continue)
        context.writeAndFlush(wrapOutboundOut(.head(head)), promise: promise)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch unwrapOutboundIn(data) {
        case .head(let head): write(head, context, promise)
        case .body:
            guard !skipsResponse else {
                promise?.succeed()
                return
            }
            context.write(data, promise: promise)
        case .end:
            skipsResponse = false
            context.write(data, promise: promise)
            guard exchanges.popFirst()?.isPersistent != true else { return }
            hasLastRequest = true
            close(context: context, mode: .output, promise: nil)
        }
    }

    private func write(
        _ head: HTTPResponseHead,
        _ context: ChannelHandlerContext,
        _ promise: EventLoopPromise<Void>?
    ) {
        var head = head
        // Hummingbird's own response to a request that cannot be parsed has no body.
        if let malformedRequest, head.status == .badRequest, head.headers["Content-Length"] == ["0"] {
            exchanges.removeAll()
            return write(malformedRequest, context, promise)
        }
        // The pages of the dashboard have a policy of their own.
        for (name, value) in Self.securityHeaders where !head.headers.contains(name: name) {
            head.headers.add(name: name, value: value)
        }
        guard !exchanges.isEmpty else { return context.write(wrapOutboundOut(.head(head)), promise: promise) }
        var exchange = exchanges[offset: 0]
        // Without `100 Continue`, the client may or may not send the body: only closing is unambiguous.
        if exchange.expectsContinue {
            exchange.isPersistent = false
            exchange.expectsContinue = false
        }
        let isStream = !head.headers.contains(name: "Content-Length") && head.status.mayHaveResponseBody
        if isStream, exchange.isHead || exchange.isHTTP10 {
            // HTTP/1.0 has no chunks: the end of the connection is the end of the body.
            head.version = .http1_0
            exchange.isPersistent = false
        }
        if !exchange.isPersistent {
            head.headers.replaceOrAdd(name: "Connection", value: "close")
        } else if exchange.isHTTP10 {
            head.headers.replaceOrAdd(name: "Connection", value: "keep-alive")
        }
        exchanges[offset: 0] = exchange
        skipsResponse = exchange.isHead
        guard isStream, exchange.isHead else {
            return context.write(wrapOutboundOut(.head(head)), promise: promise)
        }
        // Otherwise, the application would write the stream until the client disconnects.
        context.writeAndFlush(wrapOutboundOut(.head(head))).assumeIsolated()
            .whenComplete { _ in context.close(promise: nil) }
        promise?.succeed()
    }

    /// Writes the head and the body of the last response of a connection.
    private func write(
        _ problem: HTTPProblem,
        _ context: ChannelHandlerContext,
        _ promise: EventLoopPromise<Void>?
    ) {
        let body = ByteBuffer(bytes: problem.json)
        var headers: HTTPHeaders = ["Connection": "close", "Content-Length": "\(body.readableBytes)"]
        for field in problem.headers { headers.add(name: field.name.rawName, value: field.value) }
        headers.add(contentsOf: Self.securityHeaders)
        let status = HTTPResponseStatus(statusCode: problem.status.code)
        let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: promise)
    }

    /// Responses contain current customer data, so browsers must not store, embed or reinterpret them. Source: OWASP
    /// REST Security Cheat Sheet.
    private static let securityHeaders: HTTPHeaders = [
        "Cache-Control": "no-store",
        "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
        "Referrer-Policy": "no-referrer",
        "X-Content-Type-Options": "nosniff",
    ]

    /// Closes this side only after everything has been sent.
    ///
    /// If the client has closed its side, NIO closes the whole connection and drops what is still in its buffers.
    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard mode == .output else { return context.close(mode: mode, promise: promise) }
        let nothing = HTTPServerResponsePart.body(.byteBuffer(ByteBuffer()))
        context.writeAndFlush(wrapOutboundOut(nothing)).assumeIsolated()
            .whenComplete { _ in context.close(mode: .output, promise: promise) }
    }
}

extension Request {
    /// The same request; reading its body first sends `100 Continue` if the client waits for it.
    func sendingContinue(on channel: any Channel) -> Request {
        guard headers.contains(.expect) else { return self }
        var request = self
        request.body = RequestBody(asyncSequence: ExpectedBody(body: body, channel: channel))
        return request
    }
}

private struct ExpectedBody: AsyncSequence, Sendable {
    struct AsyncIterator: AsyncIteratorProtocol {
        var body: RequestBody.AsyncIterator
        /// Nil after the first read.
        var channel: (any Channel)?

        @concurrent mutating func next() async throws -> ByteBuffer? {
            if let channel {
                self.channel = nil
                try await channel.triggerUserOutboundEvent(HTTPComplianceHandler.BodyRequested()).get()
            }
            return try await body.next()
        }
    }

    let body: RequestBody
    let channel: any Channel

    func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(body: body.makeAsyncIterator(), channel: channel)
    }
}
