/// Runs `work` and returns its result, or nil if it takes longer than `timeout` or the calling task is cancelled.
///
/// On a timeout, the work is cancelled, but the function does not wait for it to end. Work that ignores the
/// cancellation may still succeed later.
package func withTimeout<Result: Sendable>(
    _ timeout: Duration,
    _ work: @escaping @Sendable () async -> Result
) async -> Result? {
    let (results, continuation) = AsyncStream.makeStream(
        of: Result.self,
        bufferingPolicy: .bufferingOldest(1)
    )
    // Unstructured because a structured child task would be waited for.
    let worker = Task { continuation.yield(await work()) }
    // Unstructured because it must end together with the wait.
    let timer = Task {
        try? await Task.sleep(for: timeout)
        continuation.finish()
    }
    defer {
        worker.cancel()
        timer.cancel()
    }
    for await result in results { return result }
    return nil
}
