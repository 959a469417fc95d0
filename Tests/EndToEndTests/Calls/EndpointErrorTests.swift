import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("An HTTPS endpoint that needs a token and explains its errors", .serialized, .broker, .tags(.postgreSQL))
struct EndpointErrorTests {
    private static let token = "xq"

    private func run(_ body: (Terminals, [String: String]) async throws -> Void) async throws {
        let folder = try await PythonServer.certified()
        try await PythonServer.run("explaining_endpoint", in: folder) { server in
            try await Terminals.run { shop in
                try await shop.startReady("order-service")
                let settings = [
                    "ENDPOINT_URL": "https://localhost:\(server.port)/", "ENDPOINT_SECRET": PythonServer.endpointSecret,
                    "ENDPOINT_HEADERS": "Authorization=Bearer \(Self.token)",
                    "ENDPOINT_CA": folder.text(of: "cert.pem"),
                    "RETRY_DELAYS": "100ms",
                ]
                try await body(shop, settings)
            }
        }
    }

    /// Returns the order and the error of its dead letter.
    private func refuse(_ sku: String, in shop: Terminals) async throws -> (order: String, error: String?) {
        // Otherwise, several refusals in a row count as an outage.
        try await shop.waitForOutcome("done", of: shop.order("8"), at: "webhooks")
        let order = try await shop.order(sku)
        try await shop.waitForOutcome("dead-lettered", of: order, at: "webhooks")
        let list = try await shop.paste("orderctl dead-letters list webhooks --json --order \(order)")
        return (order, try decode([DeadLetter].self, list.output).first?.error)
    }

    @Test("the log, the journey and the dead letter quote the explanation, without the token, until it is erased")
    func quoted() async throws {
        try await run { shop, settings in
            let worker = try await shop.startReady(
                "webhooks-worker",
                settings.merging(["ENDPOINT_ERRORS": "true"]) { $1 }
            )
            let expected = [
                "json": ": no tax code for this product", "text": ": the warehouse is closed for Ann Example",
                "html": "",
                "binary": "", "echo": ": … may not mail …",
            ]
            var orders: [String] = []
            for (sku, quotation) in expected {
                let (order, error) = try await refuse(sku, in: shop)
                #expect(error == "the endpoint returned 422\(quotation)")
                #expect(try await shop.paste("orderctl show \(order)").output.contains("422\(quotation)"))
                #expect(worker.count("422\(quotation)") > 0)
                orders.append(order)
            }
            let endless = try #require(try await refuse("endless", in: shop).error)
            #expect(endless.hasPrefix("the endpoint returned 422: again") && endless.utf8.count < 250)
            let groups = try await shop.paste("orderctl dead-letters groups webhooks").output
            #expect(groups.split(separator: "\n").count == 1 + 5, "\(groups)")

            let dashboard = try await shop.startDashboard().url
            for path in ["failures"] + orders.map({ "orders/\($0)" }) {
                let page = try await shop.http.send(HTTPRequest("GET", dashboard.replacing("?", with: "\(path)?"))).text
                #expect(page.contains("returned 422") && !page.contains(Self.token))
            }
            #expect(worker.count(Self.token) == 0 && worker.count("ann@example.com") == 0)

            let quotations = "journey WHERE detail LIKE '%Ann Example%'"
            #expect(try await shop.count(quotations, of: "order-service") > 0)
            try await shop.startReady("inventory-worker")
            try await shop.startReady("notification-worker")
            _ = try await shop.orderctl("erase", "--email", "ann@example.com")
            #expect(try await shop.count(quotations, of: "order-service") == 0)
            #expect(try await !shop.paste("orderctl dead-letters list webhooks --json").output.contains("Ann Example"))
        }
    }

    @Test("by default, an error has only the status")
    func notQuoted() async throws {
        try await run { shop, settings in
            try await shop.startReady("webhooks-worker", settings)
            #expect(try await refuse("json", in: shop).error == "the endpoint returned 422")
        }
    }

    @Test("the error about an unknown CA names the setting")
    func untrusted() async throws {
        try await run { shop, settings in
            let worker = try await shop.startReady("webhooks-worker", settings.filter { $0.key != "ENDPOINT_CA" })
            for _ in 1...5 { try await shop.order("8") }
            _ = try await worker.line(containing: "its CA is not trusted (endpoint.ca)")
        }
    }
}
