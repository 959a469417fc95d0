import ArgumentParser
import BrokerNode
import Operations
import ServiceKit

struct KeyCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key",
        abstract: "Creates an API key.",
        discussion: """
            Prints the key, which is not stored anywhere, and its entry for http.keys (HTTP_KEYS), which contains only a \
            hash. Scopes: orders:write places, cancels and ships orders, orders:read reads them, events:write posts \
            events, admin permits everything.
            """
    )

    @Option(help: "Name of the client: letters, digits, dots, hyphens and underscores.") var name: String
    @Option(help: "Scopes, joined by +.") var scopes = "orders:write+orders:read"
    @Flag(help: "Print JSON instead of lines.") var json = false

    func validate() throws {
        guard APIKeys.Key.isValidName(name[...]) else { throw ValidationError("--name \(APIKeys.Key.nameRule)") }
        guard APIKeys.Scope.parseList(scopes[...]) != nil else {
            throw ValidationError("--scopes \(APIKeys.Scope.listRule)")
        }
    }

    func run() throws {
        // 43 letters and digits provide 256 bits.
        let key = BrokerLogins.secret(length: 43)
        let entry = APIKeys.entry(name: name, scopes: scopes, key: key)
        if json {
            try Console.json(["key": key, "entry": entry])
        } else {
            Console.line("For the client: Authorization: Bearer \(key)\nFor http.keys:   \(entry)")
            let canPostEvents = APIKeys.Scope.parseList(scopes[...])?.contains { $0 == .writeEvents || $0 == .admin }
            // Scripts read the two lines from standard output.
            Console.error("\n\(Installation.current.adviceOnNewKey(canPostEvents: canPostEvents == true))")
        }
    }
}
