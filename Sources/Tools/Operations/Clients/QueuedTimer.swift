import Curl
import OrderEvents

/// A due timer that its service has given to the broker, and not handled yet.
struct QueuedTimer: Decodable, Sendable {
    var id: String
    var type: String
    var orderId: String?
    /// True for a run of a periodic job.
    var isRepeating: Bool?
}

extension ServiceClient {
    func queuedTimers(of service: String) async throws(CommandError) -> [QueuedTimer] {
        struct List: Decodable { var timers: [QueuedTimer] }
        return try await get(List.self, "/queued-timers", from: service, timeout: .seconds(5)).timers
    }

    /// Returns the number of timers that the worker sends again.
    func resend(_ timers: [QueuedTimer], of service: String) async throws -> Int {
        struct Reply: Decodable { var resent: Int }
        let body: [UInt8] = JSONWriter.object { $0.member("ids", JSONValue.array(timers.map { .string($0.id) })) }
        let path = "/queued-timers/resend"
        let response: HTTPResponse = try await send("POST", path, to: service, body: body)
        return try Self.decode(Reply.self, response, to: path, from: service).resent
    }
}
