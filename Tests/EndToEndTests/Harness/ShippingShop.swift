import BrokerNode
import Curl
import TestSupport
import Testing

/// The standard programs and a carrier, for tests that start the workers of fulfillment themselves.
struct ShippingShop {
    let terminals: Terminals
    let carrier: PythonServer
    let orders: ProgramUnderTest
    private let orderService: String

    static func run(_ body: (ShippingShop) async throws -> Void) async throws {
        try await PythonServer.runEndpoint { carrier in
            try await Terminals.run { terminals in
                let types = ["EVENT_TYPES": "order.reserved,payment.completed,payment.refunded"]
                let orders = try await terminals.startReady("order-service", types)
                try await terminals.startReady("inventory-worker")
                try await terminals.startReady("notification-worker")
                try await terminals.paste("orderctl stock 8 --set 10000")
                try await body(
                    ShippingShop(terminals: terminals, carrier: carrier, orders: orders, orderService: orders.address())
                )
            }
        }
    }

    @discardableResult
    func startWorker(_ settings: [String: String] = [:]) async throws -> ProgramUnderTest {
        let defaults = [
            "ORDER_SERVICE_URL": orderService, "CARRIER_URL": "http://127.0.0.1:\(carrier.port)/api",
            "CARRIER_RATE": "1000", "WORKER_DRAIN": "1s",
        ]
        return try await terminals.startReady("fulfillment-worker", defaults.merging(settings) { $1 })
    }

    @discardableResult
    func paidOrder() async throws -> String {
        let order = try await terminals.order("8")
        let payment = HTTPRequest(
            "POST",
            "\(orderService)/events",
            headers: [("Content-Type", "application/json"), ("Idempotency-Key", order)],
            body: Array(#"{"type":"payment.completed","subject":"\#(order)","data":{}}"#.utf8)
        )
        let response = try await terminals.http.send(payment)
        try #require(response.status == 201, "\(response.text)")
        return order
    }

    /// Places a paid order every half second, until it is canceled.
    func keepOrdering() async throws {
        try await eventually(within: .seconds(300), every: .milliseconds(500), "the test ends") {
            try await paidOrder()
            return false
        }
    }

    /// The number of parcels that the carrier has accepted for an order.
    func parcels(of order: String) throws -> Int {
        try carrier.deliveries().count { $0.id == order && (200..<300).contains($0.status) }
    }

    func waitUntilShipped(_ orders: [String]) async throws {
        try await eventually(within: .seconds(120), "the orders are shipped") {
            let shipped = try await terminals.rows(
                "SELECT id AS x FROM orders WHERE status = 'shipped'",
                of: "order-service"
            )
            return Set(orders).isSubset(of: shipped)
        }
    }
}
