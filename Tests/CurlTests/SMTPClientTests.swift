import Testing

@testable import SMTP

/// `NotificationSMTPTests` in EndToEndTests sends emails to a real server.
@Suite("SMTP client")
struct SMTPClientTests {
    private func dialogue(
        to recipient: String = "a@b.example",
        login: String = "",
        extensions: SMTPExtensions = SMTPExtensions()
    ) throws -> SMTPDialogue {
        let mail = SMTPMail(
            from: try #require(MailAddress("shop@x.example")),
            to: try #require(MailAddress(recipient)),
            Array("Subject: Hi\r\n\r\n".utf8)
        )
        return SMTPDialogue(mail, try #require(SMTPServer(url: "smtp://\(login)mail.example")), extensions)
    }

    @Test(
        "a failure is classified by the reply and by the command that it follows",
        arguments: [
            (["451"], SMTPError.Kind.unavailable), (["550"], .unavailable), (["530"], .unavailable),
            ([], .unavailable),
            (["250", "450"], .deferred), (["250", "550"], .rejected), (["250", "421"], .unavailable),
            (["250", "554"], .rejected), (["250", "553"], .rejected),
            (["250", "250", "451"], .deferred), (["250", "250", "554"], .rejected),
            (["250", "250"], .unavailable), (["250", "250", "354", "432"], .unavailable),
            (["250", "250", "354", "451"], .deferred), (["250", "250", "354", "552"], .rejected),
            (["250", "250", "354", "535"], .rejected), (["250", "250", "354", "421"], .unavailable),
            (["250", "250", "354"], .outcomeUnknown),
        ]
    )
    func classification(replies: [String], kind: SMTPError.Kind) throws {
        let dialogue = try dialogue()
        #expect(dialogue.begin())
        for reply in replies {
            dialogue.receive("\(reply)-first line\r\n")
            dialogue.receive("\(reply) last line\r\n")
        }
        if replies.contains("354") { #expect(dialogue.nextPiece(1_000).count == 15) }
        #expect(dialogue.error("closed").kind == kind)
    }

    @Test("until libcurl has read the whole content, the server cannot have accepted the email")
    func partialContent() throws {
        let dialogue = try dialogue()
        #expect(dialogue.begin())
        for reply in ["250 ok", "250 ok", "354 go"] { dialogue.receive(reply) }
        _ = dialogue.nextPiece(14)
        #expect(dialogue.error("closed").kind == .unavailable)
        _ = dialogue.nextPiece(1)
        #expect(dialogue.error("closed").kind == .outcomeUnknown)
    }

    @Test("an error quotes all lines of a refusal, without addresses, parts of the recipient's, or the login")
    func quotation() throws {
        let dialogue = try dialogue(
            to: "jo@b.example",
            login: "shop-7:s3cret@",
            extensions: SMTPExtensions(hasLogin: true)
        )
        #expect(dialogue.begin())
        let refusal = [
            "554-5.7.1 <x@y.example>: Jo at B.example\r\n", "554 5.7.1 job of shop-7:s3cret\u{1B}blocked\r\n",
        ]
        for line in ["250 ok"] + refusal + ["221 bye"] { dialogue.receive(line) }
        let expected = "the mail server refused a recipient (554 5.7.1 … … at … job of … blocked)"
        #expect(dialogue.error("").description == expected)
    }

    @Test("the refusal of an address has the status codes, but no part of the address")
    func privacy() throws {
        for (reply, expected) in [
            ("550 5.1.1 <a@b.example> no such user", "550 5.1.1"), ("550 a.b.example is unknown", "550 … is unknown"),
        ] {
            let dialogue = try dialogue()
            #expect(dialogue.begin())
            dialogue.receive("250 ok")
            dialogue.receive(reply)
            #expect(dialogue.error("").description == "the mail server refused a recipient (\(expected))")
        }
    }

    @Test("only the extensions that the server offers after STARTTLS are used")
    func extensions() throws {
        var dialogue = try dialogue(to: "jürgen@b.example", login: "me:secret@")
        for line in ["220 hello", "250-mail.example", "250-SMTPUTF8", "250 STARTTLS", "220 go"] {
            dialogue.receive(line)
        }
        for line in ["250-mail.example", "250 AUTH PLAIN", "235 ok"] { dialogue.receive(line) }
        #expect(!dialogue.begin())
        #expect(!dialogue.isConnectionReused)
        #expect(dialogue.error("").kind == .unsupportedAddress)
        // A later mail over the same connection.
        dialogue = try self.dialogue(login: "me:secret@", extensions: dialogue.extensions)
        #expect(dialogue.begin())
        #expect(dialogue.isConnectionReused)
        dialogue = try self.dialogue(login: "me:secret@")
        #expect(!dialogue.begin())
        #expect(dialogue.error("").kind == .unavailable)
    }

    @Test("the URL of a server contains host, port and login")
    func urls() throws {
        let plain = try #require(SMTPServer(url: "smtp://mail.example"))
        #expect(plain.url == "smtp://mail.example:587")
        #expect(!plain.isSMTPS && plain.login == nil)
        #expect(SMTPServer(url: "smtps://mail.example/")?.url == "smtps://mail.example:465")
        #expect(SMTPServer(url: "smtp://müller.example")?.host == "xn--mller-kva.example")
        #expect(SMTPServer(url: "smtp://[::1]:2525")?.url == "smtp://[::1]:2525")
        let login = try #require(SMTPServer(url: "smtp://u@x%3A:p@/%25@h:25"))
        #expect(login.login?.user == "u@x:" && login.login?.password == "p@/%")
        #expect(login.url == "smtp://h:25")
    }

    @Test(
        "an invalid URL is refused",
        arguments: [
            "", "mail.example", "http://h", "smtp://", "smtp://h:0", "smtp://h:65536", "smtp://h:x",
            "smtp://u@h",
            "smtp://:p@h", "smtp://u:%zz@h", "smtp://u:%0a@h", "smtp://h/a/b", "smtp://h/a%0d", "smtp://h?x",
            "smtp://a b",
            "smtp://h\r\nx", "smtp://[]", "smtp://[::1", "smtp://a:b:25",
            "smtp://\(String(repeating: "h", count: 254))",
            "smtp://h\u{9D}x", "smtp://h\u{202E}x",
        ]
    )
    func invalidURLs(url: String) {
        #expect(SMTPServer(url: url) == nil)
    }

    @Test(
        "the domain of an address is converted to ASCII, which every mail server accepts",
        arguments: [
            ("müller-straße.de", "xn--mller-strae-46a18a.de"), ("MÜLLER.DE", "xn--mller-kva.de"),
            ("u\u{308}ber.example", "xn--ber-goa.example"), ("例え.jp", "xn--r8jz45g.jp"),
            ("उदाहरण.परीक्षा", "xn--p1b6ci4b4b3a.xn--11b5bs3a9aj6g"), ("shop.example", "shop.example"),
        ]
    )
    func domains(name: String, ascii: String) {
        #expect(MailAddress("jürgen@\(name)")?.text == "jürgen@\(ascii)")
    }

    @Test(
        "an address that could change a header or a command is refused",
        arguments: [
            "a@b>\r\nRCPT TO:<c@d", "a@b\r\nBcc: c@d", "a@b\n", "a@b, c@d", "a@b;c@d", "<a@b>", "a b@c",
            "a@b@c", "@b",
            "a@", "ab", "", "a@b\u{0}", "\"a\"@b", "a\u{2028}@b", "a\u{202E}b@c", "a@b\u{FEFF}", "a>RCPT@b",
            "a\t@b",
            "a\u{85}@b", "a@-ü-.de", "a@b，c.example", "a@\(String(repeating: "ü", count: 64)).de",
            String(repeating: "a", count: 254) + "@b",
        ]
    )
    func invalidAddresses(address: String) {
        #expect(MailAddress(address) == nil)
    }
}
