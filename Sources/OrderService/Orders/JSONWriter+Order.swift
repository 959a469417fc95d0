import OrderEvents
import ServiceKit

extension JSONWriter {
    mutating func member(ignored names: [String]) {
        if !names.isEmpty { member("ignored", JSONValue.array(names.map { .string($0) })) }
    }

    mutating func member(journey: [JourneyEntry]) {
        member(
            "journey",
            array: { writer in
                for entry in journey.sorted(by: { ($0.at, $0.number) < ($1.at, $1.number) }) {
                    writer.value(json: entry.json)
                }
            }
        )
    }

    mutating func personalMembers(of stored: StoredOrder) {
        stored.order.writePersonalData(to: &self)
        for (name, value) in stored.parcel.json.members { member(name, value) }
    }

    mutating func members(of stored: StoredOrder, _ types: EventTypes) {
        stored.order.writeWithoutPersonalData(to: &self)
        member("status", stored.status.rawValue)
        member("status_reason", stored.statusReason)
        if types.countsPayments { member("payment", stored.payment) }
        if stored.order.isErased { member("erased", true) }
        member(
            "event",
            object: { writer in
                writer.member("id", stored.eventID)
                writer.member("type", Order.Created.eventType)
                writer.member("state", stored.isPublished ? "published" : "pending")
            }
        )
    }
}
