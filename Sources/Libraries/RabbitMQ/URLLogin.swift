/// The percent-decoded `user:password@` of a URL.
public struct URLLogin: Sendable {
    /// The part before the first colon.
    public let user: String
    /// The part after the first colon, a secret; `nil` without a colon.
    public let password: String?

    /// Removes the login from the text that follows `scheme://`; `nil` if there is no `@`.
    ///
    /// The last `@` ends the login. RFC 3986 ends it at the first `/`, `?` or `#`; if the password contains one of
    /// these characters unencoded, a part of the password would be used as the host.
    /// - Parameters:
    ///   - rest: The URL without its scheme; afterwards, the part that begins with the host.
    ///   - delimiters: The characters that must be percent-encoded in a login.
    /// - Throws: ``EndpointError``, which names the characters to encode and contains no other part of the URL.
    public init?(takenFrom rest: inout Substring, delimiters: String) throws(EndpointError) {
        // Unicode scalars, because a combining mark after a delimiter forms one Character with it.
        guard let at = rest.unicodeScalars.lastIndex(of: "@") else { return nil }
        let login = rest[..<at]
        var marks = delimiters.unicodeScalars.filter { login.unicodeScalars.contains($0) }
        if Self.percentDecoded(login) == nil { marks.append("%") }
        guard marks.isEmpty else {
            let names = marks.map(String.init).joined(separator: " and ")
            let codes = marks.map { "%" + String($0.value, radix: 16, uppercase: true) }
                .joined(separator: " and ")
            // The last @ may also belong to the path.
            let path = marks.contains("/") ? ", and @ after the host (%40)" : ""
            throw EndpointError(description: "percent-encode \(names) in user and password (\(codes))\(path)")
        }
        let colon = login.unicodeScalars.firstIndex(of: ":")
        user = try Self.decoded(login[..<(colon ?? login.endIndex)], part: "the user")
        password = try colon.map { colon throws(EndpointError) in
            try Self.decoded(login[login.unicodeScalars.index(after: colon)...], part: "the password")
        }
        rest = rest[rest.unicodeScalars.index(after: at)...]
    }

    static func decoded(_ text: Substring, part: String) throws(EndpointError) -> String {
        guard let bytes = percentDecoded(text) else {
            throw EndpointError(description: "percent-encode % in \(part) (%25)")
        }
        guard let decoded = String(validating: bytes, as: UTF8.self) else {
            throw EndpointError(description: "\(part) is not UTF-8")
        }
        return decoded
    }

    /// Returns `nil` if a `%` is not followed by two hexadecimal digits.
    ///
    /// `URLComponents` and libcurl accept such a `%`, and `removingPercentEncoding` needs all of Foundation.
    package static func percentDecoded(_ text: Substring) -> [UInt8]? {
        var bytes: [UInt8] = []
        var rest = text.utf8[...]
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "%") else {
                bytes.append(byte)
                continue
            }
            let digits = rest.prefix(2)
            // UInt8(_:radix:) alone accepts a sign.
            guard digits.count == 2, digits.allSatisfy({ Unicode.Scalar($0).properties.isASCIIHexDigit }),
                let code = UInt8(String(decoding: digits, as: UTF8.self), radix: 16)
            else { return nil }
            bytes.append(code)
            rest = rest.dropFirst(2)
        }
        return bytes
    }
}
