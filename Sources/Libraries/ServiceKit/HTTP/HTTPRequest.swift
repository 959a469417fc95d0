public import Hummingbird
package import OrderEvents

extension Request {
    /// Reads a body whose `Content-Type` is JSON. It counts against the process's memory for bodies until `respond`
    /// returns.
    ///
    /// - Parameters:
    ///   - limit: The maximum size in bytes.
    ///   - isOptional: Whether an empty body needs no `Content-Type`.
    ///   - timeout: The maximum time until its last byte. If a client sends nothing, the server closes the connection.
    ///   - respond: Receives the whole body.
    /// - Throws: ``HTTPProblem`` if the body is too large, too slow or not labeled as JSON, or if that memory is used up.
    public func withJSONBody(
        limit: Int = 1 << 20,
        isOptional: Bool = false,
        timeout: Duration = .seconds(30),
        _ respond: ([UInt8]) async throws -> Response
    ) async throws -> Response {
        if !isOptional { try requireJSON() }
        var tooLarge: HTTPProblem { HTTPProblem(.contentTooLarge, "The body is larger than \(limit) bytes.") }
        if let length = headers[.contentLength].flatMap({ Int($0) }), length > limit { throw tooLarge }
        let deadline = ContinuousClock.now + timeout
        var bytes: [UInt8] = []
        var memory = BodyMemory()
        defer { memory.release() }
        for try await chunk in body {
            guard .now < deadline else {
                throw HTTPProblem(.requestTimeout, "The body did not arrive in time.")
            }
            guard bytes.count + chunk.readableBytes <= limit else { throw tooLarge }
            try memory.grow(to: bytes.count + chunk.readableBytes)
            bytes.append(contentsOf: chunk.readableBytesView)
        }
        if isOptional, !bytes.isEmpty { try requireJSON() }
        return try await respond(bytes)
    }

    package var isLabeledAsJSON: Bool { headers[.contentType].map(Self.isJSON) ?? false }

    private func requireJSON() throws(HTTPProblem) {
        guard ["", "identity"].contains(headers[.contentEncoding]?.lowercased() ?? "") else {
            throw HTTPProblem(
                .unsupportedMediaType,
                "Content-Encoding is not supported. Send the body uncompressed.",
                headers: [.acceptEncoding: "identity"]
            )
        }
        guard isLabeledAsJSON else {
            throw HTTPProblem(
                .unsupportedMediaType,
                "The Content-Type must be application/json, in UTF-8.",
                headers: [.accept: "application/json"]
            )
        }
    }

    /// Reads the header `Idempotency-Key`, and adds an error if it is invalid.
    package func idempotencyKey(isRequired: Bool, errors: inout [HTTPProblem.InvalidField]) -> IdempotencyKey? {
        let text = headers[.idempotencyKey]
        let key = text.flatMap { IdempotencyKey($0) }
        if text == nil, isRequired {
            let rule: String =
                "is missing; send this header with a new value, such as a UUID, and the same one if you repeat the request"
            errors.append(.init("Idempotency-Key", rule))
        } else if text != nil, key == nil {
            errors.append(.init("Idempotency-Key", "must be 1 to 255 visible ASCII characters"))
        }
        return key
    }

    /// The token in the header `Authorization: Bearer <token>`.
    package var bearerToken: String? {
        let fields = headers[values: .authorization]
        guard fields.count == 1, let field = fields.first, field.utf8.count <= 300,
            field.prefix(7).lowercased() == "bearer "
        else { return nil }
        return String(field.dropFirst(7).drop { $0 == " " })
    }

    /// Whether a media type is JSON in UTF-8: `application/json`, `text/json` and everything that ends with `+json`
    /// (https://mimesniff.spec.whatwg.org/#json-mime-type). JSON defines no `charset`, but many clients send one.
    private static func isJSON(_ mediaType: String) -> Bool {
        // Nearly all clients send exactly this value.
        if mediaType == "application/json" { return true }
        let mediaType = mediaType.lowercased()
        let type = mediaType.prefix { !" \t;".contains($0) }
        guard type == "application/json" || type == "text/json" || type.hasSuffix("+json") else {
            return false
        }
        // A quoted value may contain semicolons.
        let parameters = mediaType.matches(of: /;\s*([^\s;=]+)=("(?:[^"\\]|\\.)*"|[^\s;]*)/)
        return parameters.filter { $0.1 == "charset" }
            .allSatisfy { ["utf-8", "utf8", "us-ascii"].contains($0.2.filter { $0 != "\"" }) }
    }
}

extension JSONValue {
    /// Parses the body of a request; throws 400 with the reason.
    package init(requestBody bytes: [UInt8]) throws(HTTPProblem) {
        do throws(JSONError) {
            self = try JSONValue(bytes)
        } catch {
            throw HTTPProblem(.badRequest, error.reason)
        }
    }
}

/// The id that a client gives to a request, so that repeating the request has no second effect.
package struct IdempotencyKey: Hashable, Sendable {
    package let text: String

    /// Accepts 1 to 255 visible ASCII characters.
    package init?(_ text: String) {
        guard (1...255).contains(text.utf8.count), text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            return nil
        }
        self.text = text
    }
}

extension Request {
    /// Runs an operation that writes a stream, and cancels it as soon as the client disconnects. The body is discarded.
    @concurrent package func whileConnected(_ operation: @concurrent () async throws -> Void) async throws {
        try await body.consumeWithCancellationOnInboundClose { body in
            try await withThrowingTaskGroup(of: Void.self) { group in
                // Hummingbird notices the disconnect only after the whole body has been read.
                group.addTask { for try await _ in body {} }
                defer { group.cancelAll() }
                try await operation()
            }
        }
    }
}

/// The name of a header field; Hummingbird does not export the type.
package typealias HeaderName = HTTPFields.Element.Name

extension HTTPFields {
    /// The headers of a response with Server-Sent Events. Without `X-Accel-Buffering`, nginx holds the events back until
    /// its buffer is full.
    package static var eventStream: HTTPFields {
        var fields: HTTPFields = [.contentType: "text/event-stream"]
        if let name = HeaderName("X-Accel-Buffering") { fields[name] = "no" }
        return fields
    }
}

extension HeaderName {
    package static let idempotencyKey = named("Idempotency-Key")
    package static let idempotentReplay = named("Idempotent-Replay")
    package static let lastEventID = named("Last-Event-ID")
    package static let traceParent = named("traceparent")

    private static func named(_ name: String) -> Self {
        guard let name = Self(name) else { preconditionFailure("invalid header name \(name)") }
        return name
    }
}
