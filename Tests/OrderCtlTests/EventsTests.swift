import ArgumentParser
import OrderEvents
import RabbitMQ
import ServiceKit
import Testing

@testable import Operations
@testable import OrderCtl

@Suite("orderctl events and show")
struct EventsTests {
    private let now = Timestamp(milliseconds: 1_767_323_045_678)

    @Test(
        "a journey names canceled and superseded jobs",
        arguments: [
            ("Canceled by an operator", "canceled"), ("Superseded by the next run, because it is late", "superseded"),
            ("Out of stock: 21", "rejected"),
        ]
    )
    func journeyState(detail: String, word: String) {
        let entry = Journey.Entry(service: "shop", state: .rejected, attempt: 1, at: now, detail: detail)
        for text in [Journey(entries: [entry]).text, entry.line] { #expect(text.contains("  \(word)  ")) }
    }

    @Test("a time is absolute, or a duration before now")
    func times() throws {
        let options = try EventOptions.parse([
            "--since", "1d", "--until", "2026-01-02T03:04:05Z", "--order", "o", "--type", "t",
        ])
        let query = options.query(now: now)
        #expect(query.since == "2026-01-01T03:04:05.678Z" && query.until == "2026-01-02T03:04:05.000Z")
        #expect(query.subject == "o" && query.type == "t")
        let longAgo = try EventOptions.parse(["--since", "999999999h"]).query(now: now)
        #expect(longAgo.since == "1970-01-01T00:00:00.000Z")
        let day = try EventOptions.parse(["--since", "2026-01-02", "--until", "2026-01-02"]).query(now: now)
        let ends = [day.since, day.until].map { $0.flatMap { Timestamp($0)?.localText } }
        #expect(ends == ["2026-01-02 00:00:00", "2026-01-02 23:59:59"])
        for wrong in ["soon", "-1d", "1w", "2026-02-30", ""] {
            #expect(throws: (any Error).self) { _ = try EventOptions.parse(["--since=\(wrong)"]) }
        }
    }

    @Test("a replay includes only events from before its start")
    func replayFilter() throws {
        let command = try EventsReplayCommand.parse([
            "--to", "a", "--since", "1d", "--until", "2099-01-01T00:00:00Z",
        ])
        let filter = command.filter(now: now)
        #expect(filter.until == now.text && filter.since == "2026-01-01T03:04:05.678Z")
        let later = Timestamp(milliseconds: now.milliseconds + 60_000)
        #expect(command.filter(now: later) != filter && command.filter(now: now) == filter)
    }

    @Test("an event of the order service becomes the message that was published")
    func message() throws {
        let json = """
            {"id":"e","type":"order.created","version":2,"source":"/order-service","subject":"o",
            "time":"2026-01-02T03:04:05.678Z","state":"published","data":{"price":10.50,"name":"a\\"b"}}
            """
        let event = try LoggedEvent(try JSONValue(Array(json.utf8)))
        let message = event.message(exchange: "", routingKey: "inventory")
        #expect(String(decoding: message.body, as: UTF8.self) == #"{"price":10.50,"name":"a\"b"}"#)
        #expect(message.routingKey == "inventory" && message.properties.messageID == "e")
        #expect(message.properties.headers["event-version"]?.integer == 2)
        #expect(message.properties.timestamp == 1_767_323_045)
        #expect(throws: CommandError.self) { try LoggedEvent(.object(JSONObject())) }
    }

    @Test("server-sent events are parsed however they are split", arguments: [1, 2, 3, 7, 1_000])
    func split(size: Int) {
        let text =
            "retry: 2000\n\nid: 1\nevent: journey\ndata: {\"ä\":1}\n\n: \n\n"
            + "id: 2\ndata:a\ndata: b\n\nid: 3\n\nevent: lost\ndata: no end"
        let bytes = Array(text.utf8)
        var reader = ServerSentEvents()
        var events: [ServerSentEvents.Event] = []
        for start in stride(from: 0, to: bytes.count, by: size) {
            events += reader.take(Array(bytes[start..<min(start + size, bytes.count)]))
        }
        #expect(events == [.init(name: "journey", data: "{\"ä\":1}"), .init(name: "message", data: "a\nb")])
        #expect(reader.lastID == "3")
        reader.reconnect()
        #expect(reader.take(Array("data: x\n\n".utf8)) == [.init(name: "message", data: "x")])
    }

    @Test("a journey is a table sorted by time, in which a repeated entry moves")
    func journey() throws {
        let body = """
            {"id":"x","journey":[
            {"service":"b","state":"done","attempt":1,"at":"2026-01-01T00:00:02.000Z","event_type":"order.created"},
            {"service":"a","state":"retrying","attempt":1,"at":"2026-01-01T00:00:01.000Z","event_type":"order.created",
            "detail":"busy","next_at":"2026-01-01T00:00:06.000Z"}]}
            """
        let order = try JSONValue(Array(body.utf8))
        var journey = Journey(order)
        #expect(journey.entries.map { $0.service } == ["a", "b"])
        #expect(journey.text.split(separator: "\n").count == 3)
        #expect(
            journey.entries[0].line == "2026-01-01T00:00:01.000Z  a  retrying  order.created  attempt 1, "
                + "next attempt at 2026-01-01T00:00:06.000Z: busy"
        )
        let again = body.replacing("00:00:01", with: "00:00:03")
        journey = Journey(try JSONValue(Array(again.utf8)))
        #expect(journey.entries.map { $0.service } == ["b", "a"])
        let entry =
            #"{"service":"b","state":"done","attempt":1,"at":"2026-01-01T00:00:04.000Z","event_type":"order.created"}"#
        #expect(journey.add(Array(entry.utf8)) != nil && journey.entries.map { $0.service } == ["a", "b"])
        #expect(Journey().text == "The journey has no results.")
        #expect(!ShowCommand.table(order).contains("journey"))
    }
}
