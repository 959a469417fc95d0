import FoundationEssentials
import TestSupport

/// `Tests/Programs/Servers/endpoint_server.py`, which receives the requests of `webhooks-worker`.
extension PythonServer {
    /// One request, whatever the response was.
    struct Delivery: Decodable, Sendable {
        var id: String
        /// Nil if the signature is invalid.
        var type: String?
        var verified: Bool
        var body: String
        var status: Int
        var path: String
        var timestamp: Int
        var subject: String?
    }

    static let endpointSecret = "whsec_" + Data("the secret of the test endpoint".utf8).base64EncodedString()

    static func runEndpoint<Result>(
        port: Int = 0,
        _ body: (PythonServer) async throws -> Result
    ) async throws -> Result {
        try await run(
            "endpoint_server",
            [endpointSecret, "--port", "\(port)"],
            python: Scenario.pythonWithPackages,
            body
        )
    }

    /// The variables with which `webhooks-worker` sends to this server.
    var endpointSettings: [String: String] {
        ["ENDPOINT_URL": "http://127.0.0.1:\(port)/hooks/token-in-path", "ENDPOINT_SECRET": Self.endpointSecret]
    }

    func deliveries() throws -> [Delivery] {
        let log = FileManager.default.contents(atPath: directory.text(of: "log.jsonl")) ?? Data()
        // The last line may be incomplete.
        return try log.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).dropLast()
            .map { try JSONDecoder().decode(Delivery.self, from: $0) }
    }
}
