import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite("One of two workers is frozen", .serialized, .broker)
struct FrozenWorkerTests {
    @Test("a command that reads uses the other worker", arguments: [1, 2])
    func command(frozen: Int) async throws {
        try await OrderSystem.run(["--inventory-workers", "2"]) { system in
            let pid = try system.pid(of: "inventory-worker-\(frozen)")
            kill(pid, SIGSTOP)
            defer { kill(pid, SIGCONT) }
            // Without the choice, the request would time out after 120 s.
            let run = try await system.orderctl("stock")
            #expect(run.exit == .code(0) && run.output.contains("Laptop"), "\(run)")
        }
    }

    @Test("the dashboard warns after a minute, and until the worker responds")
    func banner() async throws {
        try await OrderSystem.run(["--inventory-workers", "2"]) { system in
            let page = HTTPRequest("GET", try #require(system.state().dashboard), timeout: .seconds(30))
            let pid = try system.pid(of: "inventory-worker-2")
            kill(pid, SIGSTOP)
            defer { kill(pid, SIGCONT) }
            let start = ContinuousClock.now
            var text = ""
            try await eventually(within: .seconds(90), every: .seconds(1), "the dashboard warns") {
                text = try await system.http.send(page).text
                return text.contains("it may be frozen")
            }
            #expect(start.duration(to: .now) > .seconds(60))
            #expect(text.ranges(of: "inventory: every request").count == 1 && !text.contains("Everything is working"))
            kill(pid, SIGCONT)
            try await eventually("the warning ends") { try await !system.http.send(page).text.contains("be frozen") }
        }
    }
}
