public import Hummingbird
public import OrderEvents

/// An error response: `application/problem+json` (RFC 9457). Throw it in any route.
public struct HTTPProblem: Error, HTTPResponseError {
    /// An invalid field, header or parameter of a request.
    package struct InvalidField: Hashable, Sendable {
        package let name: String
        let message: String

        /// - Parameter message: The rule, as a phrase that can follow the name.
        package init(_ name: String, _ message: String) {
            self.name = name
            self.message = message
        }
    }

    /// The status of the response.
    public let status: HTTPResponse.Status
    /// The explanation for the client.
    public let detail: String
    private(set) var headers: HTTPFields
    package private(set) var invalidFields: [InvalidField] = []
    /// Further members of the document, for clients that must tell problems with the same status apart.
    package var extensions: [(name: String, value: String)] = []

    /// Describes an error response.
    ///
    /// `detail` is one or more sentences for the client.
    public init(_ status: HTTPResponse.Status, _ detail: String, headers: HTTPFields = [:]) {
        self.status = status
        self.detail = detail
        self.headers = headers
        self.headers[.contentType] = "application/problem+json"
    }

    /// 422 with all invalid fields.
    package static func invalid(_ fields: [InvalidField]) -> HTTPProblem {
        var problem = HTTPProblem(.unprocessableContent, "The request contains invalid values.")
        problem.invalidFields = fields
        return problem
    }

    /// 422 for one invalid field, header or parameter. The rule follows its name, as in `must be positive`.
    public static func invalid(_ name: String, _ rule: String) -> HTTPProblem { .invalid([InvalidField(name, rule)]) }

    /// 503 with the number of seconds after which the client should try again.
    package static func unavailable(_ detail: String, retryAfter seconds: Int) -> HTTPProblem {
        HTTPProblem(.serviceUnavailable, detail, headers: [.retryAfter: "\(seconds)"])
    }

    package var json: [UInt8] {
        JSONWriter.object { writer in
            writer.member("type", "about:blank")
            writer.member("title", status.reasonPhrase)
            writer.member("status", status.code)
            writer.member("detail", detail)
            for (name, value) in extensions { writer.member(name, value) }
            guard !invalidFields.isEmpty else { return }
            writer.member("errors", objects: invalidFields) { writer, field in
                writer.member("field", field.name)
                writer.member("message", field.message)
            }
        }
    }

    /// The problem document. Hummingbird calls this.
    public func response(from request: Request, context: some RequestContext) -> Response {
        Response(status: status, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: json)))
    }
}

extension HTTPProblem {
    /// The response to any error that a route throws.
    package init(_ error: any Error) {
        switch error {
        case let error as HTTPProblem: self = error
        case let error as DatabaseError where error.kind == .outcomeUnknown:
            self = .unavailable(
                "The database did not respond in time, and the change may have been made. "
                    + "Repeat the request with the same Idempotency-Key.",
                retryAfter: 1
            )
        case let error as DatabaseError where error.isOutage || error.kind == .closed:
            self = .unavailable("The database is unavailable. Nothing was changed.", retryAfter: 1)
        case let error as DatabaseError where error.kind == .unsupported:
            self.init(.unprocessableContent, "Nothing was changed, because \(error.detail).")
        case let error as HTTPError:
            self.init(error.status, error.body ?? error.status.reasonPhrase, headers: error.headers)
        case let error as any HTTPResponseError: self.init(error.status, error.status.reasonPhrase)
        default: self.init(.internalServerError, "Internal server error.")
        }
    }
}

extension Response {
    /// A response that is a JSON object.
    public static func json(object members: (inout JSONWriter) -> Void) -> Response {
        .json(JSONWriter.object(members))
    }

    /// A response that is JSON.
    public static func json(_ bytes: [UInt8]) -> Response {
        Response(
            status: .ok,
            headers: [.contentType: "application/json"],
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes))
        )
    }
}
