import Foundation
import Logging
import OrderEvents
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

/// Collects log records.
private final class Records: Sendable {
    private let records = Mutex<[String]>([])

    var all: [String] { records.withLock { $0 } }

    func logger(_ format: LogFormat, level: Logger.Level = .info) -> Logger {
        let output = LogOutput { bytes in
            self.records.withLock { $0.append(String(decoding: bytes, as: UTF8.self)) }
        }
        return Logger(label: "shop") { label in
            ProgramLogHandler(label: label, format: format, level: level, output: output) {
                Timestamp(milliseconds: 1_767_323_045_678)
            }
        }
    }
}

private let stockUpdated = Announcement(
    "Stock updated",
    title: "📦 INVENTORY: Updated product 1",
    lines: ["Product: Laptop", "Quantity sold: 2", "Remaining stock: 48"],
    fields: ["product_id": .stringConvertible(1), "product": "Laptop", "done": .stringConvertible(true)]
)

@Suite("Log lines", .withoutDatabase)
struct LoggingTests {
    @Test("a JSON line begins with the four standard members, then metadata by name, numbers as numbers")
    func jsonGolden() {
        let records = Records()
        records.logger(.json)
            .info("Ready", metadata: ["zone": "a", "count": .stringConvertible(3), "level": "x"])
        #expect(
            records.all == [
                #"{"time":"2026-01-02T03:04:05.678Z","level":"info","logger":"shop","message":"Ready","#
                    + #""count":3,"field.level":"x","zone":"a"}"# + "\n"
            ]
        )
    }

    @Test("any text becomes one line of JSON, without control characters, that parses back to the same text")
    func jsonHostile() throws {
        let hostile = "a\"b\\c\nd\r\te\u{0}\u{1B}[2J\u{7F}\u{85}\u{2028}\u{202E}\u{1F600} é"
        let records = Records()
        records.logger(.json)
            .error(
                "\(hostile)",
                metadata: [
                    "\(hostile)": "\(hostile)", "list": ["\(hostile)", ["in": "x"]],
                    "bad": .stringConvertible(Double.nan),
                ]
            )
        let line = try #require(records.all.first)
        #expect(line.unicodeScalars.dropLast().allSatisfy { !LogText.isUnsafe($0) })
        let object = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
        #expect(object?["message"] as? String == hostile)
        #expect(object?[hostile] as? String == hostile)
        #expect(object?["bad"] as? String == "nan")
    }

    @Test("the pretty log prints the title and the lines of an announcement")
    func prettyAnnouncement() {
        let records = Records()
        records.logger(.pretty).announce(stockUpdated)
        #expect(
            records.all == [
                """
                📦 INVENTORY: Updated product 1
                   Product: Laptop
                   Quantity sold: 2
                   Remaining stock: 48

                """
            ]
        )
    }

    @Test("the JSON log writes an announcement as one object with its fields")
    func jsonAnnouncement() {
        let records = Records()
        records.logger(.json).announce(stockUpdated)
        #expect(
            records.all == [
                #"{"time":"2026-01-02T03:04:05.678Z","level":"info","logger":"shop","message":"Stock updated","#
                    + #""done":true,"product":"Laptop","product_id":1}"# + "\n"
            ]
        )
    }

    @Test("a value cannot add a line")
    func prettyInjection() {
        let records = Records()
        let logger = records.logger(.pretty)
        logger.announce(Announcement("x", title: "a\nb", lines: ["c\u{1B}[31m\r\nd"]))
        logger.warning("x\ny", metadata: ["k": "v\nw", "plain": "1", "empty": "", "spaced": "a \"b\""])
        #expect(
            records.all == [
                "a\\nb\n   c\\u{1b}[31m\\r\\nd\n",
                "03:04:05.678Z WARN  x\\ny  empty=\"\" k=v\\nw plain=1 spaced=\"a \\\"b\\\"\"\n",
            ]
        )
    }

    @Test("an announcement below the level is dropped")
    func level() {
        let records = Records()
        records.logger(.pretty, level: .warning).announce(stockUpdated)
        #expect(records.all.isEmpty)
    }
}
