import COpenSSL
import OrderEvents

/// Message digests by OpenSSL.
public enum Digest {
    private static let missing = "OpenSSL does not provide SHA-256; check its configuration file"

    /// SHA-256, 32 bytes.
    public static func sha256(_ bytes: [UInt8]) -> [UInt8] {
        var digest = [UInt8](repeating: 0, count: Int(SHA256_DIGEST_LENGTH))
        let hasResult = unsafe SHA256(bytes, bytes.count, &digest) != nil
        precondition(hasResult, missing)
        return digest
    }

    /// HMAC-SHA-256, 32 bytes.
    public static func hmacSHA256(_ bytes: [UInt8], key: [UInt8]) -> [UInt8] {
        var code = [UInt8](repeating: 0, count: Int(SHA256_DIGEST_LENGTH))
        let hasResult = unsafe HMAC(EVP_sha256(), key, Int32(key.count), bytes, bytes.count, &code, nil) != nil
        precondition(hasResult, missing)
        return code
    }

    /// Compares digests in constant time, so that the duration reveals nothing about a secret.
    public static func isEqual(_ left: [UInt8], _ right: [UInt8]) -> Bool {
        unsafe left.count == right.count && CRYPTO_memcmp(left, right, left.count) == 0
    }
}

/// Bytes as hexadecimal text.
public enum Hex {
    /// Two digits per byte, in lower case.
    public static func text(_ bytes: some Sequence<UInt8>) -> String {
        bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    }

    /// Parses two digits per byte, in upper or lower case; nil for any other text.
    package static func bytes(_ text: some StringProtocol) -> [UInt8]? {
        let digits = text.utf8.compactMap(\.hexDigitValue)
        guard digits.count == text.utf8.count, digits.count.isMultiple(of: 2) else { return nil }
        return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
    }
}
