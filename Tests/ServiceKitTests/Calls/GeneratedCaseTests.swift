import FoundationEssentials
import TestSupport
import Testing

@Suite("Generated combinations of servers, events and workers", .serialized, .withoutDatabase)
struct GeneratedCaseTests {
    /// `CALL_CASES` selects another number of cases.
    @Test("every event makes progress, and good events wait little longer than with a plain worker")
    func properties() async {
        let count = UInt64(ProcessInfo.processInfo.environment["CALL_CASES"] ?? "") ?? 100
        for seed in 1...count {
            let generated = GeneratedCase(seed: seed)
            #expect(generated.violations() == [], "\(generated)")
            // Other tests share this thread.
            await Task.yield()
        }
    }

    /// After a change of the generator, find a seed whose description has these parts again.
    @Test(
        "so do the cases that need a rule of their own",
        arguments: [
            (287, "greylisting", ["1 × email, endless", "0..<50 greylisted(20"]),
            (
                145, "deferred recipients before good ones",
                ["1 × email, endless", "20..<59 refused(recipientDeferred)"]
            ),
            (142, "one failure in a backlog", ["3 × webhooks, endless", "; 0..<1 refusedOnce(server)"]),
            (
                102_848, "a good event among bad ones that return in the same order",
                ["1 × webhooks, steady of 6", "0..<5 refused(server); outage"]
            ),
            (1_572, "the same after many failures", ["1 × carrier, sparse of 10", "1..<10 refused(content); outage"]),
        ] as [(UInt64, String, [String])]
    )
    func known(seed: UInt64, name: String, parts: [String]) {
        let generated = GeneratedCase(seed: seed)
        let description = generated.description.replacing("ServiceKit.CallFailure.Kind.", with: "")
        for part in parts { #expect(description.contains(part), "the seed no longer generates: \(name)") }
        #expect(generated.violations() == [])
    }
}
