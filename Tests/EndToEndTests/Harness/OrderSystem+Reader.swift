import BrokerNode
import ServiceKit
import TestSupport
import Testing

extension OrderSystem {
    /// Adds an API key that can only read orders.
    static let readerKey = [
        "HTTP_KEYS": "open," + APIKeys.entry(name: "reader", scopes: "orders:read", key: "reads-only")
    ]

    func expectRefusalOfReader(_ arguments: String...) async throws {
        let settings = ["ORDER_SERVICE_URL": try state().order_service, "ORDER_SERVICE_KEY": "reads-only"]
        let result = try await ProgramUnderTest.runOrderctl(
            arguments,
            environment: host.environment.merging(settings) { $1 }
        )
        #expect(
            result.exit == .code(78) && result.error.contains("ORDER_SERVICE_KEY") && result.output.isEmpty,
            "\(result)"
        )
    }
}
