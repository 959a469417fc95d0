import BrokerNode
import TestSupport
import Testing

@Suite("orderctl jobs without a worker or the management API", .serialized, .broker)
struct JobsErrorTests {
    @Test("a wrong path in MANAGEMENT_URL is named, and the retries are moved nevertheless")
    func wrongPath() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("fail")
            try await office.result(of: id, is: "retrying")
            try office.repair()
            let state = try office.system.state()
            let arguments = ["jobs", "run", "jobs", "--all", "--directory", office.system.directory.text]
            let flags = ["--rabbitmq-url", state.rabbitmq]
            let result = try await ProgramUnderTest.run(
                "orderctl",
                arguments + flags,
                environment: ["MANAGEMENT_URL": "\(state.management)/wrong"]
            )
            #expect(result.output.contains("Moved 1 ") && result.output.contains("MANAGEMENT_URL"), "\(result)")
            try await office.result(of: id, is: "done", within: .seconds(20))
        }
    }

    @Test("without a worker, jobs list asks for one, and jobs fail mentions a timer only if the job can be one")
    func withoutWorker() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("fail")
            try await office.result(of: id, is: "retrying")
            try await office.perform("fail", id)
            try await office.result(of: id, is: "dead-lettered")
            try await office.system.scale("jobs=0")
            let list = try await office.system.orderctl("jobs", "list", "jobs").output
            #expect(list.contains("its timers are unknown. No worker of jobs is running"), "\(list)")
            let failed = try await office.system.orderctl("jobs", "fail", "jobs", "--id", id)
            #expect(failed.exit == .code(1) && failed.error.contains("is dead-lettered"), "\(failed)")
            #expect(!failed.error.contains("timer"))
        }
    }
}
