import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@Suite("A worker with a filter, on a real broker", .serialized, .broker)
struct FilterTests {
    @Test("the worker handles the events that its filter accepts, and acks the others")
    func filter() async throws {
        let rig = try WorkerRig("filtered", outcomes: "filtered.outcomes") { _, _ in .done }
        let copy = Topology(
            queues: [QueueDeclaration("filtered.copy", arguments: ["x-queue-type": "quorum"])],
            bindings: [Binding(exchange: "filtered.outcomes", queue: "filtered.copy")]
        )
        try await rig.run {
            try await rig.inspector.apply(copy, within: .seconds(20))
            let filter = #"body.number >= 90.0 && headers.region == "eu" && type in ["probe.sent"]"#
            try await running(rig.worker(filter: filter)) {
                for number in 0..<100 {
                    let region: FieldTable = ["region": number % 2 == 0 ? "eu" : "us"]
                    let body = #"{"number":\#(number)}"#
                    #expect(await rig.publish(id: "\(number)", body: body, headers: region) == .confirmed)
                }
                // The event has no region, so its body is not parsed.
                #expect(await rig.publish(id: "broken", body: "no JSON") == .confirmed)
                try await eventually("five are handled") { rig.handler.contexts.count == 5 }
                try await eventually("nothing is left") { try await rig.count("filtered") == 0 }
                var skipped = 0
                try await eventually("96 events are reported as skipped") {
                    while let delivery = try await rig.inspector.get(from: "filtered.copy", within: .seconds(20)) {
                        skipped +=
                            String(decoding: delivery.body, as: UTF8.self).ranges(of: #""state":"skipped""#).count
                        rig.inspector.settle(delivery.tag, .acknowledge)
                    }
                    return skipped == 96
                }
            }
            #expect(Set(rig.handler.contexts.map(\.eventID)) == ["90", "92", "94", "96", "98"])
            #expect(try await rig.count("filtered.dead") == 0)
        }
    }

    @Test("an event whose body cannot be read is a dead letter, not a skipped event")
    func brokenBody() async throws {
        let rig = try WorkerRig("unreadable") { _, _ in .done }
        try await rig.run {
            try await running(rig.worker(filter: "body.number >= 90")) {
                #expect(await rig.publish(id: "broken", body: "no JSON") == .confirmed)
                try await eventually("it is a dead letter") { try await rig.count("unreadable.dead") == 1 }
            }
        }
    }
}
