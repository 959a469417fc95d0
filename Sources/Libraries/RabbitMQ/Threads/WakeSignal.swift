internal import CLinux
internal import Glibc

/// Wakes a thread that sleeps in `poll`.
final class WakeSignal: Sendable {
    /// Why a sleep ended; empty after the deadline or a POSIX signal.
    struct Wakeup: OptionSet, Sendable {
        let rawValue: Int32

        init(rawValue: Int32) { self.rawValue = rawValue }

        /// The socket has data, an error, or has reached its end.
        static let readable = Wakeup(rawValue: CLINUX_READABLE)
        /// The socket accepts data, or the attempt to connect has ended.
        static let writable = Wakeup(rawValue: CLINUX_WRITABLE)
        static let raised = Wakeup(rawValue: CLINUX_WOKEN)
    }

    /// Readable while the signal is raised.
    let descriptor: Int32

    init() {
        descriptor = clinux_eventfd()
        precondition(descriptor >= 0, "no file descriptor left for an eventfd")
    }

    deinit {
        close(descriptor)
    }

    func raise() {
        clinux_eventfd_raise(descriptor)
    }

    func lower() {
        clinux_eventfd_lower(descriptor)
    }

    /// Sleeps until the signal is raised, the socket is ready, or the deadline has passed (without one: after an hour).
    func sleep(
        until deadline: Deadline?,
        watching socket: Int32? = nil,
        forWriting: Bool = false
    ) -> Wakeup {
        let timeout = deadline.map { $0.remaining(at: .now) } ?? .seconds(3600)
        let bits = clinux_poll(descriptor, socket ?? -1, forWriting ? 1 : 0, timeout.pollNanoseconds)
        return Wakeup(rawValue: bits)
    }
}
