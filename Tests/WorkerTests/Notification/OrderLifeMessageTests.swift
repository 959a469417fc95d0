import Foundation
import OrderEvents
import ServiceKitTesting
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

/// Runs the whole worker, with one instance for each value of `notification.confirm` on one database.
@Suite("Messages from the order to the parcel", .timeLimit(.minutes(5)))
struct OrderLifeMessageTests {
    private enum Step: String { case created, reserved, rejected, canceled, shipped }

    private let directory: TemporaryDirectory
    private let screen = Screen()

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func worker(_ confirm: String) async throws -> TestWorker {
        try await TestWorker(
            NotificationWorker.program,
            settings: ["notification.confirm": confirm],
            repeatsWrites: true,
            location: TestDatabase.location(directory.text(of: "notification.db")),
            logger: screen.logger
        )
    }

    private func shipment(_ order: Order) -> Order.Shipped {
        var shipment = Order.Shipped(order, createdEventID: "created-\(order.id)", shippedAt: .now)
        (shipment.carrier, shipment.trackingNumber) = ("Post & Co <b>", "JD-42")
        shipment.trackingURL = #"https://track.example/?a=1&b="{{name}}"#
        return shipment
    }

    @discardableResult
    private func deliver(_ step: Step, _ name: String, to worker: TestWorker) async throws -> HandlerResult {
        var order = Order.lamps(id: name)
        order.reference = name
        let shortage = Order.Shortage(sku: "007", name: "Bulb", quantity: 3, remaining: 1)
        let event: any EventPayload =
            switch step {
            case .created: Order.Created(order)
            case .reserved: Order.Reserved(order, createdEventID: "created-\(name)", reservedAt: .now)
            case .rejected: Order.Rejected(order, shortages: [shortage], rejectedAt: .now)
            case .canceled: Order.Canceled(order, createdEventID: "created-\(name)", canceledAt: .now)
            case .shipped: shipment(order)
            }
        return try await worker.deliver(event, id: "\(step)-\(name)")
    }

    /// The messages about an order, each as the step that it announces.
    private func sent(_ name: String) -> [Step] {
        screen.shown.filter { $0.contains("(\(name))\n") }
            .map { text in
                [("confirmed", Step.created), ("shipped", .shipped), ("been canceled", .canceled)]
                    .first { text.contains($0.0) }?
                    .1 ?? .rejected
            }
    }

    private func permutations(_ steps: [Step]) -> [[Step]] {
        steps.isEmpty
            ? [[]] : steps.flatMap { first in permutations(steps.filter { $0 != first }).map { [first] + $0 } }
    }

    @Test("in any sequence, with any setting for each event and with repeats, no message is lost or repeated")
    func everySequence() async throws {
        let workers = [try await worker("created"), try await worker("reserved")]
        let lives: [[Step]] = [[.created, .reserved, .shipped], [.created, .reserved, .canceled]]
        var ids: Set<String> = []
        for steps in lives.flatMap(permutations) {
            for (createdAt, reservedAt) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
                let name = "o\(ids.count)"
                var (expected, candidates): ([Step], Int) = ([], 0)
                for step in steps {
                    let instance = step == .created ? createdAt : reservedAt
                    let result = try await deliver(step, name, to: workers[instance])
                    #expect(try await deliver(step, name, to: workers[1 - instance]) == result)
                    ids.insert("\(step)-\(name)")
                    if step == .created || step == .reserved {
                        candidates += 1
                        let isDue = candidates == 2 || instance == (step == .created ? 0 : 1)
                        if isDue, !expected.contains(.created), !expected.contains(.canceled) {
                            expected.append(.created)
                        }
                    } else {
                        expected.append(step)
                    }
                    #expect(sent(name) == expected, "\(steps) after \(step), instances \(createdAt) and \(reservedAt)")
                }
            }
        }
        let receipts = try await workers[0].query(sql: "SELECT event_id FROM event_receipts", as: String.self)
        #expect(Set(receipts) == ids)
    }

    @Test("both events at once, at instances with different settings, send one confirmation")
    func race() async throws {
        let workers = [try await worker("created"), try await worker("reserved")]
        try await withThrowingTaskGroup(of: Void.self) { group in
            for number in 0..<40 {
                for (step, instance) in [(Step.created, number % 2), (.reserved, number / 2 % 2)] {
                    group.addTask {
                        try await eventually("the event is finished") {
                            try await deliver(step, "o\(number)", to: workers[instance]).keepsEffect
                        }
                    }
                }
            }
            try await group.waitForAll()
        }
        for number in 0..<40 { #expect(sent("o\(number)") == [.created]) }
    }

    @Test("with reserved, a rejected order gets only the apology, and an undecided one nothing")
    func rejection() async throws {
        let worker = try await worker("reserved")
        #expect(
            try await deliver(.created, "a", to: worker) == .done("No message: the confirmation follows order.reserved")
        )
        #expect(sent("a").isEmpty)
        try await deliver(.rejected, "a", to: worker)
        for step in [Step.rejected, .created] { try await deliver(step, "b", to: worker) }
        #expect(sent("a") == [.rejected] && sent("b") == [.rejected])
    }

    @Test("only the setting reserved makes the worker wait for order.reserved", arguments: ["created", "reserved"])
    func awaitedTypes(confirm: String) async throws {
        let types = try JSONObject(body: Array(try await worker(confirm).request("/event-types").body.utf8))
        #expect(types["awaited"] == .array(confirm == "reserved" ? [.string("order.reserved")] : []))
    }

    @Test("a shipment with notify: false, or of an erased order, has a receipt but no message")
    func silentShipment() async throws {
        var (quiet, erased) = (shipment(.lamps(id: "a")), shipment(.lamps(id: "b")))
        (quiet.notify, erased.order.isErased) = (false, true)
        let worker = try await worker("created")
        #expect(try await worker.deliver(quiet) == .done("No message: the shipment has notify: false"))
        #expect(try await worker.deliver(erased) == .done("No message: the customer's data was erased"))
        #expect(try await worker.query(sql: "SELECT event_id FROM event_receipts", as: String.self).count == 2)
        #expect(screen.shown.isEmpty)
    }

    @Test("after a cancellation with notify: false, a late confirmation is not sent either")
    func silentCancellation() async throws {
        var quiet = Order.Canceled(.lamps(id: "a"), createdEventID: "created-a", canceledAt: .now)
        quiet.notify = false
        let worker = try await worker("created")
        #expect(try await worker.deliver(quiet) == .done("No message: the cancellation has notify: false"))
        #expect(
            try await deliver(.created, "a", to: worker)
                == .done("No message: the order was already rejected or canceled")
        )
        #expect(screen.shown.isEmpty)
    }

    @Test("the log has no tracking number and no link")
    func log() async throws {
        try await deliver(.shipped, "a", to: worker("created"))
        let log = screen.shown.joined()
        #expect(log.contains("[tracking link]") && !log.contains("JD-42") && !log.contains("track.example"))
    }

    /// The folder of templates is that of a shop from before there were shipments.
    private func message(_ shipment: Order.Shipped, sms: Bool = false) throws -> Message {
        try Data("Subject: Merci\n\nMerci".utf8)
            .write(to: URL(filePath: directory.text(of: "order-created.fr.text.mustache")))
        let composer = MessageComposer(
            templates: try Templates(directory: directory.text),
            customers: CustomerDirectory([:]),
            defaultLanguage: "fr",
            onlySMS: sms,
            usesSMS: sms
        )
        return composer.message(about: .shipped(shipment), eventID: "e1")
    }

    @Test(
        "each form of the shipping message has the tracking link, and the shop's text stays text",
        arguments: [("en", "en"), ("de", "de"), ("fr", "en")]
    )
    func contents(language: String, used: String) throws {
        var shipment = shipment(.lamps())
        shipment.order.language = language
        let (email, sms) = (try message(shipment), try message(shipment, sms: true))
        #expect(email.language == used && email.subject.hasSuffix("(R-77)"))
        for text in [email.text, sms.text] {
            for part in ["Post & Co <b>", "JD-42", try #require(shipment.trackingURL)] { #expect(text.contains(part)) }
        }
        let html = try #require(email.html)
        #expect(html.contains(#"href="https://track.example/?a=1&amp;b=&quot;{{name}}""#))
        #expect(html.contains("Post &amp; Co &lt;b&gt;") && !html.contains("<b>"))
    }

    @Test("a shipment without a web link has no empty parts", arguments: [nil, "", "javascript:alert(1)"])
    func noLink(url: String?) throws {
        var shipment = Order.Shipped(.lamps(), createdEventID: "c1", shippedAt: .now)
        shipment.trackingURL = url
        let email = try message(shipment)
        #expect(email.text == "Your order is on its way.\n\nOrder R-77\n\n2 × Lamp <b> (L-1)\n3 × Product 007")
        #expect(email.html?.contains("href") == false)
        #expect(try message(shipment, sms: true).text == "Your order R-77 has been shipped.")
    }
}
