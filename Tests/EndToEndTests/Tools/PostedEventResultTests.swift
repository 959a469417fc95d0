import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("The results of posted events", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct PostedEventResultTests {
    private func waitForPage(of order: String, toShow result: String, _ system: OrderSystem) async throws {
        let address = try #require(try system.state().dashboard).replacing("?token=", with: "orders/\(order)?token=")
        var shown: Substring?
        try await eventually("the page shows \(result), not \(shown ?? "")") {
            let page = try await system.http.send(HTTPRequest("GET", address)).text
            shown = page.firstMatch(of: /">jobs <span aria-hidden="true">.<\/span> ([a-z ]*[a-z])/)?.1
            return shown == result[...]
        }
    }

    @Test("an order is failing until each of its events, or an edited copy of it, has succeeded")
    func failing() async throws {
        try await BackOffice.run(delays: "none") { office in
            let system = office.system
            let order = try await system.order()
            let dead = [try await office.post("fail", subject: order), try await office.post("fail", subject: order)]
            for id in dead { try await office.result(of: id, is: "dead-lettered") }
            try await office.result(of: office.post("quick", subject: order), is: "done")
            let successes = "journey WHERE service = 'jobs' AND event_type = 'export.requested' AND state = 'done'"
            for (index, id) in dead.enumerated() {
                #expect(try await system.orderctl("orders", "--status", "failing").output.contains(order))
                try await waitForPage(of: order, toShow: "failed", system)
                let edit = #"echo '{"action":"quick"}' | "$0" dead-letters edit jobs --id \#(id)"#
                let edited = try await ProgramUnderTest.run(
                    "/bin/sh",
                    ["-c", edit, "\(PackageLayout.programs)/orderctl"],
                    environment: ["UP_DIRECTORY": system.directory.text]
                )
                try await eventually("the copy succeeds: \(edited)") {
                    try await system.count(successes, of: "order-service") == index + 2
                }
            }
            #expect(try await !system.orderctl("orders", "--status", "failing").output.contains(order))
            try await waitForPage(of: order, toShow: "done", system)
        }
    }

    @Test("an erasure counts an event that waits for a retry, although another of its type has succeeded")
    func erasure() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let order = try await office.system.order()
            try await office.result(of: office.post("fail", subject: order), is: "retrying")
            try await office.post("quick", subject: order)
            let success = "journey WHERE service = 'jobs' AND event_type = 'export.requested' AND state = 'done'"
            try await eventually("it succeeds") { try await office.system.count(success, of: "order-service") == 1 }
            let erased = try await office.system.orderctl("erase", "--email", "ann@example.com", "--json")
            #expect(erased.output.contains(#""waiting_events":1"#), "\(erased)")
        }
    }

    @Test("a replayed dead letter is pending until its next result", arguments: [false, true])
    func replayed(hasOrder: Bool) async throws {
        try await BackOffice.run(delays: "none") { office in
            let system = office.system
            let id = try await office.post("fail", subject: hasOrder ? system.order() : "")
            let event = "\(try system.state().order_service)/events/\(id)"
            func waitForState(_ state: String) async throws {
                let expected = #""finished":\#(state != "pending"),"services":[{"service":"jobs","state":"\#(state)""#
                try await eventually("it is \(state)") {
                    try await system.send(to: "\(event)/state").text.contains(expected)
                }
            }
            for result in ["dead-lettered", "done"] {
                try await waitForState("dead-lettered")
                try await system.scale("jobs=0")
                let before = try await system.send(to: event).text
                async let replay = system.orderctl(
                    "dead-letters",
                    "replay",
                    "jobs",
                    result == "done" ? "--rate=10" : "--id=\(id)"
                )
                try await waitForState("pending")
                #expect(try await system.send(to: event).text == before)
                if result == "done" { try office.repair() }
                try await system.scale("jobs=1")
                try await waitForState(result)
                let finished = try await replay
                #expect(finished.exit == .code(0), "\(finished)")
            }
        }
    }

    @Test("a service is waiting only on the page of the order that has a queued event for it")
    func waiting() async throws {
        try await BackOffice.run { office in
            let system = office.system
            let order = try await system.order()
            let other = try await system.order()
            for id in [order, other] { try await system.journey(of: id, has: "jobs", "done") }
            try await system.scale("jobs=0")
            try await office.post("quick", subject: order)
            try await waitForPage(of: order, toShow: "waiting", system)
            try await waitForPage(of: other, toShow: "done", system)
            try await system.prints("Not reported yet:", "show", order)
            try await system.scale("jobs=1")
            try await waitForPage(of: order, toShow: "done", system)
        }
    }
}
