import FoundationEssentials
import TestSupport
import Testing

@Suite("The steps that orderctl key prints", .serialized, .throttled, .tags(.core))
struct KeyAdviceTests {
    @Test(
        "key names the files of the installation and the other clients, and ends with a check",
        arguments: [
            ("ORDER_EVENTS_CONTAINER", ["file .env", "FULFILLMENT_KEY", "docker compose up --detach"]),
            ("ORDER_EVENTS_DEBIAN", ["order-service.env", "entry local or open", "fulfillment.env", "Prometheus"]),
        ]
    )
    func newKey(variable: String, texts: [String]) async throws {
        let settings = [variable: "1", "HTTP_PORT": "8123"]
        let advice = try await ProgramUnderTest.runOrderctl(["key", "--name", "shop"], environment: settings).error
        for text in texts { #expect(advice.contains(text)) }
        #expect(!advice.contains("Config/"))
        #expect(advice.contains("401") && advice.hasSuffix("curl -i http://127.0.0.1:8123/orders"))
    }

    @Test(
        "key says who needs events:write, unless the key can post events",
        arguments: [
            ("orders:write+orders:read", true), ("orders:read+events:write", false), ("admin", false),
        ]
    )
    func scope(scopes: String, isNamed: Bool) async throws {
        let run = try await ProgramUnderTest.runOrderctl(
            ["key", "--name", "shop", "--scopes", scopes],
            environment: [:]
        )
        #expect(run.error.contains(/payments.*\n?events:write/) == isNamed, "\(run)")
    }

    @Test("with containers, the workers of HTTP services stop first")
    func httpServices() async throws {
        let folder = try TemporaryDirectory()
        defer { withExtendedLifetime(folder) {} }
        let settings = ["ORDER_EVENTS_CONTAINER": "1", "CONFIG_DIRECTORY": folder.text]
        let without = try await ProgramUnderTest.runOrderctl(["key", "--name", "shop"], environment: settings).error
        #expect(!without.contains("compose stop"))
        try Data("endpoint:\n  mode: jobs\n".utf8).write(to: URL(filePath: folder.text(of: "invoices-worker.yaml")))
        let advice = try await ProgramUnderTest.runOrderctl(["key", "--name", "shop"], environment: settings).error
        #expect(advice.contains("docker compose stop invoices-worker; docker compose up --detach"))
    }
}
