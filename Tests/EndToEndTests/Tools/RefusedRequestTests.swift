import Curl
import TestSupport
import Testing

@Suite("Refused orders and events reach a person", .serialized, .broker, .tags(.core))
struct RefusedRequestTests {
    @Test("doctor and the dashboard warn from the fifth refusal in five minutes until an order is accepted")
    func orders() async throws {
        try await Terminals.run { shop in
            try await shop.paste(
                "gcc -shared -fPIC -o clock.so '\(PackageLayout.root)/Tests/Programs/Servers/clock_ahead.c'; touch ahead"
            )
            let clock = [
                "LD_PRELOAD": shop.directory.text(of: "clock.so"), "CLOCK_AHEAD_DAYS": "0",
                "CLOCK_AHEAD_WHILE": shop.directory.text(of: "ahead"), "CLOCK_AHEAD_BY_SIZE": "1",
            ]
            let orders = try await shop.startReady("order-service", clock).address()
            let dashboard = try await shop.startDashboard().url
            func warnings() async throws -> [DoctorFinding] { try await shop.doctor().filter { $0.check == "orders" } }
            try await shop.order()
            for number in 1...5 {
                if number == 5 { #expect(try await warnings().isEmpty) }
                try await shop.paste("truncate --size=+61 ahead")
                #expect(try await shop.place("{}", at: orders).status == 422)
            }
            let warning = try #require(await warnings().first)
            #expect(warning.state == "warning" && warning.detail.contains("status 422"))
            try await eventually("the dashboard warns") {
                try await shop.http.send(HTTPRequest("GET", dashboard)).text.contains("status 422")
            }
            try await shop.order()
            #expect(try await warnings().isEmpty)
        }
    }

    @Test("a payment with a default key is logged")
    func payment() async throws {
        try await Terminals.run { shop in
            let lines = try await shop.paste("orderctl key --name shop").output.split(separator: "\n")
            let words = lines.compactMap { $0.split(separator: " ").last }
            let service = try await shop.start("order-service", ["HTTP_KEYS": String(words[1])])
            let headers = [("Authorization", "Bearer \(words[0])"), ("Content-Type", "application/json")]
            let request = HTTPRequest("POST", "\(try await service.address())/events", headers: headers, body: [])
            #expect(try await shop.http.send(request).status == 403)
            #expect(try await service.line(containing: "Event refused").contains("status=403"))
        }
    }
}
