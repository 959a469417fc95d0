import ArgumentParser
import Testing

@testable import Operations
@testable import OrderCtl

@Suite("Arguments that become paths and names of queues")
struct PathTests {
    @Test(
        "the name of a service has only letters, digits and hyphens",
        arguments: [
            "../inventory", "/etc/passwd", "inventory/../x", "inventory\u{0}", "inventory\n", "Inventory", "",
            "inventory.dead", "%2e%2e", "ínventory", "inventory ", String(repeating: "a", count: 65), "-x",
            "..",
        ]
    )
    func services(name: String) {
        // After `--`, a name with a hyphen is not an option.
        #expect(throws: (any Error).self) { _ = try DeadLettersListCommand.parse(["--", name]) }
        #expect(throws: (any Error).self) { _ = try EventsReplayCommand.parse(["--to=\(name)"]) }
    }

    @Test(
        "text that can be neither an id nor a reference is refused",
        arguments: ["a\u{0}", "a\r\nHost: x"]
    )
    func orders(id: String) async throws {
        // Refused before a request is sent.
        let command = try ShowCommand.parse(["--order-service", "http://127.0.0.1:1", "--", id])
        let error = await #expect(throws: CommandError.self) { try await command.run() }
        #expect(error?.message.contains("127.0.0.1") == false)
        #expect(error?.code == 64 || error?.code == 1)
    }
}
