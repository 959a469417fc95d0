import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("The causes that the tools report", .serialized, .broker)
struct ReportedCauseTests {
    @Test("doctor does not take a slow broker for one with a wrong clock")
    func slowBroker() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let url = shop.host.managementURL
            let port = try #require(url.firstMatch(of: /127\.0\.0\.1:([0-9]+)/)).1
            try await FaultProxy.with(upstream: #require(UInt16(port))) { proxy in
                await proxy.apply(.delay(.milliseconds(600)), to: [.toServer])
                let slow = url.replacing(":\(port)", with: ":\(proxy.port)")
                let doctor = try await shop.orderctl("doctor", "--management-url", slow).output
                #expect(doctor.contains(/clock of the broker +agrees/), "\(doctor)")
            }
        }
    }

    @Test("a replay in steps reports that an unclear payment has failed again")
    func unclearPayment() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service", ["EVENT_TYPES": "payment.completed"])
            for _ in 1...2 {
                let order = try await shop.order("8")
                try await shop.paste(
                    #"orderctl events publish payment.completed --subject \#(order) --data '{"amount":"n/a"}'"#
                )
            }
            try await eventually("both are dead letters") { try await shop.messages(in: "order-service.dead") == 2 }
            let replay = try await shop.orderctl("dead-letters", "replay", "order-service", "--rate", "5")
            #expect(replay.exit == .code(1) && replay.error.contains("1 of 1 failed again"), "\(replay)")
        }
    }

    @Test("the dashboard shows an outage once, although two workers report it")
    func outage() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try server.control(#"{"mode":"greet421"}"#)
                try await shop.startReady("order-service")
                var workers: [ProgramUnderTest] = []
                for _ in 1...2 { workers.append(try await shop.startReady("notification-worker", server.mailSettings)) }
                for _ in 1...20 { try await shop.order("8") }
                for worker in workers { _ = try await worker.line(containing: "Circuit breaker opened") }
                let page = HTTPRequest("GET", try await shop.startDashboard().url)
                var banners = 0
                try await eventually("the dashboard shows the outage") {
                    banners = try await shop.http.send(page).text.ranges(of: "smtp is unavailable").count
                    return banners > 0
                }
                #expect(banners == 1)
            }
        }
    }
}
