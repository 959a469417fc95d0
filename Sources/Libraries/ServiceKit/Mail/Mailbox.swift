package import SMTP

/// An email address with an optional name.
package struct Mailbox: Sendable {
    package var name: String
    let address: MailAddress

    package init(name: String = "", address: MailAddress) {
        self.name = name
        self.address = address
    }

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
    package init?(_ text: String) {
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
