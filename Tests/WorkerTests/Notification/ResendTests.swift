import OrderEvents
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

@Suite("Sending a message again", .timeLimit(.minutes(1)))
struct ResendTests {
    private let rig: TemplateRig
    private let database: Database
    private let screen = Screen()

    init() throws {
        rig = try TemplateRig()
        database = try Database.open(
            TestDatabase.location(rig.directory.text(of: "notification.db")),
            migrations: EventReceipts.migrations + NotificationClaims.migrations
        )
    }

    private func route(
        _ transport: any Transport,
        confirms: ConfirmationChoice.Trigger = .created
    ) throws -> ResendRoute {
        let breaker = CircuitBreaker("test", BreakerPolicy(), logger: screen.logger, metrics: PrometheusRegistry())
        let outlet = Outlet(transport: transport, breaker: breaker)
        return ResendRoute(
            composer: try rig.composer(),
            templates: rig.folder,
            confirms: confirms,
            outlets: Outlets(email: outlet, sms: outlet),
            database: database,
            logger: screen.logger
        )
    }

    private func request(_ order: Order = .lamps(), _ members: [String: String] = [:]) throws -> MessageRequest {
        try MessageRequest(
            JSONWriter.object { json in
                for (name, value) in members { json.member(name, value) }
                json.member("event_id", "e1")
                json.member("type", "order.created")
                json.member("version", 2)
                json.member("data", json: Order.Created(order).json())
            }
        )
    }

    @Test("a repeated request sends nothing; another text, recipient or key gives a copy with a new id")
    func repeated() async throws {
        let transport = RecordingTransport()
        let route = try route(transport)
        for members in [[:], ["key": "2"], ["email": "other@x.example"]] as [[String: String]] {
            for isFirst in [true, false] {
                #expect(try await route.resend(request(.lamps(), members)).wasSent == isFirst)
            }
        }
        try rig.write("Subject: Correction\n\nx", to: "order-created.en.text.mustache")
        #expect(try await route.resend(request()).wasSent)
        #expect(Set(transport.sent.map(\.eventID)).subtracting(["e1"]).count == 4)
        #expect(transport.sent[2].address == "other@x.example" && transport.sent[3].subject == "Correction")
    }

    @Test("concurrent requests send one copy")
    func concurrent() async throws {
        let transport = RecordingTransport()
        let (route, request) = (try route(transport), try request())
        await withTaskGroup(of: Void.self) { group in
            for _ in 1...8 { group.addTask { _ = try? await route.resend(request) } }
        }
        #expect(transport.sent.count == 1)
    }

    @Test("a request can be repeated after a failure, but sends nothing after an unknown outcome")
    func failures() async throws {
        let transport = RecordingTransport(failures: [.busy, .unknownOutcome])
        let route = try route(transport)
        for detail in ["Not sent: busy", "may have been sent: unknownOutcome", "may have been sent: an earlier"] {
            let problem = await #expect(throws: HTTPProblem.self) { try await route.resend(request()) }
            #expect(problem?.detail.contains(detail) == true)
        }
        #expect(transport.sent.isEmpty)
        #expect(try await route.resend(request(.lamps(), ["key": "2"])).wasSent)
    }

    @Test("an erased order, a guest without an address and an order that must not be confirmed get nothing")
    func refusals() async throws {
        let transport = RecordingTransport()
        let route = try route(transport, confirms: .reserved)
        var (erased, guest) = (Order.lamps(), Order.lamps())
        erased.isErased = true
        (guest.customerID, guest.email) = (nil, nil)
        var cases = [("erased", try request(erased)), ("address", try request(guest))]
        for status in ["accepted", "rejected", "canceled"] {
            cases.append((status, try request(.lamps(), ["order_status": status])))
        }
        for (reason, request) in cases {
            let problem = await #expect(throws: HTTPProblem.self) { try await route.resend(request) }
            #expect(problem?.detail.contains(reason) == true)
        }
        #expect(transport.sent.isEmpty)
    }
}
