import ArgumentParser

/// Parses an argument that can be any text, such as a reference or a SKU.
///
/// It refuses a URL with a login, because the command would send the password to a server and print it.
@Sendable func textArgument(_ text: String) throws -> String {
    // A password can contain an unescaped slash.
    let login = #/(?s)://[^/]*(@|:.*@)/#.matchingSemantics(.unicodeScalar)
    // The parser's message quotes the argument, which `OrderCtl.hidingURLs` then hides.
    guard !text.contains(login) else { throw ValidationError("must not be a URL with a login") }
    return text
}
