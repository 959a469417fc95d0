import FoundationEssentials
import OrderEvents
import SMTP
import ServiceKit

/// An email as RFC 5322 describes it, with CR LF at the end of each line.
///
/// It is in ASCII, except for the part before the `@` of an address. No value can add a header or a recipient.
struct Mail: Sendable {
    /// Quoted-printable text never contains `=_`, so it cannot contain this boundary.
    private static let boundary = "=_part"

    let recipient: MailAddress
    let content: String

    /// Returns nil if the customer's address is invalid.
    init?(_ message: Message, from sender: Mailbox) {
        // Domains below `invalid` do not exist (RFC 2606). Only emails that stay on this machine have such a recipient.
        let mailbox = message.customerID?.numericID.map { "user-\($0)" } ?? "user"
        let address = message.address ?? "\(mailbox)@customers.invalid"
        guard let recipient = MailAddress(address) else { return nil }
        self.recipient = recipient
        let name =
            message.address == nil ? "user \(message.customerID?.singleLine(limit: 255) ?? "")" : message.name ?? ""
        var lines = [
            "Date: \(Self.date(message.composedAt))",
            "From: \(sender.header)",
            "To: \(Mailbox(name: name, address: recipient).header)",
            "Subject: \(MailHeader.encoded(message.subject, after: "Subject: ".count))",
            "Message-ID: <\(message.safeID)@\(sender.address.domain)>",
            "Auto-Submitted: auto-generated",
            "MIME-Version: 1.0",
        ]
        let text = Self.part("text/plain", message.text)
        if let html = message.html {
            // The last part is the one that mail programs prefer.
            lines += [
                "Content-Type: multipart/alternative; boundary=\"\(Self.boundary)\"", "",
                "--\(Self.boundary)",
            ]
            lines += text + ["--\(Self.boundary)"] + Self.part("text/html", html) + ["--\(Self.boundary)--"]
        } else {
            lines += text
        }
        content = lines.map { $0 + "\r\n" }.joined()
    }

    private static func part(_ type: String, _ text: String) -> [String] {
        [
            "Content-Type: \(type); charset=utf-8", "Content-Transfer-Encoding: quoted-printable", "",
            quotedPrintable(text),
        ]
    }

    /// `Fri, 02 Jan 2026 03:04:05 +0000`.
    static func date(_ time: Timestamp) -> String {
        // 2026-01-02T03:04:05.678Z
        let text = time.text
        let date = text.prefix(10).split(separator: "-")
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        // 1970-01-01 was a Thursday.
        let days = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"]
        let (day, month) = (days[Int(time.milliseconds / 86_400_000 % 7)], months[(Int(date[1]) ?? 1) - 1])
        return "\(day), \(date[2]) \(month) \(date[0]) \(text.dropFirst(11).prefix(8)) +0000"
    }

    /// RFC 2045, section 6.7.
    static func quotedPrintable(_ text: String) -> String {
        let bytes = Array(text.utf8)
        let digits = Array("0123456789ABCDEF".utf8)
        let (cr, lf, equals) = (UInt8(ascii: "\r"), UInt8(ascii: "\n"), UInt8(ascii: "="))
        var result: [UInt8] = []
        var lineStart = 0
        for (index, byte) in bytes.enumerated() {
            let next = index + 1 < bytes.count ? bytes[index + 1] : nil
            if byte == cr, next == lf { continue }
            if byte == cr || byte == lf {
                result += [cr, lf]
                lineStart = result.count
                continue
            }
            // Mail servers may remove a space at the end of a line.
            let isInnerSpace = byte == UInt8(ascii: " ") && next != nil && next != cr && next != lf
            let isPlain = isInnerSpace || (byte > 0x20 && byte < 0x7F && byte != equals)
            // A line has at most 76 characters, including the `=` that continues it.
            if result.count - lineStart + (isPlain ? 1 : 3) > 75 {
                result += [equals, cr, lf]
                lineStart = result.count
            }
            if isPlain {
                result.append(byte)
            } else {
                result += [equals, digits[Int(byte >> 4)], digits[Int(byte & 0xF)]]
            }
        }
        return String(decoding: result, as: UTF8.self)
    }
}

/// An email address with an optional name.
struct Mailbox: Sendable {
    var name = ""
    let address: MailAddress

    /// `"Ada Lovelace" <ada@customers.example>`; a name that is not ASCII is encoded.
    var header: String {
        guard !name.isEmpty else { return address.text }
        let name = name.singleLine()
        // Some mail programs decode `=?` within quotation marks, too.
        guard MailHeader.isPlain(name) else {
            return "\(MailHeader.encoded(name, after: 10)) <\(address.text)>"
        }
        let quoted = name.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
        return "\"\(quoted)\" <\(address.text)>"
    }
}

extension Mailbox {
    /// Reads `local@domain`, `Name <local@domain>` or `"Name" <local@domain>`.
    init?(_ text: String) {
        guard text.hasSuffix(">"), let open = text.lastIndex(of: "<") else {
            guard let address = MailAddress(text) else { return nil }
            self.init(address: address)
            return
        }
        guard let address = MailAddress(String(text[open...].dropFirst().dropLast())) else { return nil }
        var name = text[..<open]
        while name.last == " " { name.removeLast() }
        // A quoted string (RFC 5322, section 3.2.4).
        if let quoted = name.wholeMatch(of: /\s*"((?:[^"\\]|\\.)*)"/) { name = quoted.1.replacing(/\\(.)/) { $0.1 } }
        self.init(name: String(name), address: address)
    }
}

enum MailHeader {
    /// Whether a string can be used in a header as it is; mail programs would decode a string that looks encoded.
    static func isPlain(_ text: String) -> Bool {
        text.utf8.allSatisfy { (0x20..<0x7F).contains($0) } && !text.contains("=?")
    }

    /// The text as encoded words (RFC 2047) if it is long or not plain.
    ///
    /// `indent` is the number of characters before the text on the first line, at most 10.
    static func encoded(_ text: String, after indent: Int) -> String {
        let text = text.singleLine()
        guard !isPlain(text) || indent + text.utf8.count > 78 else { return text }
        // An encoded word has at most 75 characters, 12 of them around the base64 text, and must not split a character.
        var words: [String] = []
        var word = ""
        for scalar in text.unicodeScalars {
            let limit = words.isEmpty ? 36 : 45
            if word.utf8.count + UTF8.width(scalar) > limit {
                words.append(word)
                word = ""
            }
            word.unicodeScalars.append(scalar)
        }
        return (words + [word]).map { "=?utf-8?B?\(Data($0.utf8).base64EncodedString())?=" }
            .joined(separator: "\r\n ")
    }
}

extension Message {
    /// The event's id if it can be used in a file name, a `Message-ID` and an HTTP header; otherwise its digest.
    var safeID: String {
        let isSafe = eventID.wholeMatch(of: /[A-Za-z0-9_\-]{1,120}/) != nil
        return isSafe ? eventID : Hex.text(Digest.sha256(Array(eventID.utf8)))
    }
}
