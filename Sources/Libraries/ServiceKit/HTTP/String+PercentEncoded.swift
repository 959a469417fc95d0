// FoundationEssentials lacks this call. GRDB and Yams already link Foundation into every program that uses ServiceKit.
import Foundation

private let unreserved = CharacterSet(
    charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~"
)

extension String {
    /// The text as a path segment or a query value: everything but unreserved characters is escaped (RFC 3986, section
    /// 2.3).
    package var percentEncoded: String {
        // The call fails only for invalid Unicode, which a `String` cannot contain.
        addingPercentEncoding(withAllowedCharacters: unreserved) ?? ""
    }
}
