import FoundationEssentials
import Glibc
package import OrderEvents
import SMTP

/// An email as RFC 5322 describes it, with CR LF at the end of each line.
///
/// It is in ASCII, except for the part before the `@` of an address. No value can add a header or a recipient.
package struct Mail: Sendable {
    /// Quoted-printable text never contains `=_`, so it cannot contain this boundary.
    private static let boundary = "=_part"

    let sender: MailAddress
    let recipient: MailAddress
    package let content: String

    /// - Parameter id: Mail programs discard a second email with the same id.
    package init(
        id: String,
        from sender: Mailbox,
        to recipient: Mailbox,
        subject: String,
        text: String,
        html: String?,
        at time: Timestamp
    ) {
        (self.sender, self.recipient) = (sender.address, recipient.address)
        var lines = [
            "Date: \(Self.date(time))",
            "From: \(sender.header)",
            "To: \(recipient.header)",
            "Subject: \(MailHeader.encoded(subject, after: "Subject: ".count))",
            "Message-ID: <\(Self.safeID(id))@\(sender.address.domain)>",
            "Auto-Submitted: auto-generated",
            "MIME-Version: 1.0",
        ]
        let text = Self.part("text/plain", text)
        if let html {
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

    /// The id if it can be used in a file name, a `Message-ID` and an HTTP header; otherwise its digest.
    package static func safeID(_ id: String) -> String {
        id.wholeMatch(of: /[A-Za-z0-9_\-]{1,120}/) != nil ? id : Hex.text(Digest.sha256(Array(id.utf8)))
    }

    private static func part(_ type: String, _ text: String) -> [String] {
        [
            "Content-Type: \(type); charset=utf-8", "Content-Transfer-Encoding: quoted-printable", "",
            quotedPrintable(text),
        ]
    }

    /// `Fri, 02 Jan 2026 03:04:05 +0000`.
    static func date(_ time: Timestamp) -> String {
        var seconds = time_t(time.seconds)
        var parts = unsafe tm()
        unsafe gmtime_r(&seconds, &parts)
        // The names are English unless the program calls setlocale(3), which ours do not.
        var text = [UInt8](repeating: 0, count: 32)
        let length = unsafe strftime(&text, text.count, "%a, %d %b %Y %T +0000", &parts)
        return String(decoding: text.prefix(length), as: UTF8.self)
    }

    /// RFC 2045, section 6.7. libcurl encodes this only during a transfer, but an email can also go to a file.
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
