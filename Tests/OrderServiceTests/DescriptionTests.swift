import DefaultFiles
import Hummingbird
import OrderEvents
import RabbitMQ
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The OpenAPI and AsyncAPI descriptions")
struct DescriptionTests {
    @Test("OpenAPI contains all paths and methods of the router, and no others")
    func routes() async throws {
        let rig = try await OrderRig()
        let response = try await rig.send(.get, "/openapi.yaml")
        #expect(response.headers[.contentType] == "application/yaml")
        var described: [String: [String]] = [:]
        var path = ""
        for line in response.body.split(separator: "\n") {
            if let match = line.firstMatch(of: /^  (\/[^:]*):$/) { path = String(match.1) }
            if let match = line.firstMatch(of: /^    (get|post|put|delete|patch|head):$/) {
                described[path, default: []].append(match.1.uppercased())
            }
        }
        let served = Dictionary(grouping: rig.makeRouter().routes) { "\($0.path)" }
            .mapValues { $0.map(\.method.rawValue).sorted() }
        #expect(described.mapValues { $0.sorted() } == served)
    }

    @Test("OpenAPI requires a key for the same calls as the service")
    func security() {
        #expect(APIDescriptions.openAPI(isOpen: true).contains("\nsecurity:\n  - {}\n"))
        let document = APIDescriptions.openAPI(isOpen: false)
        #expect(document.contains("\nsecurity:\n  - key: []\n"))
        var path = ""
        for line in document.split(separator: "\n") {
            if let match = line.firstMatch(of: /^  (\/[^:]*):$/) { path = String(match.1) }
            guard let match = line.firstMatch(of: /^      security: (.*)$/) else { continue }
            let access = RouteAccess.orderService(.get, route: path)
            #expect((access == .everyone) == (match.1 == "[]"), "\(path)")
            #expect([.strict, .key(.writeEvents)].contains(access) == (match.1 == "[{ key: [] }]"), "\(path)")
        }
    }

    @Test(
        "OpenAPI's pattern for telephone numbers matches the numbers that the service accepts",
        arguments: [
            "", "1234", "12345", "+49 (151) 123-45", "+", "1 2 3 4 5 ", "++12345", "12345x", "(12)3.4-5",
            "030/1234567", "(+44) 12345",
        ]
    )
    func phonePattern(phone: String) throws {
        let match = try #require(
            APIDescriptions.openAPI(isOpen: true).firstMatch(of: /phone: .*pattern: '([^']+)'/)
        )
        let isMatch = try phone.wholeMatch(of: Regex(String(match.1))) != nil
        #expect(isMatch == (phone.isEmpty || Contact.isPhone(phone)))
    }

    @Test("AsyncAPI contains each exchange, queue and argument of the topology, and each field of the events")
    func topology() throws {
        let retry = try RetrySchedule(delays: [.seconds(1), .seconds(90), .seconds(1)])
        let document = APIDescriptions.asyncAPI(retry: retry)
        let topology = ServiceTopology("{service}").topology(exchange: OrderEvents.exchange, retry: retry)
        for exchange in topology.exchanges { #expect(document.contains("name: '\(exchange.name)', type: ")) }
        for queue in topology.queues {
            let start = try #require(document.firstRange(of: "name: '\(queue.name)'\n")).upperBound
            let end = try #require(document[start...].firstRange(of: "x-bindings:")).lowerBound
            for argument in queue.arguments.entries {
                #expect(document[start..<end].contains("\(argument.name): "), "\(queue.name)")
            }
        }
        #expect(document.matches(of: /x-message-ttl: (\d+)/).map(\.1) == ["1000", "90000"])
        var order = ShortOrderCreated(
            id: "",
            userID: 1,
            productID: 1,
            quantity: 1,
            price: Money(minorUnits: 1),
            total: Money(minorUnits: 1),
            createdAt: "",
            email: "",
            phone: ""
        )
        order.isErased = true
        let rejected = ShortOrderRejected(order, productName: "", remaining: 0, rejectedAt: .now)
        for (type, body) in [("order.created", order.json()), ("inventory.rejected", rejected.json())] {
            let schemas = try #require(document.firstRange(of: "\n  schemas:\n")).upperBound
            let start = try #require(document[schemas...].firstRange(of: "\n    \(type):\n")).upperBound
            let end = document[start...].firstMatch(of: /\n    \S/)?.range.lowerBound ?? document.endIndex
            let fields = document[start..<end].matches(of: /\n        (\w+):\s/).map { String($0.1) }
            #expect(try JSONValue(body).object?.members.map(\.name) == fields)
        }
    }
}
