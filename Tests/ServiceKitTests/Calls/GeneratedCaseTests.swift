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

    @Test(
        "so do the cases that need a rule of their own",
        arguments: [
            (287, "greylisting"), (145, "deferred recipients before good ones"), (142, "one failure in a backlog"),
            (102_848, "a good event among bad ones that return in the same order"),
            (1_572, "the same after many failures"),
        ] as [(UInt64, String)]
    )
    func known(seed: UInt64, name: String) {
        #expect(GeneratedCase(seed: seed).violations() == [])
    }
}
