import TestSupport
import Testing

@testable import Operations

@Suite("What doctor reports about database errors", .withoutDatabase)
struct DoctorDatabaseTests {
    private func findings(_ ages: [String: Double], check: String = "inventory") -> [Finding] {
        let lines = ages.map { "database_last_error_age_seconds{kind=\"\($0.key)\"} \($0.value)\n" }
        let metrics = MetricSamples("# TYPE database_last_error_age_seconds gauge\nother 1\n" + lines.joined())
        return Finding.databaseErrors(
            in: metrics,
            of: "inventory-worker-2",
            log: "the log of inventory-worker-2",
            check: check
        )
    }

    @Test(
        "an error is a problem for as many seconds as its kind requires",
        arguments: [
            ("misuse", 60.0), ("unsupported", 60), ("corrupt", 60), ("busy", 5), ("conflict", 5), ("full", 5),
            ("readOnly", 5), ("unavailable", 5), ("outcomeUnknown", 5), ("ofLaterVersion", 5),
        ]
    )
    func window(kind: String, seconds: Double) {
        for age in [0, seconds] { #expect(findings([kind: age]).map(\.state) == [.problem]) }
        #expect(findings([kind: seconds + 0.1]).isEmpty)
    }

    @Test("a violated constraint is a problem only in the order service")
    func healthy() {
        #expect(findings([:]).isEmpty)
        #expect(findings(["constraint": 0]).isEmpty)
        #expect(findings(["constraint": 0], check: "order service").map(\.state) == [.problem])
    }

    @Test("the problem names the instance, the meaning of the error, and the log")
    func text() {
        let found = findings(["full": 2.5, "busy": 90])
        #expect(found.map(\.detail) == ["inventory-worker-2 had a database error (full) 2 s ago: the disk is full"])
        #expect(found.first?.remedy?.contains("the log of inventory-worker-2") == true)
    }
}
