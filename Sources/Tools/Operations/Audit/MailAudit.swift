import FoundationEssentials
import OrderEvents
import ServiceKit

/// Compares the receipts of notification with the emails that were sent, by the event id in their `Message-ID`.
package struct MailAudit {
    private static let service: String = StandardService.notification.name

    let client: ServiceClient
    /// A maildir, a folder of `.eml` files, or a file with one `Message-ID` per line.
    let path: String
    let allowsRepeats: Bool

    package init(client: ServiceClient, path: String, allowsRepeats: Bool) {
        (self.client, self.path, self.allowsRepeats) = (client, path, allowsRepeats)
    }

    package func run(_ report: inout AuditReport) async throws {
        // The receipts are read first, because each is written after its email.
        let events = try await eventsWithMessage()
        let counts = try mailsByEvent()
        for event in events where counts[event] != 1 {
            let order = try await client.event(event.description)?.subject
            if let count = counts[event] {
                let detail = "\(count) emails have the Message-ID of event \(event)"
                report.add(.repeated, Self.service, order, detail, isAllowed: allowsRepeats)
            } else {
                report.add(.missing, Self.service, order, "event \(event) has a receipt, but no email")
            }
        }
        // A confirmation has the id of the event that caused it, which depends on `notification.confirm`.
        for try await page in client.eventPages(EventQuery(type: Order.Reserved.eventType)) {
            for event in page.events {
                let ids = [event.id, event.createdEventID ?? ""]
                guard ids.allSatisfy({ UUIDv7($0).flatMap { counts[$0] } != nil }) else { continue }
                let detail = "both order.created and order.reserved have caused a confirmation"
                report.add(.repeated, Self.service, event.subject, detail, isAllowed: allowsRepeats)
            }
        }
    }

    private func eventsWithMessage() async throws -> [UUIDv7] {
        var events: [UUIDv7] = []
        for try await page in client.receiptPages(of: Self.service) {
            for receipt in page.receipts {
                let isSent = UnsentMessage(result: receipt.detail) == nil
                // The receipt of a canceled job is `rejected`.
                if isSent, receipt.state == ReportedState.done.rawValue, let id = UUIDv7(receipt.eventId) {
                    events.append(id)
                }
            }
        }
        return events
    }

    private func mailsByEvent() throws(CommandError) -> [UUIDv7: Int] {
        let files = FileManager.default
        let maildir = ["new", "cur"].compactMap { try? files.contentsOfDirectory(atPath: "\(path)/\($0)") }
        guard
            let names = (maildir.isEmpty ? try? files.contentsOfDirectory(atPath: path) : maildir.flatMap(\.self))
                ?? files.contents(atPath: path)
                .map({ String(decoding: $0, as: UTF8.self).split(whereSeparator: \.isNewline).map(String.init) })
        else { throw .settings("\(path) cannot be read.") }
        return names.compactMap { UUIDv7(String($0.drop { $0 == "<" || $0.isWhitespace }.prefix(36))) }
            .reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }
}
