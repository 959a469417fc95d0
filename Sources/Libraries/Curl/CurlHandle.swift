package import CCurl
import Dispatch
import Synchronization

/// A libcurl handle: the options of one transfer, and the connection that stays open for the next one.
///
/// Not thread-safe. An actor with a ``ThreadExecutor`` or a mutex owns it.
@safe
package final class CurlHandle {
    /// The functions that libcurl calls during a transfer.
    ///
    /// Returning false ends the transfer.
    package struct Callbacks {
        /// Called when the connection is ready, before a request or an email is sent on it.
        let willSend: () -> Bool
        /// Receives one line of an HTTP header or of an SMTP reply.
        let receiveHeader: (String) -> Bool
        /// Receives a piece of the response's body.
        let receiveBody: ([UInt8]) -> Bool
        /// Returns at most the given number of bytes to upload; none if the upload is complete.
        let upload: (Int) -> ArraySlice<UInt8>
        /// Called at least once per second.
        let isCancelled: () -> Bool

        package init(
            willSend: @escaping () -> Bool,
            receiveHeader: @escaping (String) -> Bool,
            receiveBody: @escaping ([UInt8]) -> Bool = { _ in true },
            upload: @escaping (Int) -> ArraySlice<UInt8> = { _ in [] },
            isCancelled: @escaping () -> Bool = { false }
        ) {
            self.willSend = willSend
            self.receiveHeader = receiveHeader
            self.receiveBody = receiveBody
            self.upload = upload
            self.isCancelled = isCancelled
        }
    }

    /// Nil if libcurl cannot allocate memory; it then refuses every transfer.
    private let handle = unsafe curl_easy_init()
    private var lists = unsafe [UnsafeMutablePointer<curl_slist>?]()
    private var optionError = CURLE_OK

    package init() {}

    deinit {
        freeLists()
        unsafe oe_curl_free(handle)
    }

    /// Resets all options, and keeps the connection open.
    package func reset() {
        freeLists()
        optionError = CURLE_OK
        if unsafe handle != nil { unsafe curl_easy_reset(handle) }
        // libcurl must not use signals for timeouts, because they affect the whole process.
        set(CURLOPT_NOSIGNAL, 1)
    }

    package func set(_ option: CURLoption, _ value: Int) {
        check(unsafe oe_curl_set_number(handle, option, value))
    }

    package func set(_ option: CURLoption, _ value: String) {
        check(unsafe oe_curl_set_pointer(handle, option, value))
    }

    package func set(_ option: CURLoption, _ duration: Duration) {
        set(option, max(1, Int((duration / .milliseconds(1)).rounded(.up))))
    }

    package func set(_ option: CURLoption, _ values: [String]) {
        let list = unsafe values.reduce(nil) { unsafe curl_slist_append($0, $1) }
        unsafe lists.append(list)
        check(unsafe oe_curl_set_pointer(handle, option, list))
    }

    /// Trusts only the authorities in a PEM file; `nil` trusts those of the system.
    package func trust(_ authorities: String?) {
        guard let authorities else { return }
        set(CURLOPT_CAINFO, authorities)
        // libcurl would also search the system's directory of certificates.
        check(unsafe oe_curl_set_pointer(handle, CURLOPT_CAPATH, nil))
    }

    /// Sets the body of an HTTP request; libcurl copies it.
    func setBody(_ body: [UInt8]) {
        set(CURLOPT_POSTFIELDSIZE, body.count)
        check(unsafe oe_curl_set_pointer(handle, CURLOPT_COPYPOSTFIELDS, body))
    }

    /// Runs the transfer and blocks until it has ended.
    package func perform(_ callbacks: Callbacks) -> CURLcode {
        guard optionError == CURLE_OK else { return optionError }
        let context = CallbackContext(callbacks)
        return withExtendedLifetime(context) {
            unsafe oe_curl_set_callbacks(
                handle,
                Unmanaged.passUnretained(context).toOpaque(),
                { context, _, _, _, _ in unsafe CallbackContext.callbacks(context).willSend() ? 0 : 1 },
                { bytes, size, count, context in
                    let line = unsafe String(
                        decoding: UnsafeRawBufferPointer(start: bytes, count: size * count),
                        as: UTF8.self
                    )
                    return unsafe CallbackContext.callbacks(context).receiveHeader(line) ? size * count : 0
                },
                { bytes, size, count, context in
                    let piece = unsafe [UInt8](UnsafeRawBufferPointer(start: bytes, count: size * count))
                    return unsafe CallbackContext.callbacks(context).receiveBody(piece) ? size * count : 0
                },
                { buffer, size, count, context in
                    let piece = unsafe CallbackContext.callbacks(context).upload(size * count)
                    unsafe UnsafeMutableRawBufferPointer(start: buffer, count: size * count)
                        .copyBytes(from: piece)
                    return piece.count
                },
                { context, _, _, _, _ in unsafe CallbackContext.callbacks(context).isCancelled() ? 1 : 0 }
            )
            return unsafe curl_easy_perform(handle)
        }
    }

    /// The response's header `Retry-After`, if it is in the future.
    var retryAfter: Duration? {
        let seconds = unsafe oe_curl_retry_after(handle)
        return seconds > 0 ? .seconds(seconds) : nil
    }

    /// Whether the running transfer uses the connection of an earlier one.
    var isReusingConnection: Bool { unsafe oe_curl_new_connections(handle) == 0 }

    /// libcurl's text for an error, such as `Couldn't connect to server`.
    package static func message(_ code: CURLcode) -> String {
        unsafe curl_easy_strerror(code).map { unsafe String(cString: $0) } ?? "error \(code.rawValue)"
    }

    private func check(_ code: CURLcode) {
        if optionError == CURLE_OK { optionError = code }
    }

    private func freeLists() {
        unsafe lists.forEach { unsafe curl_slist_free_all($0) }
        unsafe lists = []
    }
}

private final class CallbackContext {
    private let callbacks: CurlHandle.Callbacks

    init(_ callbacks: CurlHandle.Callbacks) {
        self.callbacks = callbacks
    }

    static func callbacks(_ context: UnsafeMutableRawPointer) -> CurlHandle.Callbacks {
        unsafe Unmanaged<CallbackContext>.fromOpaque(context).takeUnretainedValue().callbacks
    }
}

/// Runs an actor on a thread that may block.
package final class ThreadExecutor: SerialExecutor {
    private let queue: DispatchQueue

    package init(_ label: String) {
        queue = DispatchQueue(label: label)
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { unsafe job.runSynchronously(on: self.asUnownedSerialExecutor()) }
    }
}

/// Distributes transfers over a fixed number of connections.
package final class ConnectionPool<Connection: Sendable>: Sendable {
    private let connections: [Connection]
    /// The number of running and waiting transfers of each connection, in the order of preference.
    private let usage: Mutex<[(index: Int, load: Int)]>

    package init(_ connections: [Connection]) {
        precondition(!connections.isEmpty, "a client needs at least one connection")
        self.connections = connections
        usage = Mutex(connections.indices.map { ($0, 0) })
    }

    /// Calls the body with the connection that has the fewest transfers.
    ///
    /// Among these, it prefers the one that succeeded last. That one is open, and a server may refuse a further one.
    package func withConnection<Result: Sendable, Failure: Error>(
        _ body: (Connection) async throws(Failure) -> Result
    ) async throws(Failure) -> Result {
        let index = usage.withLock { usage in
            let position = usage.indices.min { usage[$0].load < usage[$1].load } ?? 0
            usage[position].load += 1
            return usage[position].index
        }
        var hasSucceeded = false
        defer {
            usage.withLock { usage in
                let load = usage.remove(at: usage.firstIndex { $0.index == index } ?? 0).load
                usage.insert((index, load - 1), at: hasSucceeded ? 0 : usage.count)
            }
        }
        let result = try await body(connections[index])
        hasSucceeded = true
        return result
    }
}
