import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

@Suite("Worker filters", .serialized, .throttled)
struct FilterTests {
    private static let expression = #"total >= 100 && product_id in [1, 2] && type == "order.created""#

    @Test("only matching orders are handled, the others are acknowledged and counted", .broker)
    func filter() async throws {
        let system = try LooseSystem(database: nil)
        try await system.runWorker(of: "inventory", ["WORKER_FILTER": Self.expression]) { worker in
            for number in 0..<24 {
                // Products 1 to 3, and totals around a hundred.
                let total = ["99.99", "100", "1e2", "100.00"][number % 4]
                let id = "event-\(number)"
                try await system.host.publish(
                    """
                    {"id":"order-\(number)","user_id":\(number),"product_id":\(1 + number % 3),"quantity":1,\
                    "price":\(total),"total":\(total),"currency":"USD","created_at":"2026-01-02T03:04:05.678Z"}
                    """,
                    properties: ["message_id": id, "type": "order.created", "content_type": "application/json"],
                    headers: #"{"cloudEvents_id":"\#(id)","cloudEvents_type":"order.created"}"#
                )
            }
            try await eventually("all are acknowledged") {
                let outcomes = try await system.outcomes(at: worker.address())
                return outcomes["done"] == 12 && outcomes["filtered"] == 12
            }
            #expect(try await system.outcomes(at: worker.address())["dead_lettered"] == 0)
        }
    }

    @Test(
        "an invalid filter is reported with its column, together with other invalid settings, and the exit code is 78"
    )
    func badFilters() async throws {
        let finished = try await ProgramUnderTest.run(
            "inventory-worker",
            environment: ["WORKER_FILTER": #"totl >= 100 && type == "order.created""#, "LOG_LEVEL": "loud"]
        )
        #expect(finished.exit == .code(78))
        for text in [
            "2 settings cannot be used:", "log.level: ",
            """
              worker.filter: column 1: expected an attribute or a field of the body, found totl; did you mean total? \
            (WORKER_FILTER)
                  totl >= 100 && type == "order.created"
                  ^
            """,
        ] {
            #expect(finished.error.contains(text), "\(finished.error)")
        }
    }

    @Test("an invalid filter in the YAML file is reported", arguments: ["'total >='", "'!has('", "100", "'type == 5'"])
    func badFile(filter: String) async throws {
        let directory = try TemporaryDirectory("filter-settings")
        let file = "worker:\n  filter: \(filter)\n"
        try Data(file.utf8).write(to: URL(filePath: directory.text(of: "inventory-worker.yaml")))
        let finished = try await ProgramUnderTest.run(
            "inventory-worker",
            environment: ["CONFIG_DIRECTORY": directory.text]
        )
        #expect(finished.exit == .code(78))
        #expect(
            finished.error.contains("1 setting cannot be used:\n  worker.filter: column "),
            "\(finished.error)"
        )
        #expect(finished.error.contains("inventory-worker.yaml)\n"))
    }
}
