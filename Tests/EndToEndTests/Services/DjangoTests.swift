import TestSupport
import Testing

@Suite("The backend for Django's tasks", .serialized, .broker, .tags(.core))
struct DjangoTests {
    @Test("the guide's code and commands work in a new project")
    func guide() async throws {
        try await Scenario.run("django_guide", python: Scenario.pythonWithPackages)
    }

    @Test("each committed task runs once, despite failures, kills and a hung order service")
    func faults() async throws {
        try await Scenario.run("django_faults", python: Scenario.pythonWithPackages)
    }

    @Test("the backend follows its rules for unusual input, settings and responses")
    func rules() async throws {
        try await Scenario.run("django_rules", python: Scenario.pythonWithPackages)
    }
}
