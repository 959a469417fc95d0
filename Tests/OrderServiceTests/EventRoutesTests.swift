import Hummingbird
import OrderEvents
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The event log over HTTP")
struct EventRoutesTests {
    private static let key = "a-3f7c0e5b5d6a4e0c9d3b"

    private func rig() async throws -> OrderRig {
        let digest = Hex.text(Digest.sha256(Array(Self.key.utf8)))
        return try await OrderRig(keys: APIKeys("open,ops/admin/\(digest)"))
    }

    private func send(
        _ rig: OrderRig,
        _ path: String,
        _ method: HTTPRequest.Method = .get,
        body: String = ""
    ) async throws -> TestResponse {
        var headers = OrderRig.json
        headers[.authorization] = "Bearer \(Self.key)"
        return try await rig.send(method, path, headers: headers, body: Array(body.utf8))
    }

    @Test("an event contains its attributes, its state and its body")
    func event() async throws {
        let rig = try await rig()
        let order = try await rig.place(1)[0]
        let event =
            #"{"id":"\#(order.eventID)","type":"order.created","version":1,"source":"/order-service","#
            + #""subject":"\#(order.id)","time":"\#(order.order.createdAt)","state":"pending","#
            + #""order_status":"accepted","#
            + #""data":\#(String(decoding: Order.Created(order.order).json(), as: UTF8.self))}"#
        #expect(try await send(rig, "/events").body == #"{"events":[\#(event)],"next":null}"#)
        let shown = event.dropLast() + #","journey":[]}"#
        #expect(try await send(rig, "/events/\(order.eventID)").body == shown)
        #expect(try await send(rig, "/events/\(order.eventID.uppercased())").body == shown)
        #expect(try await send(rig, "/events?subject=\(order.id.uppercased())").body.contains(event))
        #expect(try await send(rig, "/events/\(order.id)").status == 404)
        try await rig.confirmEvents()
        #expect(try await send(rig, "/events").body.contains(#""state":"published""#))
    }

    @Test("pages list all events in the order of their ids, or in the opposite order")
    func paging() async throws {
        let rig = try await rig()
        let placed = try await rig.place(12).map(\.eventID)
        for (sort, expected) in [("asc", placed.sorted()), ("desc", placed.sorted().reversed())] {
            var (ids, next): ([String], String?) = ([], "")
            while let after = next {
                let page = try await send(rig, "/events?limit=5&sort=\(sort)&after=\(after)").body
                ids += page.matches(of: /\{"id":"([^"]+)","type"/).map { String($0.1) }
                next = page.firstMatch(of: /"next":"([^"]+)"/).map { String($0.1) }
            }
            #expect(ids == expected)
        }
    }

    @Test(
        "invalid parameters get 422",
        arguments: [
            "limit=1001", "since=yesterday", "until=2026-13-01T00:00:00Z", "sort=up", "after=%00", "type=a%00",
            "subject=%00",
        ]
    )
    func invalidParameters(query: String) async throws {
        #expect(try await send(rig(), "/events?\(query)").status == 422)
    }

    @Test("the state of a replay is stored until it is deleted")
    func replays() async throws {
        let rig = try await rig()
        let path = "/replays/inventory"
        #expect(try await send(rig, path).status == 404)
        #expect(try await send(rig, path, .put, body: #"{"replayed": 1}"#).status == 204)
        #expect(try await send(rig, path, .put, body: #"{"replayed": 2}"#).status == 204)
        #expect(try await send(rig, path).body == #"{"replayed": 2}"#)
        #expect(try await send(rig, "/replays/analytics").status == 404)
        #expect(try await send(rig, path, .put, body: "[]").status == 422)
        #expect(try await send(rig, path, .delete).status == 204)
        #expect(try await send(rig, path).status == 404)
    }
}
