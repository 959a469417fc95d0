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

    @Test("the dashboard names it until it responds")
    func banner() async throws {
        try await OrderSystem.run(["--inventory-workers", "2"]) { system in
            let page = HTTPRequest("GET", try #require(system.state().dashboard), timeout: .seconds(30))
            let pid = try system.pid(of: "inventory-worker-2")
            kill(pid, SIGSTOP)
            defer { kill(pid, SIGCONT) }
            var text = ""
            try await eventually("the dashboard names it") {
                text = try await system.http.send(page).text
                return text.contains("inventory-worker-2 (process \(pid)) is frozen")
            }
            #expect(text.ranges(of: "inventory: no response").count == 1 && !text.contains("Everything is working"))
            kill(pid, SIGCONT)
            try await eventually("the problem ends") { try await !system.http.send(page).text.contains("is frozen") }
        }
    }
}
