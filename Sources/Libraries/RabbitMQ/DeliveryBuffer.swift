import DequeModule
import Synchronization

/// Passes deliveries from the connection's thread to the tasks that handle them; the prefetch limits its size.
final class DeliveryBuffer: Sendable {
    private struct Contents {
        var deliveries: Deque<Delivery> = []
        var waiting: Deque<(id: UInt64, continuation: CheckedContinuation<Delivery?, Never>)> = []
        var lastID: UInt64 = 0
        var isFinished = false
    }

    private let contents = Mutex(Contents())

    /// Those that no task has taken yet.
    var deliveries: [Delivery] { contents.withLock { Array($0.deliveries) } }

    var isEmpty: Bool { contents.withLock { $0.deliveries.isEmpty } }

    func first(_ count: Int) -> [Delivery] { contents.withLock { Array($0.deliveries.prefix(count)) } }

    func take(_ limit: Int) -> [Delivery] {
        contents.withLock { contents in
            let first = Array(contents.deliveries.prefix(limit))
            contents.deliveries.removeFirst(first.count)
            return first
        }
    }

    func putBack(_ delivery: Delivery) {
        contents.withLock { $0.deliveries.prepend(delivery) }
        wakeOne()
    }

    /// Adds the deliveries and wakes one waiting task; `new` is empty afterwards.
    func append(_ new: inout Deque<Delivery>) {
        contents.withLock { contents in
            if contents.deliveries.isEmpty {
                swap(&contents.deliveries, &new)
            } else {
                contents.deliveries.append(contentsOf: new)
            }
        }
        new.removeAll(keepingCapacity: true)
        wakeOne()
    }

    /// Removes the deliveries that no task has taken; the broker delivers them again.
    func discard() {
        contents.withLock { $0.deliveries = [] }
    }

    /// Ends ``next()`` for all tasks once the remaining deliveries are taken.
    func finish() {
        while wakeOne() {}
        let waiting = contents.withLock { contents in
            contents.isFinished = true
            defer { contents.waiting = [] }
            return contents.waiting
        }
        for task in waiting { task.continuation.resume(returning: nil) }
    }

    func next() async -> Delivery? {
        // While deliveries are waiting, this takes a short lock and no switch between tasks.
        if let delivery = contents.withLock({ $0.deliveries.popFirst() }) { return delivery }
        let id = contents.withLock { contents in
            contents.lastID += 1
            return contents.lastID
        }
        let delivery = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let result: Delivery?? = contents.withLock { contents in
                    if let delivery = contents.deliveries.popFirst() { return .some(delivery) }
                    if contents.isFinished || Task.isCancelled { return .some(nil) }
                    contents.waiting.append((id, continuation))
                    return nil
                }
                if let result { continuation.resume(returning: result) }
            }
        } onCancel: {
            let task = contents.withLock { contents in
                contents.waiting.firstIndex { $0.id == id }.map { contents.waiting.remove(at: $0) }
            }
            task?.continuation.resume(returning: nil)
        }
        // Each task wakes the next one. If handlers return quickly, the first tasks take everything, and no thread
        // wakes up without work.
        wakeOne()
        return delivery
    }

    /// Passes the oldest delivery to the task that has waited longest.
    /// - Returns: Whether there was one of each.
    @discardableResult
    private func wakeOne() -> Bool {
        let match = contents.withLock { contents -> (CheckedContinuation<Delivery?, Never>, Delivery)? in
            guard !contents.waiting.isEmpty, let delivery = contents.deliveries.popFirst() else { return nil }
            return (contents.waiting.removeFirst().continuation, delivery)
        }
        guard let (continuation, delivery) = match else { return false }
        continuation.resume(returning: delivery)
        return true
    }
}
