import Curl
import FoundationEssentials
package import OrderPlan
package import RabbitMQ
import Synchronization

/// Places orders at a constant rate and cancels some. Repeats each request until the service accepts it.
package final class OrderLoad: Sendable {
    package struct Record: Sendable {
        /// The ids of accepted orders.
        package var accepted: [String] = []
        package var expected: ExpectedResults = ExpectedResults()
        /// Unexpected responses, with their bodies.
        package var errors: [String] = []
        /// Requests without a response within the timeout.
        package var timeouts = 0
        /// Requests that failed earlier, for example because the service was killed.
        package var disconnects = 0
        /// Response times in milliseconds.
        package var latencies: [Double] = []

        package init() {}

        /// The response time that the share `part` (0…1) of all requests did not exceed.
        package func percentile(_ part: Double) -> Double {
            let sorted = latencies.sorted()
            return sorted.isEmpty ? 0 : sorted[min(Int(Double(sorted.count) * part), sorted.count - 1)]
        }
    }

    private struct State {
        var record = Record()
        var isFinished = false
        var isPaused = false
        var inFlight = 0
    }

    private let urls: [String]
    private let rate: Int
    private let http = HTTPClient(connections: 32)
    private let state = Mutex(State())

    private static let requestTimeout = Duration.seconds(10)
    private static let maxInFlight = 64

    /// The order service's base URL, those of its other instances, and the number of orders per second.
    ///
    /// The instances get orders in turn, and a request is repeated at the next instance.
    package init(to url: String, and others: [String] = [], rate: Int) {
        urls = [url] + others
        self.rate = rate
    }

    package var record: Record { state.withLock { $0.record } }

    /// Places orders while `body` runs, and returns when all orders in flight are accepted.
    package func run(while body: () async throws -> Void) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.placeOrders() }
            try await body()
            state.withLock { $0.isFinished = true }
            try await group.waitForAll()
        }
    }

    private func placeOrders() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            var due = ContinuousClock.now
            var number = 1
            while !state.withLock({ $0.isFinished }) {
                // After the service has paused, at most one second of missed orders is sent.
                due = max(due, .now - .seconds(1)).advanced(by: .seconds(1) / rate)
                try await Task.sleep(until: due, clock: .continuous)
                let isPaused = state.withLock { state in
                    if !state.isPaused { state.inFlight += 1 }
                    return state.isPaused
                }
                if isPaused { continue }
                if number > Self.maxInFlight { try await group.next() }
                group.addTask { [number] in
                    defer { self.state.withLock { $0.inFlight -= 1 } }
                    try await self.place(number)
                }
                number += 1
            }
            try await group.waitForAll()
        }
    }

    /// Places no orders while `body` runs.
    ///
    /// `body` starts when all orders in flight have been accepted.
    package func pause(while body: () async throws -> Void) async throws {
        state.withLock { $0.isPaused = true }
        defer { state.withLock { $0.isPaused = false } }
        try await eventually(within: .seconds(60), "no order is in flight") {
            state.withLock { $0.inFlight == 0 }
        }
        try await body()
    }

    /// Waits until this many more orders are accepted.
    package func accept(_ count: Int, within timeout: Duration = .seconds(120)) async throws {
        let target = record.accepted.count + count
        try await eventually(within: timeout, "\(count) more orders are accepted") {
            record.accepted.count >= target
        }
    }

    private func place(_ number: Int) async throws {
        let order = PlannedOrder(number)
        var turn = number
        func nextURL() -> String {
            turn += 1
            return urls[turn % urls.count]
        }
        var response: HTTPResponse?
        try await eventually(within: .seconds(120), "order \(number) is accepted") {
            let request = HTTPRequest(
                "POST",
                nextURL() + "/orders",
                headers: [("Content-Type", "application/json"), ("Idempotency-Key", "load-\(number)")],
                body: Array(order.body.utf8),
                timeout: Self.requestTimeout
            )
            response = await send(request, number, expecting: [201])
            return response != nil
        }
        let id = String(response?.header("Location")?.suffix(36) ?? "")
        if order.isToBeCanceled {
            try await eventually(within: .seconds(120), "order \(number) is canceled") {
                let request = HTTPRequest("POST", "\(nextURL())/orders/\(id)/cancel", timeout: Self.requestTimeout)
                response = await send(request, number, expecting: order.cancellationResponses)
                return response != nil
            }
        }
        state.withLock { state in
            state.record.accepted.append(id)
            state.record.expected.add(order, id: id, isCanceled: response?.status == 200)
        }
    }

    /// Returns nil if the request must be repeated.
    private func send(_ request: HTTPRequest, _ number: Int, expecting statuses: Set<Int>) async -> HTTPResponse? {
        let started = ContinuousClock.now
        do throws(HTTPClientError) {
            let response = try await http.send(request)
            return state.withLock { state in
                state.record.latencies.append(started.duration(to: .now) / .milliseconds(1))
                if statuses.contains(response.status) { return response }
                state.record.errors.append("order \(number): \(response.status) \(response.text.prefix(200))")
                return nil
            }
        } catch {
            let isTimeout = started.duration(to: .now) >= Self.requestTimeout
            state.withLock { state in
                if isTimeout { state.record.timeouts += 1 } else { state.record.disconnects += 1 }
            }
            return nil
        }
    }
}

/// Publishes messages at a constant rate, each until it is confirmed, and measures the longest time without a confirm.
package final class ConfirmProbe: Sendable {
    private struct State {
        var confirmed: Set<String> = []
        var lastConfirm = ContinuousClock.now
        var longestGap = Duration.zero
        var isFinished = false
    }

    private let publisher: Publisher
    private let queue: String
    private let state = Mutex(State())

    /// The caller runs the publisher.
    package init(_ publisher: Publisher, queue: String) {
        self.publisher = publisher
        self.queue = queue
    }

    /// The ids of all confirmed messages.
    package var confirmed: Set<String> { state.withLock { $0.confirmed } }

    /// The longest time without a confirm since ``resetLongestGap()``.
    package var longestGap: Duration {
        state.withLock { max($0.longestGap, $0.lastConfirm.duration(to: .now)) }
    }

    package func resetLongestGap() {
        state.withLock { state in
            state.longestGap = .zero
            state.lastConfirm = .now
        }
    }

    /// Makes ``run(rate:)`` return when all messages are confirmed.
    package func finish() {
        state.withLock { $0.isFinished = true }
    }

    package func run(rate: Int) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            var due = ContinuousClock.now
            var number = 0
            while !state.withLock({ $0.isFinished }) {
                due = due.advanced(by: .seconds(1) / rate)
                try await Task.sleep(until: due, clock: .continuous)
                group.addTask { [number] in try await self.publish("probe-\(number)") }
                number += 1
            }
            try await group.waitForAll()
        }
    }

    private func publish(_ id: String) async throws {
        let message = OutgoingMessage(
            exchange: "",
            routingKey: queue,
            properties: MessageProperties(deliveryMode: .persistent, messageID: id),
            body: Array(id.utf8)
        )
        try await eventually(within: .seconds(120), every: .milliseconds(20), "\(id) is confirmed") {
            await publisher.publish(message, within: .seconds(10)).isConfirmed
        }
        state.withLock { state in
            let now = ContinuousClock.now
            state.longestGap = max(state.longestGap, state.lastConfirm.duration(to: now))
            state.lastConfirm = now
            state.confirmed.insert(id)
        }
    }
}
