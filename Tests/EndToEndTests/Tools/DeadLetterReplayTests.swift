import BrokerNode
import Curl
import OrderEvents
import TestSupport
import Testing

@Suite("Replayed dead letters without an order", .serialized, .broker, .tags(.core, .postgreSQL))
struct DeadLetterReplayTests {
    @Test(
        "a replay in steps stops after the first failure, and continues at once after a success",
        arguments: ["text", "id", "timer"]
    )
    func steps(kind: String) async throws {
        try await BackOffice.run { office in
            for _ in 1...3 {
                try await office.post(
                    kind == "timer" ? "remind" : "fail",
                    subject: kind == "id" ? "\(UUIDv7.next())" : "april"
                )
            }
            if kind == "timer" {
                for timer in try await office.jobs("scheduled", count: 4) where timer.type == "jobs.reminder" {
                    try await office.perform("run", timer.id)
                }
            }
            for job in try await office.jobs("retrying", count: 3) { try await office.perform("fail", job.id) }

            let failed = try await office.system.orderctl("dead-letters", "replay", "jobs", "--rate", "50")
            #expect(
                failed.exit == .code(1) && "\(failed)".contains("stopped after step 1: 1 of 1 failed again"),
                "\(failed)"
            )
            try office.repair()
            let start = ContinuousClock.now
            let repaired = try await office.system.orderctl("dead-letters", "replay", "jobs", "--rate", "50")
            #expect(repaired.exit == .code(0) && repaired.output.contains("2 of 2 replayed"), "\(repaired)")
            // The timeout for a result.
            #expect(start.duration(to: .now) < .seconds(20))
        }
    }

    @Test(
        "the state at one service is finished although another is down, and pending until a replay has a result"
    )
    func state() async throws {
        let webhooks = [
            "ENDPOINT_URL": "http://127.0.0.1:1/", "ENDPOINT_SECRET": PythonServer.endpointSecret,
            "ENDPOINT_EVENTS": "all",
        ]
        try await BackOffice.run(environment: webhooks) { office in
            let system = office.system
            let id = try await office.post("fail")
            func state(_ query: String = "?service=jobs") async throws -> String {
                try await system.send(to: "\(system.state().order_service)/events/\(id)/state\(query)").text
            }
            try await office.jobs("retrying", count: 1)
            try await office.perform("fail", id)
            try await system.scale("jobs=0")
            #expect(try await system.orderctl("dead-letters", "replay", "jobs").exit == .code(0))
            try await eventually("it is pending") {
                try await state().contains(#""finished":false,"services":[{"service":"jobs","state":"pending""#)
            }
            try office.repair()
            try await system.scale("jobs=1")
            try await eventually("it is done") {
                try await state().contains(#""finished":true,"services":[{"service":"jobs","state":"done""#)
            }
            #expect(try await state("").contains(#""finished":false"#))
        }
    }
}
