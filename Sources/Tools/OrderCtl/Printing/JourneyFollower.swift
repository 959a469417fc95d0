import Curl
import Operations
import ServiceKit

/// Prints a journey from the order service's Server-Sent Events. Reconnects when the connection is lost.
struct JourneyFollower: Sendable {
    enum Style {
        /// One table that is redrawn in place.
        case table
        case lines
        case json
    }

    /// Longer than the interval at which the service sends a comment.
    private static let idleTimeout = Duration.seconds(40)

    let url: String
    let authorization: [HTTPRequest.Header]
    let style: Style

    func run() async throws {
        var events = ServerSentEvents()
        var journey = Journey()
        var drawnLines = 0
        var isReported = false
        while !Task.isCancelled {
            var headers: [HTTPRequest.Header] = [("Accept", "text/event-stream")] + authorization
            if let last = events.lastID { headers.append(("Last-Event-ID", last)) }
            let stream = HTTPStream(
                HTTPRequest("GET", url, headers: headers, timeout: .seconds(5)),
                idleTimeout: Self.idleTimeout
            )
            let (parts, input) = AsyncStream.makeStream(of: HTTPStream.Part.self)
            async let failure = Self.read(stream, into: input)
            events.reconnect()
            for await part in parts {
                switch part {
                case .head(let response):
                    guard response.status != 404 else {
                        throw CommandError.negativeResult("The order no longer exists.")
                    }
                    if response.status == 200, style == .table { draw(journey, &drawnLines) }
                case .bytes(let bytes):
                    for event in events.take(bytes) where event.name == "journey" {
                        guard let entry = journey.add(Array(event.data.utf8)) else { continue }
                        isReported = false
                        switch style {
                        case .table: draw(journey, &drawnLines)
                        case .lines: Console.line(entry.line)
                        case .json: Console.line(LogText.escapedJSON(event.data.utf8))
                        }
                    }
                }
                if let failure = Console.outputFailure { throw failure }
            }
            let reason = await failure
            guard !Task.isCancelled else { return }
            if !isReported {
                isReported = true
                Console.error("Reconnecting: \(reason)")
                drawnLines = 0
            }
            try? await Task.sleep(for: .seconds(1))
        }
    }

    /// Reads until the stream ends, and returns the reason.
    private static func read(
        _ stream: HTTPStream,
        into parts: AsyncStream<HTTPStream.Part>.Continuation
    ) async -> String {
        defer { parts.finish() }
        do {
            try await stream.read { part in
                parts.yield(part)
                if case .head(let response) = part { return response.status == 200 }
                return true
            }
            return "the order service closed the stream."
        } catch {
            return error.description
        }
    }

    private func draw(_ journey: Journey, _ drawnLines: inout Int) {
        // A wrapped line could not be overwritten.
        let width = Console.width ?? .max
        let lines = journey.text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.prefix(width) }
        // Moves the cursor to the first line of the table and clears the screen below it.
        let back = drawnLines > 0 ? "\u{1B}[\(drawnLines)A\u{1B}[J" : ""
        Console.line(back + lines.joined(separator: "\n"))
        drawnLines = lines.count
    }
}
