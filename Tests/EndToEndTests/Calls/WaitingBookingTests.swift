import OrderEvents
import TestSupport
import Testing

@Suite("Bookings that wait for the carrier", .serialized, .broker, .tags(.core, .postgreSQL))
struct WaitingBookingTests {
    /// Timers stay in their table. Ordinary events, which have the same handler here, wait in a retry queue.
    @Test(
        "300 of them do not block the service's other events, and a canceled one is not booked",
        arguments: [
            ("{}", "1", true), (#"{"status":503}"#, "1000", true), (#"{"status":503}"#, "1000", false),
            ("{}", "2", false),
        ]
    )
    func otherEvents(control: String, rate: String, areTimers: Bool) async throws {
        let system = try await LooseSystem()
        try await PythonServer.runEndpoint { carrier in
            try carrier.control(control)
            let caller = Caller(kind: .carrier, system: system, server: carrier)
            var settings = ["CARRIER_URL": "http://127.0.0.1:\(carrier.port)/api", "CARRIER_RATE": rate]
            settings["ORDER_SERVICE_URL"] = "http://127.0.0.1:\(carrier.port)"
            let ids = Caller.ids(0..<300)
            // The worker takes ten at first, and the next one after its first call.
            let canceled = areTimers ? [ids[10], ids[299]] : []
            try await system.runWorker(of: "fulfillment", settings) { _ in
                if areTimers { try await schedule(ids, in: system) } else { try await caller.publish(ids) }
                try await eventually("the carrier is called") { try !carrier.deliveries().isEmpty }
                for id in canceled + Caller.ids(0..<1, "0000") {
                    var order = Order(NotificationRig.order(0))
                    order.id = id
                    let body = Order.Canceled(order, createdEventID: id, reason: nil, canceledAt: .now).json()
                    let properties = ["message_id": "cancel-\(id)", "type": "order.canceled"]
                    try await system.host.publish(String(decoding: body, as: UTF8.self), properties: properties)
                }
                // Events that wait in the queue are ahead of the cancellation. Booking them would take two minutes.
                try await eventually(within: .seconds(areTimers ? 10 : 30), "the cancellations are handled") {
                    try await system.count("fulfillments", of: "fulfillment") == canceled.count + 1
                }
                guard areTimers else { return }
                let queued = "event_timers WHERE type = 'fulfillment.booking' AND send_ms IS NULL"
                #expect(try await system.count(queued, of: "fulfillment") < 64)
            }
            guard areTimers else { return }
            try carrier.control("{}")
            settings["CARRIER_RATE"] = "1000"
            try await system.runWorker(of: "fulfillment", settings) { _ in
                try await caller.expect(accepted: ids.filter { !canceled.contains($0) })
            }
        }
    }

    private func schedule(_ ids: [String], in system: LooseSystem) async throws {
        let rows = ids.enumerated()
            .map {
                #"('timer-\#($0)', 'fulfillment.booking', '\#($1)', 1, '\#($1)', '{"orderID":"\#($1)"}', \#($0), \#($0))"#
            }
        let columns = "id, type, key, version, subject, body, due_ms, send_ms"
        try await system.change(
            "fulfillment",
            "INSERT INTO event_timers (\(columns)) VALUES \(rows.joined(separator: ","))"
        )
    }
}
