import Operations
import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

/// Version 1 is no longer supported. Version 2 had no unit; the weight was always in grams.
private struct ParcelSent: EventPayload {
    static let eventType = "parcel.sent"
    static let eventVersion = 3

    let weight: Int
    let unit: String

    init(json body: [UInt8], version: Int) throws {
        guard version >= 2 else { throw UndecodableEvent("version \(version) is no longer supported") }
        guard case .object(let members) = try JSONValue(body), case .number(let number) = members["weight"],
            let weight = Int(number)
        else { throw UndecodableEvent("weight is missing") }
        self.weight = weight
        guard version >= 3, case .string(let unit) = members["unit"] else {
            unit = "g"
            return
        }
        self.unit = unit
    }

    func json() throws -> [UInt8] { Array(#"{"weight":\#(weight),"unit":"\#(unit)"}"#.utf8) }
}

@Suite("Versions of an event on a real broker", .broker, .tags(.core))
struct EventVersionTests {
    @Test("a worker reads the versions that its type supports; the others are dead letters that name the version")
    func versions() async throws {
        let parcels = Mutex<Set<String>>([])
        let rig = try WorkerRig("parcels") { _, _ in .done }
        let handler = EventHandler(ParcelSent.self) { parcel, _ in
            parcels.withLock { _ = $0.insert("\(parcel.weight) \(parcel.unit)") }
            return .done
        }
        try await rig.run {
            try await running(rig.worker(handlers: [handler])) {
                let bodies = [3: #"{"weight":5,"unit":"kg"}"#, 2: #"{"weight":750}"#, 4: "{}", 1: "7"]
                for (version, body) in bodies {
                    let event = StoredEvent(
                        id: "parcel-\(version)",
                        type: ParcelSent.eventType,
                        version: version,
                        source: "/scale",
                        subject: "parcel",
                        at: .now,
                        body: Array(body.utf8)
                    )
                    let message = event.message(exchange: rig.exchange)
                    #expect(await rig.publisher.publish(message, within: .seconds(20)) == .confirmed)
                }
                try await eventually("two are handled") { parcels.withLock { $0 } == ["5 kg", "750 g"] }
                try await eventually("two are dead letters") { try await rig.count("parcels.dead") == 2 }
            }
            let letters = try await rig.deadLetters()
            #expect(letters.map { $0.reason } == ["undecodable", "undecodable"])
            let errors = Dictionary(uniqueKeysWithValues: letters.map { ($0.id ?? "", $0.error ?? "") })
            #expect(errors["parcel-4"]?.contains("version 4 of parcel.sent is newer than 3") == true)
            #expect(errors["parcel-1"]?.contains("version 1 is no longer supported") == true)
        }
    }
}
