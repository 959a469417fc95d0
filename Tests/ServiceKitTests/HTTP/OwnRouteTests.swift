import Hummingbird
import OrderEvents
import ServiceKit
import ServiceKitTesting
import TestSupport
import Testing

@Suite("A service's own routes", .sqliteOnly)
struct OwnRouteTests {
    @Test("a service keeps its own route at a path that other workers use for the tools")
    func takenPath() async throws {
        let worker = try await TestWorker(
            WorkerProgram(service: "crm", summary: "") { worker in
                worker.on(Order.Created.self) { _, _, _ in .done }
                worker.routes.post("/erasures/customer") { _, _ in "own" }
            }
        )
        #expect(try await worker.request("/erasures/customer", method: "POST").body == "own")
    }
}
