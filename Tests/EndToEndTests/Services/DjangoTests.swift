import FoundationEssentials
import TestSupport
import Testing

@Suite("The backend for Django's tasks", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct DjangoTests {
    /// `Tests/Scripts/django-6` sets the variable.
    private let python: String = ProcessInfo.processInfo.environment["TEST_PYTHON"] ?? Scenario.pythonWithPackages

    @Test("the guide's code and commands work in a new project")
    func guide() async throws {
        try await Scenario.run("django_guide", python: python)
    }

    @Test("each committed task runs once, despite failures, kills and a hung order service")
    func faults() async throws {
        try await Scenario.run("django_faults", python: python)
    }

    @Test("the backend follows its rules for unusual input, settings and responses")
    func rules() async throws {
        try await Scenario.run("django_rules", python: python)
    }
}
