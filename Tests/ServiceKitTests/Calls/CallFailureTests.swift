import Curl
import Hummingbird
import OrderEvents
import ServiceKit
import ServiceKitTesting
import Synchronization
import TestSupport
import Testing

@testable import Examples

@Suite("What a handler reports about its server", .timeLimit(.minutes(2)), .sqliteOnly)
struct CallFailureTests {
    private struct Reminder: EventPayload, Codable {
        static let eventType = "notes.reminder"
    }

    @Test(
        "an error has the status and the beginning of the response, without addresses or secrets",
        arguments: [
            (422, #"{"error":"ann@shop.example is blocked"}"#, #": {"error":"… is blocked"}"#),
            (400, "No route for\r\n <jo%40shop.example>", ": No route for <…>"),
            (404, "Cannot POST /parcels/t0ken-in-path with key-77", ": Cannot POST /parcels/… with …"),
            (500, String(repeating: "x", count: 9_000), ": " + String(repeating: "x", count: 197) + "…"), (503, "", ""),
            (301, "", ": it has moved to https://new.example; correct carrier.url"),
            (410, "Gone", ": it is gone; correct carrier.url"),
        ]
    )
    func reason(status: Int, body: String, expected: String) async throws {
        let router = Router()
        router.post("/parcels/{token}") { _, _ in
            let headers: HTTPFields = [.location: "https://new.example/t0ken-in-path?key=1"]
            return Response(status: .init(code: status), headers: headers, body: .init(byteBuffer: .init(string: body)))
        }
        try await TestServer.run(router) { url in
            let headers = [("Authorization", "Bearer key-77")]
            let request = HTTPClient.Request("POST", "\(url)/parcels/t0ken-in-path", headers: headers, body: [])
            let failure = await #expect(throws: CallFailure.self) {
                try await HTTPClient().call(request, to: "the carrier", urlSetting: "carrier.url")
            }
            #expect(failure?.reason == "the carrier returned \(status)\(expected)" && failure?.status == status)
        }
    }

    @Test("a request that times out names its own limit, and where it is set")
    func requestTimeout() async throws {
        let (router, gate) = (Router(), Gate())
        router.get("/") { _, _ in
            await gate.wait()
            return "late"
        }
        try await TestServer.run(router) { url in
            let failure = await #expect(throws: CallFailure.self) {
                try await HTTPClient().call(.init("GET", url, timeout: .milliseconds(500)))
            }
            gate.open()
            #expect(failure?.reason.contains("after 500ms, the request's own limit; the argument timeout of") == true)
        }
    }

    @Test("events that need no call do not hide an outage, even if the handler names no breaker")
    func skippedEvents() async throws {
        let router = Router()
        router.post("/") { _, _ in HTTPResponse.Status.badRequest }
        try await TestServer.run(router) { url in
            let client = HTTPClient()
            let worker = try await TestWorker(
                notes { worker in
                    worker.onExternal(Order.Created.self, timeout: .seconds(30)) { order, _ in
                        if order.units > 1 { try await client.call(.init("POST", url, body: [])) }
                        return .done
                    }
                }
            )
            var results: [HandlerResult] = []
            for _ in 0..<3 {
                results.append(try await worker.deliver(Order.Created.example(quantity: 2)))
                #expect(try await worker.deliver(Order.Created.example(quantity: 1)) == .done)
            }
            let reason = "the server returned 400"
            #expect(results == [.retry(reason), .retry(reason), .postpone(reason, after: .seconds(1))])
        }
    }

    @Test("with a client of its own, a handler's result shows that the server has accepted an event")
    func ownClient() async throws {
        let worker = try await TestWorker(
            notes { worker in
                worker.onExternal(Order.Created.self, timeout: .seconds(30)) { order, _ in
                    if order.units > 1 { throw CallFailure("too many", hint: .content) }
                    return .done
                }
            }
        )
        for _ in 0..<3 {
            #expect(try await worker.deliver(Order.Created.example(quantity: 2)) == .retry("too many"))
            try await worker.deliver(Order.Created.example(quantity: 1))
        }
    }

    @Test("a timer that is canceled while it waits for a breaker does not run")
    func canceledTimer() async throws {
        let runs = Atomic(0)
        let (isProbing, isCanceled) = (Gate(), Gate())
        let worker = try await TestWorker(
            notes { worker in
                let bank = worker.circuitBreaker("bank", policy: BreakerPolicy(failures: 1, pause: .milliseconds(1)))
                worker.onExternal(Order.Created.self, timeout: .seconds(60), breaker: bank) { _, context in
                    guard context.eventID == "probe" else { throw ServerUnavailable("down") }
                    isProbing.open()
                    await isCanceled.wait()
                    return .done
                }
                worker.onExternal(Reminder.self, timeout: .seconds(60), breaker: bank) { _, _ in
                    runs.add(1, ordering: .relaxed)
                    return .done
                }
            }
        )
        try await worker.deliver(Order.Created.example())
        async let probe = worker.deliver(Order.Created.example(), id: "probe")
        await isProbing.wait()
        try await worker.database.write { try $0.schedule(Reminder(), at: .now, key: "a") }
        async let timers = worker.advance(by: .zero)
        try await eventually(every: .milliseconds(200), "the timer is queued") {
            try await worker.query(sql: "SELECT id FROM event_timers WHERE send_ms IS NULL", as: String.self).count == 1
        }
        _ = try await worker.database.write { try $0.cancelScheduled(Reminder.self, key: "a") }
        isCanceled.open()
        #expect(try await timers + [probe] == [.done("The timer was canceled"), .done])
        #expect(runs.load(ordering: .relaxed) == 0)
    }

    @Test("a test can read the emails of a service, which sends one per event")
    func emails() async throws {
        let worker = try await TestWorker(alert)
        let rejection = Order.Rejected.example(.example())
        for _ in 0..<2 { try await worker.deliver(rejection, id: "event-1") }
        #expect(worker.emails.map { [$0.to, $0.subject] } == [["buyers@shop.example", "Low stock"]])
        #expect(worker.emails.first?.text == "\(rejection.shortages[0].sku): \(rejection.shortages[0].remaining) left")
    }
}
