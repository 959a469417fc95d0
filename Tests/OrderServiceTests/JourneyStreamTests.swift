import Curl
import OrderEvents
import ServiceKit
import Synchronization
import TestSupport
import Testing

@testable import OrderService

/// A client that follows an order over a real socket.
private final class Follower: Sendable {
    private struct State {
        var text = ""
        /// Collected as they arrive, because the text can have 15 MB.
        var ids: [Int] = []
        var unfinishedLine: [UInt8] = []
        var status: Int?
        var end: String?
    }

    private let state: Mutex<State>
    private let task = Mutex<Task<Void, Never>?>(nil)

    private init() {
        state = Mutex(State())
    }

    deinit { leave() }

    /// Connects. The client disconnects when the last reference is released.
    ///
    /// - Parameters:
    ///   - id: The header `Last-Event-ID`.
    ///   - latch: Until it is open, only the head is read.
    static func start(_ url: String, after id: String? = nil, latch: Latch? = nil) -> Follower {
        let follower = Follower()
        let headers = id.map { [("Last-Event-ID", $0)] } ?? []
        let stream = HTTPStream(Curl.HTTPRequest("GET", url, headers: headers))
        // Unstructured because the stream continues until the test or the server ends it.
        let task = Task { [weak follower] in
            var end = "complete"
            do throws(HTTPClientError) {
                try await stream.read { [weak follower] part in
                    if case .bytes = part { latch?.wait() }
                    return follower?.take(part) ?? false
                }
            } catch {
                end = error.description
            }
            follower?.ended(end)
        }
        follower.task.withLock { $0 = task }
        return follower
    }

    var text: String { state.withLock { $0.text } }
    var status: Int? { state.withLock { $0.status } }
    /// How the stream ended; nil until then.
    var end: String? { state.withLock { $0.end } }
    var ids: [Int] { state.withLock { $0.ids } }

    func leave() { task.withLock { $0?.cancel() } }

    private func take(_ part: HTTPStream.Part) -> Bool {
        state.withLock { state in
            switch part {
            case .head(let head): state.status = head.status
            case .bytes(let bytes):
                state.text += String(decoding: bytes, as: UTF8.self)
                let lines = (state.unfinishedLine + bytes).split(separator: 0x0A, omittingEmptySubsequences: false)
                state.ids += lines.dropLast().filter { $0.starts(with: "id: ".utf8) }
                    .compactMap { Int(String(decoding: $0.dropFirst(4), as: UTF8.self)) }
                state.unfinishedLine = Array(lines.last?.prefix(32) ?? [])
            }
        }
        return true
    }

    private func ended(_ how: String) {
        state.withLock { $0.end = how }
    }
}

@Suite("Following an order", .serialized, .timeLimit(.minutes(4)))
struct JourneyStreamTests {
    private func serving(
        limit: Int = 1_000,
        heartbeat: Duration = .seconds(15),
        idleTimeout: Duration = .seconds(60),
        _ body: (OrderRig, String) async throws -> Void
    ) async throws {
        let rig = try await OrderRig(streams: {
            JourneyStreams($0, limit: limit, heartbeat: heartbeat, metrics: PrometheusRegistry())
        })
        try await rig.serving(idleTimeout: idleTimeout, shutdownTimeout: .seconds(30)) { port in
            try await body(rig, "http://127.0.0.1:\(port)")
        }
    }

    private func record(
        _ rig: OrderRig,
        _ order: StoredOrder,
        _ attempts: Range<Int>,
        detail: String = ""
    ) async throws {
        let outcomes = attempts.map { attempt in
            var outcome = Outcome(
                eventID: order.eventID,
                eventType: ShortOrderCreated.eventType,
                subject: order.id,
                state: .retrying,
                attempt: attempt,
                at: Timestamp(milliseconds: Int64(attempt))
            )
            // Not shortened, as it would be by the initializer.
            outcome.detail = detail
            return outcome
        }
        try await rig.record(OutcomeBatch(service: "inventory", outcomes: outcomes))
    }

    @Test("the known entries come first, then new ones, without gaps and repetitions")
    func noGap() async throws {
        try await serving { rig, url in
            let orders = try await rig.place(2)
            try await record(rig, orders[0], 1..<41)
            var followers: [Follower] = []
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    for attempt in 41..<201 {
                        try await record(rig, orders[0], attempt..<attempt + 1)
                        try await record(rig, orders[1], attempt..<attempt + 1)
                    }
                }
                for _ in 0..<8 {
                    let follower = Follower.start("\(url)/orders/\(orders[0].id)/events")
                    followers.append(follower)
                    try await eventually(every: .milliseconds(2), "an entry arrives") { !follower.ids.isEmpty }
                }
                try await group.waitForAll()
            }
            for follower in followers {
                try await eventually("all entries arrive") { follower.ids.count >= 200 }
                #expect(follower.ids == Array(1...200))
                #expect(
                    follower.text.hasPrefix("retry: 2000\n\nid: 1\nevent: journey\ndata: {\"service\":")
                )
            }
            let late = Follower.start("\(url)/orders/\(orders[0].id)/events", after: "198")
            try await eventually("only the missed entries arrive") { late.ids == [199, 200] }
            let odd = Follower.start("\(url)/orders/\(orders[1].id)/events", after: "nonsense")
            try await eventually("an invalid id is ignored") { odd.ids == Array(1...160) }
        }
    }

    @Test("a stream without new entries stays open through heartbeats")
    func heartbeat() async throws {
        try await serving(heartbeat: .milliseconds(50), idleTimeout: .milliseconds(200)) { rig, url in
            let order = try await rig.place(1)[0]
            let follower = Follower.start("\(url)/orders/\(order.id)/events")
            try await eventually("twelve heartbeats arrive") {
                follower.text.split(separator: "\n").count { $0.hasPrefix(":") } >= 12
            }
            try await record(rig, order, 1..<2)
            try await eventually("the entry arrives") { follower.ids == [1] }
            #expect(follower.end == nil)
        }
    }

    @Test("a stream beyond the limit gets 503, and a client that disconnects frees its place at once")
    func limit() async throws {
        try await serving(limit: 1) { rig, url in
            let address = "\(url)/orders/\(try await rig.place(1)[0].id)/events"
            let first = Follower.start(address)
            try await eventually("the client is connected") { first.status == 200 }
            let refused = try await HTTPClient().send(Curl.HTTPRequest("GET", address))
            #expect(refused.status == 503)
            #expect(refused.header("Content-Type") == "application/problem+json")
            #expect(refused.header("Retry-After") == "5")
            first.leave()
            try await eventually("the stream is closed") { rig.streams.count == 0 }
            let next = Follower.start(address)
            try await eventually("the next client is connected") { next.status == 200 }
        }
    }

    @Test("a client that does not read is disconnected, and misses nothing when it returns")
    func slow() async throws {
        try await serving(heartbeat: .milliseconds(50)) { rig, url in
            let order = try await rig.place(1)[0]
            let address = "\(url)/orders/\(order.id)/events"
            let latch = Latch()
            let stuck = Follower.start(address, latch: latch)
            try await eventually("the client is connected") { rig.streams.count == 1 }
            // 15 MB, which is three times what the sockets hold.
            let count = 300
            // In parts, because PostgreSQL terminates a session that is idle in a transaction for 5 s.
            for first in stride(from: 1, through: count, by: 10) {
                try await record(rig, order, first..<first + 10, detail: String(repeating: "x", count: 50_000))
            }
            // In a debug build the entries take 8 s of processor time, and beside other suites this test gets a tenth of a core.
            let timeout: Duration = .seconds(90)
            try await eventually(within: timeout, "the client is disconnected") { rig.streams.count == 0 }
            latch.open()
            try await eventually("its stream ends") { stuck.end != nil }
            let last = try #require(stuck.ids.last)
            #expect(stuck.ids == Array(1...last) && last < count)
            // On a busy machine, this client can also need more than 200 ms for 5 MB, and then returns once more.
            var (ids, again) = (stuck.ids, Follower.start(address, after: "\(last)"))
            try await eventually(within: timeout, "the remaining entries arrive") {
                if again.end != nil {
                    ids += again.ids
                    again = Follower.start(address, after: "\(ids.last ?? 0)")
                }
                return (ids + again.ids).last == count
            }
            #expect(ids + again.ids == Array(1...count))
        }
    }

    @Test("a shutdown ends all streams, and does not wait for clients that do not read")
    func stopping() async throws {
        let latch = Latch()
        var follower: Follower?
        var stuck: Follower?
        var begin = ContinuousClock.now
        try await serving { rig, url in
            let orders = try await rig.place(2)
            follower = Follower.start("\(url)/orders/\(orders[0].id)/events")
            stuck = Follower.start("\(url)/orders/\(orders[1].id)/events", latch: latch)
            try await eventually("both clients are connected") { rig.streams.count == 2 }
            try await eventually("the first client receives data") { follower?.text.isEmpty == false }
            begin = .now
        }
        #expect(begin.duration(to: .now) < .seconds(10))
        try await eventually("the first stream ends normally") { follower?.end == "complete" }
        latch.open()
        try await eventually("the other stream ends") { stuck?.end != nil }
    }
}
