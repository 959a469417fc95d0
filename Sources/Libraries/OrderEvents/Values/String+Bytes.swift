extension String {
    /// Like `utf8.contains(where:)`, but the compiler can vectorize this loop. Every id passes it several times.
    @inlinable
    package func containsByte(where isMatch: (UInt8) -> Bool) -> Bool {
        let bytes: Span<UInt8> = utf8Span.span
        var matches: UInt8 = 0
        for index in bytes.indices { matches |= isMatch(bytes[index]) ? 1 : 0 }
        return matches != 0
    }
}
