import Curl
import OrderEvents

/// The position of an unfinished replay, as the order service stores it.
package struct ReplayPosition: Codable {
    /// The numbers of matching events that are not replayed.
    package struct Skipped: Codable {
        package var discarded: Int = 0
        package var edited: Int = 0
        /// The broker does not accept their size. A dry run does not find them.
        package var tooLarge: Int = 0
    }

    var filter: EventQuery
    /// The id of the last event that the broker has confirmed.
    var position: String?
    var replayed = 0
    /// Missing if an earlier release stored the position.
    var skipped: Skipped?
    var startedAt: String
    /// Missing if an earlier release stored the position.
    var again: Bool?
    var missing: Bool?
    var leftAlone: [String: Int]?
}

extension ServiceClient {
    func replayPosition(of service: String) async throws -> ReplayPosition? {
        try await jsonIfFound("/replays/\(service)").map { try ReplayPosition(snakeCaseJSON: $0.bytes) }
    }

    func store(_ position: ReplayPosition, of service: String) async throws {
        let response = try await send("PUT", "/replays/\(service)", body: Array(position.snakeCaseJSON().utf8))
        guard response.status < 300 else { throw Self.error(response, from: OrderEvents.orderService) }
    }

    func deleteReplayPosition(of service: String) async throws {
        let response = try await send("DELETE", "/replays/\(service)")
        guard response.status < 300 || response.status == 404 else {
            throw Self.error(response, from: OrderEvents.orderService)
        }
    }
}
