import ServiceKit
import Testing

@Suite("Text in the commands that the tools print")
struct ShellQuotingTests {
    @Test(
        "a shell reads it as one word",
        arguments: [("WEB-1", "WEB-1"), ("#1", "'#1'"), ("a'b", #"'a'\''b'"#), ("'\u{301};", "''\\''\u{301};'")]
    )
    func quoted(text: String, expected: String) {
        #expect(text.shellQuoted == expected)
    }
}
