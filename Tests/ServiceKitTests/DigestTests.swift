import ServiceKit
import TestSupport
import Testing

@Suite("Message digests", .withoutDatabase)
struct DigestTests {
    @Test(
        "SHA-256 as in FIPS 180-4",
        arguments: [
            ("", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
            ("abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
        ]
    )
    func sha256(text: String, digest: String) {
        #expect(Hex.text(Digest.sha256(Array(text.utf8))) == digest)
    }

    @Test("HMAC-SHA-256 as in RFC 4231, test cases 2 and 6")
    func hmac() {
        let short = Digest.hmacSHA256(Array("what do ya want for nothing?".utf8), key: Array("Jefe".utf8))
        #expect(Hex.text(short) == "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843")
        let long = Digest.hmacSHA256(
            Array("Test Using Larger Than Block-Size Key - Hash Key First".utf8),
            key: [UInt8](repeating: 0xAA, count: 131)
        )
        #expect(Hex.text(long) == "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54")
        #expect(Digest.hmacSHA256([], key: []).count == 32)
    }

    @Test("digests are compared in full")
    func comparing() {
        #expect(Digest.isEqual([1, 2], [1, 2]) && Digest.isEqual([], []))
        #expect(!Digest.isEqual([1, 2], [1, 3]) && !Digest.isEqual([1, 2], [1]))
    }

    @Test("hexadecimal text is read in both cases, and refused if it is malformed")
    func hexadecimal() {
        #expect(Hex.bytes("00fFa1") == [0, 255, 161])
        #expect(Hex.bytes("") == [])
        for text in ["0", "0g", "+1", " 1", "é"] { #expect(Hex.bytes(text) == nil) }
    }
}
