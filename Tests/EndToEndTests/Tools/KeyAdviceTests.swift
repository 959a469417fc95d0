import TestSupport
import Testing

@Suite("The steps that orderctl key prints", .serialized, .throttled, .tags(.core))
struct KeyAdviceTests {
    @Test(
        "key names the files of the installation and the other clients, and ends with a check",
        arguments: [
            ("ORDER_EVENTS_CONTAINER", ["file .env", "FULFILLMENT_KEY", "docker compose up --detach"]),
            ("ORDER_EVENTS_DEBIAN", ["order-service.env", "remove the entry open", "fulfillment.env", "Prometheus"]),
        ]
    )
    func newKey(variable: String, texts: [String]) async throws {
        let settings = [variable: "1", "HTTP_PORT": "8123"]
        let advice = try await ProgramUnderTest.runOrderctl(["key", "--name", "shop"], environment: settings).error
        for text in texts { #expect(advice.contains(text)) }
        #expect(!advice.contains("Config/"))
        #expect(advice.contains("401") && advice.hasSuffix("curl -i http://127.0.0.1:8123/orders"))
    }
}
