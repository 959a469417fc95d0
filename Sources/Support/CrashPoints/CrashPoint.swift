#if CRASH_POINTS
import FoundationEssentials
import Glibc
#endif

/// A step at which a test can kill the program, as `kill -9` does.
///
/// Only builds with `ORDER_EVENTS_CRASH_POINTS` contain crash points; in all others, ``reached(_:with:)`` is empty. The
/// environment variable `CRASH_AT` selects the point:
///
/// | `CRASH_AT` | kills the program |
/// | --- | --- |
/// | `effect-committed` | as soon as it reaches the point |
/// | `handler-called=<event id>` | as soon as it reaches the point with this event |
/// | `@/tmp/points/` | when it reaches a point and the directory has a file with its name; the file is removed first |
public enum CrashPoint: String, Sendable {
    // The worker, from delivery to ack.

    /// A message was received.
    case deliveryReceived = "delivery-received"
    /// It was decoded.
    case deliveryDecoded = "delivery-decoded"
    /// The handler is about to be called.
    case handlerCalled = "handler-called"
    /// The mail server or webhook has accepted a customer's message; the database does not contain this yet.
    case messageSent = "message-sent"
    /// The handler's effect is on disk.
    case effectCommitted = "effect-committed"
    /// The handler has returned; the message is not acked yet.
    case outcomeDecided = "outcome-decided"
    /// The broker has confirmed the copy in a retry queue or dead-letter queue, and still has the original.
    case copyConfirmed = "copy-confirmed"
    /// The ack was handed to the thread of the connection.
    case settlementHandedOver = "settlement-handed-over"
    /// Acks were written to the socket.
    case settlementWritten = "settlement-written"

    // All publishers.

    /// Messages were written to the socket; they are not confirmed yet.
    case publishWritten = "publish-written"

    // The order service, from request to published event.

    /// The request is valid; nothing is on disk.
    case requestRead = "request-read"
    /// The order and its event are on disk.
    case orderCommitted = "order-committed"
    /// The response was handed to the connection.
    case responseWritten = "response-written"
    /// The broker has confirmed the event; it is still in the outbox.
    case publishConfirmed = "publish-confirmed"
    /// The event was removed from the outbox.
    case eventRemoved = "event-removed"

    #if CRASH_POINTS
    private enum Selection {
        case point(CrashPoint, eventID: String?)
        case directory(String)
    }

    private static let selection: Selection? = {
        guard let text = ProcessInfo.processInfo.environment["CRASH_AT"] else { return nil }
        if text.hasPrefix("@") { return .directory(String(text.dropFirst())) }
        let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
        if let name = parts.first, let point = CrashPoint(rawValue: name) {
            return .point(point, eventID: parts.count == 2 ? parts[1] : nil)
        }
        // Otherwise, a test with a misspelled crash point would pass without killing anything.
        try? Data("CRASH_AT is not a crash point: \(text)\n".utf8).write(to: URL(filePath: "/dev/stderr"))
        exit(78)
    }()
    #endif

    /// Kills the program if `CRASH_AT` selects this point.
    public static func reached(_ point: CrashPoint, with eventID: @autoclosure () -> String? = nil) {
        #if CRASH_POINTS
        switch selection {
        case nil: return
        case .point(let selected, let selectedID):
            guard point == selected, selectedID == nil || selectedID == eventID() else { return }
        case .directory(let directory):
            // Only one caller succeeds, even if several programs reach the point at the same time.
            guard (try? FileManager.default.removeItem(atPath: directory + point.rawValue)) != nil else {
                return
            }
        }
        kill(getpid(), SIGKILL)
        while true { pause() }
        #endif
    }
}
