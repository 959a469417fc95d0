extension String {
    /// Whether any byte of the UTF-8 satisfies the condition. `utf8.contains` is slow enough to show in `Config/bench cost`.
    @inlinable
    package func containsByte(where condition: (UInt8) -> Bool) -> Bool {
        let bytes: Span<UInt8> = utf8.span
        for index in bytes.indices where condition(bytes[index]) { return true }
        return false
    }
}
