import Curl
import Glibc
import OrderEvents
import TestSupport
import Testing

@Suite("orderctl events show", .serialized, .broker)
struct EventsShowTests {
    @Test("the search for an unknown id does not wait for a frozen worker or broker, and names what it has not checked")
    func frozen() async throws {
        try await BackOffice.run { office in
            let system = office.system
            let timer = try await office.timerOfOrder().timer
            let unknown = "\(UUIDv7.next())"
            let search = try #require(try system.state().dashboard).replacing("/?", with: "/search?q=\(unknown)&")
            try await system.scale("jobs=2")
            let worker = try system.pid(of: "jobs-worker-1")
            kill(worker, SIGSTOP)
            defer { kill(worker, SIGCONT) }
            // Waits for the worker would take 10 s, and one for the management API 15 s.
            func show(_ id: String, _ flags: String..., management: String = "") async throws -> String {
                let arguments = ["events", "show", id, "--directory", system.directory.text] + flags
                let settings = management.isEmpty ? [:] : ["MANAGEMENT_URL": management]
                return try await ProgramUnderTest.run("orderctl", arguments, environment: settings, within: .seconds(8))
                    .error
            }
            #expect(try await show(unknown).contains("did not respond: jobs"))
            #expect(try await show(timer).contains("is scheduled at jobs"))
            let page = try await system.http.send(HTTPRequest("GET", search, timeout: .seconds(8)))
            #expect(page.status == 404 && page.text.contains("did not respond: jobs"), "\(page.text)")

            // Like a frozen broker, the frozen worker accepts connections and never responds.
            let silent = try #require(try system.state().processes.first { $0.pid == worker }?.admin)
            let error = try await show(timer, "--rabbitmq-url", system.state().rabbitmq, management: silent)
            #expect(error.contains("is scheduled at jobs"))
        }
    }
}
