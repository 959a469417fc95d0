import OrderEvents
import ServiceKit

/// The orders in a JSON Lines file, each with an idempotency key that is the same in every run.
package struct OrderFile {
    package enum Entry: Equatable {
        case order(body: [UInt8], key: String)
        case invalid(reason: String)
    }

    /// The limit of `POST /orders`.
    private static let maxLineLength: Int = 1 << 20

    package private(set) var lines: LineReader
    /// How often each content has occurred so far, by its digest.
    private var occurrences: [[UInt8]: Int] = [:]

    /// - Parameter read: Returns the next bytes, or none at the end.
    package init(read: @escaping () throws -> [UInt8]) {
        lines = LineReader(limit: Self.maxLineLength, read: read)
    }

    /// The next line that is not blank, or nil at the end.
    package mutating func next() throws -> Entry? {
        while let line = try lines.next() {
            switch line {
            case .tooLong: return .invalid(reason: "The line is longer than 1 MiB.")
            case .invalidEncoding: return .invalid(reason: "The line is not UTF-8. Save the file as UTF-8.")
            case .text(let bytes):
                if bytes.contains(where: { $0 != 0x20 && $0 != 0x09 }) { return entry(for: bytes) }
            }
        }
        return nil
    }

    private mutating func entry(for bytes: [UInt8]) -> Entry {
        let rule = "Each line must be one JSON object."
        guard bytes.first != UInt8(ascii: "[") else {
            return .invalid(reason: "\(rule) To convert an array, use: jq -c '.[]'")
        }
        let json: JSONValue
        do {
            json = try JSONValue(bytes)
        } catch {
            return .invalid(reason: "\(error.reason.replacing("The body", with: "The line")) \(rule)")
        }
        guard json.object != nil else { return .invalid(reason: rule) }
        // Never change how a key is derived: a file from before the change would be placed again.
        let digest = Digest.sha256(json.normalized.bytes)
        let occurrence = occurrences[digest, default: 0] + 1
        occurrences[digest] = occurrence
        return .order(body: bytes, key: "file-\(Hex.text(digest))-\(occurrence)")
    }
}
