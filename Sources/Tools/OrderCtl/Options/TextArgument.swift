import ArgumentParser
import ServiceKit

/// Parses a filter or a name. It refuses an empty one, because a script's unset variable must not select everything.
@Sendable func nonEmptyArgument(_ text: String) throws -> String {
    guard !text.withoutOuterSpaces.isEmpty else {
        throw ValidationError("must not be empty; give it a value, or omit it if it is optional")
    }
    return text
}

/// Like ``nonEmptyArgument(_:)``, for an argument that a server receives, such as a reference or a SKU.
///
/// It also refuses a URL with a login, because the command would send the password to the server and print it.
@Sendable func textArgument(_ text: String) throws -> String {
    // A password can contain an unescaped slash.
    let login = #/(?s)://[^/]*(@|:.*@)/#.matchingSemantics(.unicodeScalar)
    // The parser's message quotes the argument, which `OrderCtl.hidingURLs` then hides.
    guard !text.contains(login) else { throw ValidationError("must not be a URL with a login") }
    return try nonEmptyArgument(text)
}
