import ArgumentParser
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import Testing

@testable import Curl
@testable import Operations
@testable import OrderCtl

@Suite("The output of orderctl")
struct ConsoleTests {
    @Test("columns are as wide as their widest cell, numbers are on the right, and a cell has one line")
    func table() {
        var table = Table("NAME", "STOCK")
        table.add("Desk\nLamp", "5")
        table.add("Mug", "1234")
        #expect(table.text == "NAME       STOCK\nDesk Lamp      5\nMug         1234")
    }

    @Test("external text cannot control the terminal, change the text direction, or add a line")
    func hostileCells() throws {
        let hostile = "\u{1B}[2J\u{9B}31m\r\n\u{2028}x\u{202E}\u{0}\u{7}"
        var table = Table("ID")
        table.add(hostile)
        #expect(table.text == #"ID\#n\u{1b}[2J\u{9b}31m x\u{202e}\u{0}\u{7}"#)
        let json = try [hostile].snakeCaseJSON()
        #expect(json.unicodeScalars.allSatisfy { $0.value >= 0x20 && $0.value < 0x7F })
        #expect(try JSONDecoder().decode([String].self, from: Data(json.utf8)) == [hostile])
    }

    @Test("a dead letter with hostile text in every field is printed without control characters")
    func hostileLetter() {
        let hostile = "\u{1B}]0;owned\u{7}\nid  order.created\u{202E}"
        let properties = MessageProperties(
            headers: [
                "retry-error": .string(hostile), "dead-letter-reason": .string(hostile), hostile: .string(hostile),
                "retry-first-failed-at": .string(hostile), "retry-last-failed-at": .string(hostile),
            ],
            messageID: hostile,
            type: hostile
        )
        let letter = DeadLetter(
            Delivery(
                tag: DeliveryTag(epoch: 1, number: 1),
                wasRedelivered: false,
                exchange: hostile,
                routingKey: hostile,
                properties: properties,
                body: Array(hostile.utf8)
            )
        )
        let text = DeadLetterDetails(letter).text
        #expect(text.unicodeScalars.allSatisfy { $0 == "\n" || $0.value >= 0x20 })
        #expect(!text.unicodeScalars.contains("\u{202E}"))
        #expect(text.split(separator: "\n").allSatisfy { !$0.hasPrefix("id  order.created") })
    }

    @Test(
        "the original bytes of every body can be restored from the output",
        arguments: [
            (Array(#"{"name":"Müller\t"}"#.utf8) + [0x0A], MessageDetails.BodyEncoding.utf8), ([], .utf8),
            ([0x1F, 0x8B, 0x08, 0x00, 0xFF], .base64), (Array("a\r\u{1B}[2J".utf8), .base64),
            ([0x00], .base64), ([0xC3], .base64),
        ]
    )
    func bodies(bytes: [UInt8], encoding: MessageDetails.BodyEncoding) {
        let details = MessageDetails(
            exchange: "",
            routingKey: "",
            properties: MessageProperties(),
            body: bytes
        )
        #expect(details.bodyEncoding == encoding)
        let restored = encoding == .utf8 ? Data(details.body.utf8) : Data(base64Encoded: details.body)
        #expect(restored.map(Array.init) == bytes)
    }

    @Test("JSON has names in snake case, but headers and arguments keep theirs")
    func json() throws {
        struct Message: Encodable {
            var routingKey: String
            var headers: [String: FieldValue]
        }
        let headers: FieldTable = [
            "x-death": .array([.table(["someKey": 1])]), "a_B": .bool(true), "n": .void,
        ]
        #expect(
            try Message(routingKey: "k", headers: headers.values).snakeCaseJSON()
                == #"{"headers":{"a_B":true,"n":null,"x-death":[{"someKey":1}]},"routing_key":"k"}"#
        )
    }

    @Test("an object becomes a table with one row per value, and numbers stay exact")
    func fields() throws {
        let json = #"{"order":{"id":"x","price":999.990,"tags":[1,null]},"ok":true}"#
        let table = Table(fieldsOf: try JSONValue(Array(json.utf8)))
        #expect(
            table.rows == [
                ["order.id", "x"], ["order.price", "999.990"], ["order.tags.0", "1"], ["order.tags.1", ""],
                ["ok", "true"],
            ]
        )
    }

    @Test("the error names the service, its address and the setting, and quotes the reason of the service")
    func errors() async throws {
        let problem = #"{"title":"Invalid","errors":[{"field":"quantity","message":"out of range"}]}"#
        func error(_ status: Int) -> CommandError {
            let response = HTTPResponse(status: status, headers: [], body: Array(problem.utf8))
            return ServiceClient.error(response, from: "inventory")
        }
        #expect(
            error(422) == CommandError(.refusedRequest(status: 422), "inventory: Invalid\n  quantity: out of range")
        )
        #expect(error(503).code == 69 && error(401).code == 78)
        #expect(error(401).message.contains("ORDER_SERVICE_KEY"))
        let options = try LocationOptions.parse(["--order-service", "http://127.0.0.1:1"])
        let client = ServiceClient(try await options.locate())
        let unreachable = await #expect(throws: CommandError.self) { try await client.json("/orders") }
        #expect(unreachable?.code == 69)
        #expect(unreachable?.message.contains("at http://127.0.0.1:1; is `orderctl up` running?") == true)
        #expect(unreachable?.message.contains("ORDER_SERVICE_URL") == true)
    }

    @Test("nothing can be inserted into a path or a query")
    func encoding() {
        #expect("/".percentEncoded == "%2F")
        #expect("1h&top=9 é²+~".percentEncoded == "1h%26top%3D9%20%C3%A9%C2%B2%2B~")
    }
}
