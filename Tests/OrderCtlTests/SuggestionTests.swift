import Operations
import Testing

@testable import OrderCtl

@Suite("Suggestions for misspelled names")
struct SuggestionTests {
    @Test(
        "a misspelled command gives the nearest one",
        arguments: [
            ("docter", "orderctl doctor"), ("docter --json", "orderctl doctor"), ("jobs lst", "orderctl jobs list"),
            ("dead-letter list", "orderctl dead-letters"), ("topology aply x", "orderctl topology apply"),
            ("status", "orderctl doctor"),
            ("frobnicate", nil), ("doctor x", nil), ("stock up 2", nil), ("jobs list --limit", nil), ("-up", nil),
        ] as [(String, String?)]
    )
    func command(arguments: String, expected: String?) {
        #expect(OrderCtl.intendedCommand(in: arguments.split(separator: " ").map(String.init)) == expected)
    }

    @Test(
        "a misspelled service, or the name of its worker, gives the service",
        arguments: ["inventry", "inventory-worker", "inventory-worker-2"]
    )
    func service(name: String) {
        #expect(serviceSuggestion(for: name, among: ["analytics", "inventory"]) == " Did you mean inventory?")
        #expect(serviceSuggestion(for: name, among: ["analytics"]) == "")
    }
}
