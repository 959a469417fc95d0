import Foundation
import OrderEvents
import TestSupport
import Testing

@testable import NotificationWorker
@testable import SMTP
@testable import ServiceKit

private func message(
    to address: String? = nil,
    name: String? = nil,
    subject: String = "Order Confirmation",
    text: String = "Your order of $1999.98 has been confirmed!",
    html: String? = nil,
    eventID: String = "0190a8c0-1111-7000-8000-000000000002"
) -> Message {
    Message(
        eventID: eventID,
        orderID: "o1",
        customerID: "123",
        channel: .email,
        address: address,
        name: name,
        language: "en",
        subject: subject,
        text: text,
        html: html,
        composedAt: Timestamp(milliseconds: 1_767_323_045_678),
        announcement: Announcement("", title: "")
    )
}

private func content(
    _ message: Message,
    from sender: String = "Orders <orders@shop.example>"
) throws -> String {
    let sender = try #require(Mailbox(sender))
    return try #require(Mail(message, from: sender)).content
}

@Suite("Emails", .withoutDatabase)
struct MailTests {
    @Test(
        "quotation marks around the sender's name are not a part of it",
        arguments: [
            (#""Shop, Inc." <a@b.example>"#, "Shop, Inc."),
            (#""The \"A\" \\ Läden"<a@b.example>"#, #"The "A" \ Läden"#),
            (#""A" and "B" <a@b.example>"#, #""A" and "B""#), (#""" <a@b.example>"#, ""),
        ]
    )
    func quotedSender(text: String, name: String) {
        #expect(Mailbox(text)?.name == name)
    }

    @Test("an email without HTML")
    func plain() throws {
        #expect(
            try content(message()) == """
                Date: Fri, 02 Jan 2026 03:04:05 +0000\r
                From: "Orders" <orders@shop.example>\r
                To: "user 123" <user-123@customers.invalid>\r
                Subject: Order Confirmation\r
                Message-ID: <0190a8c0-1111-7000-8000-000000000002@shop.example>\r
                Auto-Submitted: auto-generated\r
                MIME-Version: 1.0\r
                Content-Type: text/plain; charset=utf-8\r
                Content-Transfer-Encoding: quoted-printable\r
                \r
                Your order of $1999.98 has been confirmed!\r

                """
        )
    }

    @Test("an email with HTML has two parts, and no text can end a part")
    func alternatives() throws {
        #expect(
            try content(message(text: "Größe --=_part\n--=_part--", html: "<p>Größe</p>"))
                .hasSuffix(
                    """
                    MIME-Version: 1.0\r
                    Content-Type: multipart/alternative; boundary="=_part"\r
                    \r
                    --=_part\r
                    Content-Type: text/plain; charset=utf-8\r
                    Content-Transfer-Encoding: quoted-printable\r
                    \r
                    Gr=C3=B6=C3=9Fe --=3D_part\r
                    --=3D_part--\r
                    --=_part\r
                    Content-Type: text/html; charset=utf-8\r
                    Content-Transfer-Encoding: quoted-printable\r
                    \r
                    <p>Gr=C3=B6=C3=9Fe</p>\r
                    --=_part--\r

                    """
                )
        )
    }

    @Test(
        "a name cannot add a header or an address",
        arguments: [
            ("Ada Lovelace", "\"Ada Lovelace\" <a@b.example>"),
            ("A\", <x@y>, \\", #""A\", <x@y>, \\" <a@b.example>"#),
            ("Jürgen", "=?utf-8?B?SsO8cmdlbg==?= <a@b.example>"),
            ("=?utf-8?Q?x=40y?=", "=?utf-8?B?PT91dGYtOD9RP3g9NDB5Pz0=?= <a@b.example>"),
            ("x\u{2028}, <y@z>", #""x , <y@z>" <a@b.example>"#),
            ("x\r\nBcc: y@z", #""x  Bcc: y@z" <a@b.example>"#),
        ]
    )
    func names(name: String, expected: String) throws {
        let lines = try content(message(to: "a@b.example", name: name)).components(separatedBy: "\r\n")
        #expect(lines.contains("To: \(expected)"), "\(lines)")
    }

    @Test("a subject cannot add a header")
    func subject() throws {
        let text = try content(message(subject: "Hi\r\nBcc: all@shop.example\nX: y\u{2028}z"))
        #expect(text.contains("\r\nSubject: Hi  Bcc: all@shop.example X: y z\r\n"))
    }

    @Test("long texts and texts outside ASCII are encoded in lines that are not too long")
    func encoding() throws {
        let long = String(repeating: "Bestätigung für Ihre Bestellung 📦 ", count: 6)
        let text = try content(message(to: "a@b.example", subject: long, text: "Größe = 5 \n" + long))
        #expect(text.utf8.allSatisfy { $0 < 0x7F })
        let lines = text.components(separatedBy: "\r\n")
        #expect(lines.allSatisfy { $0.count <= 78 })
        #expect(lines.contains("Gr=C3=B6=C3=9Fe =3D 5=20"))
        let words = text.matches(of: /=\?utf-8\?B\?([A-Za-z0-9+\/=]+)\?=/)
        #expect(words.allSatisfy { $0.output.0.count <= 75 })
        let decoded = words.compactMap { Data(base64Encoded: String($0.output.1)) }
        #expect(decoded.allSatisfy { String(validating: $0, as: UTF8.self) != nil })
        #expect(String(decoding: decoded.reduce(Data(), +), as: UTF8.self) == long)
    }

    @Test("domains are in ASCII in every header; the part before the @ stays as it is")
    func domains() throws {
        let text = try content(message(to: "jürgen@größe.example"), from: "Läden <shop@läden.example>")
        #expect(text.contains("\r\nTo: jürgen@xn--gre-6ka8i.example\r\n"))
        #expect(text.contains(" <shop@xn--lden-loa.example>\r\n"))
        #expect(text.contains("@xn--lden-loa.example>\r\nAuto-Submitted"))
    }

    @Test(
        "dates have the right day of the week",
        arguments: [(0, "Thu, 01 Jan 1970"), (951_782_400, "Tue, 29 Feb 2000")]
    )
    func dates(seconds: Int64, expected: String) {
        #expect(Mail.date(Timestamp(milliseconds: seconds * 1_000)) == "\(expected) 00:00:00 +0000")
    }
}

@Suite("Maildir", .withoutDatabase)
struct FileTransportTests {
    private let directory: TemporaryDirectory
    private let transport: FileTransport

    init() throws {
        directory = try TemporaryDirectory()
        transport = try FileTransport(
            directory: directory.text(of: "mail"),
            sender: #require(Mailbox("orders@shop.example"))
        )
    }

    private func files(_ folder: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory.text(of: "mail/\(folder)"))
    }

    @Test("an email is one file, even if several instances write it at the same time")
    func file() async throws {
        try await withThrowingTaskGroup { [transport] group in
            for _ in 0..<8 { group.addTask { try await transport.send(message()) } }
            try await group.waitForAll()
        }
        let name = "0190a8c0-1111-7000-8000-000000000002.eml"
        #expect(try files("new") == [name])
        #expect(try files("tmp").isEmpty)
        let data = try Data(contentsOf: URL(filePath: directory.text(of: "mail/new/\(name)")))
        #expect(try String(decoding: data, as: UTF8.self) == content(message(), from: "orders@shop.example"))
    }

    @Test("an event id cannot name a file elsewhere")
    func unsafeID() async throws {
        try await transport.send(message(eventID: "../../evil"))
        try await transport.send(message(eventID: String(repeating: "x", count: 300)))
        #expect(try files("new").allSatisfy { $0.count == 68 && $0.hasSuffix(".eml") })
        #expect(try files("new").count == 2)
    }

    @Test("a maildir that cannot be written is an outage; one that cannot be created prevents startup")
    func failures() async throws {
        try FileManager.default.removeItem(atPath: directory.text(of: "mail"))
        let error = await #expect(throws: CallFailure.self) { try await transport.send(message()) }
        #expect(error?.kind == .busy)
        let start = #expect(throws: StartError.self) {
            try FileTransport(directory: "/dev/null/mail", sender: #require(Mailbox("a@b")))
        }
        #expect(start?.explanation.hasPrefix("notification.directory: cannot create /dev/null/mail") == true)
    }

    @Test("an address that is personal data is not part of the error")
    func invalidAddress() async throws {
        let error = await #expect(throws: CallFailure.self) {
            try await transport.send(message(to: "private@x, y@z"))
        }
        #expect(error == .invalidMailAddress)
    }
}
