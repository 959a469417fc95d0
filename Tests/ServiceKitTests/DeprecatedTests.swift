import OrderEvents
import ServiceKit
import ServiceKitTesting
import TestSupport
import Testing

@Suite("Deprecated forms keep working", .sqliteOnly)
struct DeprecatedTests {
    @available(*, deprecated)
    @Test("SQL without a label is text, and a handler without a timeout has no receipt")
    func withoutLabels() async throws {
        let table = "calls"
        let migration = Migration("calls-1", sql: "CREATE TABLE calls (number BIGINT)")
        let program = WorkerProgram(service: "earlier", summary: "", migrations: [migration]) { worker in
            worker.onExternal(Order.Created.self) { [database = worker.database] _, _ in
                let counts = try? await database.write { tx in
                    try tx.execute("INSERT INTO \(table) VALUES ($1)", [1])
                    try tx.enqueue("INSERT INTO \(table) VALUES ($1)", [2])
                    let top = try tx.queryOne("SELECT MAX(number) AS top FROM \(table)")?.integer("top") ?? 0
                    return "\(try tx.query("SELECT * FROM \(table)").count) rows, up to \(top)"
                }
                return .done(detail: counts)
            }
        }
        let worker = try await TestWorker(program)
        #expect(try await worker.deliver(Order.Created.example(), id: "1") == .done("2 rows, up to 2"))
        #expect(try await worker.deliver(Order.Created.example(), id: "1") == .done("4 rows, up to 2"))
    }
}
