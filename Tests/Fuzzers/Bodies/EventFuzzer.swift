import FoundationEssentials
import OrderEvents

@testable import ServiceKit

/// The bodies of events.
enum EventFuzzer {
    static func run(_ bytes: [UInt8]) throws {
        try checkJSON(bytes)
        try check(ShortOrderCreated.self, bytes)
        try check(ShortOrderRejected.self, bytes)
        try check(OutcomeBatch.self, bytes)
        for version in 1...2 {
            try check(Order.Created.self, bytes, version: version, order: \.order)
            try check(Order.Rejected.self, bytes, version: version, order: \.order)
        }
        try check(Order.Canceled.self, bytes, version: 1, order: \.order)
    }

    private static func check<Event: EventPayload>(
        _ type: Event.Type,
        _ bytes: [UInt8],
        version: Int,
        order: (Event) -> Order
    ) throws {
        guard let event = try? Event(json: bytes, version: version) else { return }
        let first = order(event)
        try require(first.products.reduce(0) { $0 + $1.quantity } == first.units, "the products have other quantities")
        let written = try event.json()
        // A short order is checked as version 1, which has fewer members and no limits.
        guard !first.isShort else { return }
        let again = try Event(json: written, version: event.encodedEventVersion)
        try require(order(again) == first && again.json() == written, "\(Event.eventType) changes when it is written")
    }

    private struct Anything: Decodable {
        init(from decoder: any Decoder) {}
    }

    private static func checkJSON(_ bytes: [UInt8]) throws {
        do throws(JSONError) {
            _ = try JSONValue(bytes)
        } catch {
            return try requireOneLine(error.reason, "the reason")
        }
        let isJSON = (try? JSONDecoder().decode(Anything.self, from: Data(bytes))) != nil
        try require(isJSON, "JSONDecoder refuses it")
    }

    private static func check<Event: EventPayload & Equatable>(_ type: Event.Type, _ bytes: [UInt8]) throws {
        guard let event = try? Event(json: bytes, version: 1) else { return }
        let again = try? Event(json: event.json(), version: 1)
        try require(again == event, "\(Event.eventType) changes when it is written and read")
    }
}
