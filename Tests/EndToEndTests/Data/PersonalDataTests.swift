import BrokerNode
import Curl
import OrderEvents
import TestSupport
import Testing

@Suite("One definition of personal data", .serialized, .broker, .tags(.postgreSQL))
struct PersonalDataTests {
    @Test("the manual lists each name")
    func documented() throws {
        let quoted = try DocumentationTests.page("Reference/PersonalData").quoted
        #expect(Set(PersonalData.names + PersonalData.prefixes + PersonalData.erasedOnly).subtracting(quoted) == [])
    }

    /// One event per name, in a random spelling and at a random depth.
    private func bodies() -> [String] {
        var random = SeededGenerator(seed: 47)
        return (PersonalData.names + ["pet_name", "note"])
            .map { name in
                let prefix =
                    PersonalData.names.contains(name) && Bool.random(using: &random)
                    ? PersonalData.prefixes.randomElement(using: &random) : nil
                let words = [prefix].compactMap(\.self) + name.split(separator: "_").map(String.init)
                let spelled =
                    words.map {
                        [$0, $0.uppercased(), $0.prefix(1).uppercased() + $0.dropFirst()].shuffled(using: &random)[0]
                    }
                    .joined(separator: Bool.random(using: &random) ? "_" : "")
                let values =
                    name == "note"
                    ? [#""ask zqx-value@home.example""#]
                    : [#""zqx-value""#, #"["zqx-value"]"#, #"{"a":"zqx-value"}"#, "987650001234"]
                var member = #""\#(spelled)":\#(values.shuffled(using: &random)[0])"#
                for _ in 0..<Int.random(in: 0...3, using: &random) {
                    member = Bool.random(using: &random) ? #""a":{\#(member)}"# : #""b":[{\#(member)}]"#
                }
                return #"{\#(member),\#(Self.kept)}"#
            }
    }

    private static let kept = #""amount":0.10,"line":{"sku":"L@2x.png","name":"Lamp"}"#

    @Test("no value reaches a webhook or a page, or survives an erasure; amounts and products stay")
    func everywhere() async throws {
        try await PythonServer.runEndpoint { endpoint in
            let settings = endpoint.endpointSettings.merging(["PERSONAL_NAMES": "petName", "SHIPPING_MANUAL": "true"]) {
                $1
            }
            try await OrderSystem.run(["--workers", "fulfillment=1"], environment: settings) { system in
                let (order, bodies) = (try await system.order(), bodies())
                for (index, body) in bodies.enumerated() {
                    let event = #"{"type":"payment.completed","subject":"\#(order)","data":\#(body)}"#
                    let response = try await system.send(
                        to: system.state().order_service + "/events",
                        event,
                        key: "\(index)"
                    )
                    try #require(response.status < 300, "\(response.text)")
                }
                try await system.waitForCleanAudit()
                let sent = try endpoint.deliveries().map(\.body)
                let address = try #require(try system.state().dashboard).replacing("/?", with: "/orders/\(order)?")
                let page = try await system.http.send(HTTPRequest("GET", address)).text
                #expect(
                    sent.count { $0.contains(Self.kept) } == bodies.count
                        && page.ranges(of: "Lamp").count == bodies.count
                )
                #expect(!(sent.joined() + page).contains(/zqx-value|987650001234/))

                #expect(try await storedValues(system) != "0")
                #expect(try await system.orderctl("erase", "--email", "ann@example.com", "--force").exit == .code(0))
                #expect(try await storedValues(system) == "0")
                let stored = try await system.rows("SELECT body AS x FROM events", of: "order-service")
                #expect(stored.count { $0.contains(Self.kept) } == bodies.count)
            }
        }
    }

    private func storedValues(_ system: OrderSystem) async throws -> String {
        let script = #"{ cat "$0"/*.db*; [ -z "$1" ] || pg_dump "$1"; } | grep -acE 'zqx-value|987650001234'"#
        return
            try await ProgramUnderTest.run("/bin/sh", ["-c", script, system.directory.text, system.databaseURL ?? ""])
            .output
    }
}
