internal import CLinux
internal import Glibc

/// Runs code that may block on a thread of its own instead of on Swift's cooperative pool.
package enum DedicatedThread {
    /// The system refused to start a thread; the code did not run.
    package struct Unavailable: Error, CustomStringConvertible {
        let errorNumber: Int32

        package var description: String { "no thread could be started (errno \(errorNumber))" }
    }

    // Only pages that are used take memory. librabbitmq decodes nested tables recursively: a frame of 128 KiB can
    // contain 18,000 levels of about 300 bytes of stack each.
    private static let stackSize = 32 << 20

    private final class Work: Sendable {
        let name: String
        let body: @Sendable () -> Void

        init(name: String, body: @escaping @Sendable () -> Void) {
            self.name = name
            self.body = body
        }
    }

    /// Runs `body` on a new thread and returns when it has ended; cancellation does not end the thread.
    static func run(named name: String, _ body: @escaping @Sendable () -> Void) async throws {
        try await withCheckedThrowingContinuation { (ended: CheckedContinuation<Void, any Error>) in
            do {
                try start(named: name) {
                    body()
                    ended.resume()
                }
            } catch {
                ended.resume(throwing: error)
            }
        }
    }

    /// Runs `body` on a new thread and returns at once.
    package static func start(
        named name: String,
        _ body: @escaping @Sendable () -> Void
    ) throws(Unavailable) {
        let work = unsafe Unmanaged.passRetained(Work(name: name, body: body))
        var thread = pthread_t()
        var attributes = pthread_attr_t()
        unsafe pthread_attr_init(&attributes)
        defer { unsafe pthread_attr_destroy(&attributes) }
        unsafe pthread_attr_setstacksize(&attributes, stackSize)
        let status = unsafe pthread_create(
            &thread,
            &attributes,
            { argument in
                guard let argument = unsafe argument else { return nil }
                let work = unsafe Unmanaged<Work>.fromOpaque(argument).takeRetainedValue()
                unsafe clinux_name_thread(work.name)
                work.body()
                return nil
            },
            work.toOpaque()
        )
        guard status == 0 else {
            unsafe work.release()
            throw Unavailable(errorNumber: status)
        }
        pthread_detach(thread)
    }
}
