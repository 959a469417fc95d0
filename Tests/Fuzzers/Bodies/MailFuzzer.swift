import FoundationEssentials
import OrderEvents

@testable import NotificationWorker
@testable import SMTP
@testable import ServiceKit

/// Text from customers and shops that becomes part of an email, a page, a webhook's JSON or a log line.
enum MailFuzzer {
    static func run(_ bytes: [UInt8]) throws {
        var feed = ByteFeed(bytes)
        let (name, subject, eventID, address) = (feed.optionalText(), feed.text(), feed.text(), feed.text())
        let text = String(decoding: feed.remainder(), as: UTF8.self)
        let message = Message(
            eventID: eventID,
            orderID: "order",
            customerID: "1",
            channel: .email,
            address: address,
            name: name,
            language: "en",
            subject: subject,
            text: text,
            html: HTMLText.escaped(text),
            composedAt: Timestamp(milliseconds: 0),
            announcement: Announcement("", title: "")
        )
        guard let sender = Mailbox("Shop <shop@shop.example>") else { return }
        if let mail = Mail(message, from: sender) { try checkMail(mail) }
        try checkEscapes(text)
        let isFileName = message.safeID.utf8.count <= 120 && !message.safeID.contains { "/.".contains($0) }
        try require(isFileName, "file name \(message.safeID)")
        try require(!PhoneNumber.isPlausible(text) || text.utf8.count <= 32, "a long number")
    }

    private static let headers = [
        "Date", "From", "To", "Subject", "Message-ID", "Auto-Submitted", "MIME-Version", "Content-Type",
    ]

    private static func checkMail(_ mail: Mail) throws {
        let lines = mail.content.split(separator: "\r\n", omittingEmptySubsequences: false)
        try require(lines.allSatisfy { !$0.utf8.contains(10) && !$0.utf8.contains(13) }, "a lone CR or LF")
        try require(lines.allSatisfy { $0.utf8.count <= 998 && !$0.utf8.contains(0) }, "a long line, or NUL")
        let head = lines.prefix { !$0.isEmpty }
        let names = head.filter { !$0.hasPrefix(" ") }.map { String($0.prefix { $0 != ":" }) }
        try require(names == headers, "other headers: \(names)")
        // Outside quotation marks there are only encoded words and the one address.
        let to = head.drop { !$0.hasPrefix("To:") }.prefix { $0.hasPrefix("To:") || $0.hasPrefix(" ") }
            .joined()
        let isOne = to.utf8.count { $0 == 0x40 } == 1 && !to.utf8.contains(0x2C)
        try require(to.contains("\"") || isOne, "several addresses: \(to)")
        let address = mail.recipient.text
        try require(
            address.utf8.count { $0 == 0x40 } == 1 && !address.utf8.contains { $0 <= 0x20 || $0 == 0x3E },
            address
        )
    }

    private static func checkEscapes(_ text: String) throws {
        let html = HTMLText.escaped(text)
        try require(
            !html.unicodeScalars.contains { "<>\"'".unicodeScalars.contains($0) },
            "an HTML character is not escaped"
        )
        let json = try? JSONDecoder().decode(String.self, from: Data("\"\(Escape.json(text))\"".utf8))
        try require(json.map { $0.utf8.elementsEqual(text.utf8) } ?? false, "JSON changes the text")
        try requireOneLine(String(LogText.escaped(text).prefix(100)), "a log line")
        let encoded = Mail.quotedPrintable(text)
        try require(encoded.utf8.allSatisfy { $0 < 0x7F }, "not ASCII")
        let lines = encoded.split(separator: "\r\n", omittingEmptySubsequences: false)
        try require(lines.allSatisfy { $0.utf8.count <= 76 }, "a line of more than 76 characters")
    }
}
