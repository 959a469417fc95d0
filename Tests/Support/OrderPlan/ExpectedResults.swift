import Curl
import FoundationEssentials

/// The statuses, stock and revenue that follow from the requests of a client, computed without the services' code.
package struct ExpectedResults: Sendable {
    /// By the id of the order.
    package private(set) var statuses: [String: String] = [:]
    /// By a description, such as `EUR revenue`.
    private var figures: [String: Int] = [:]

    package init() {
        for (sku, stock) in PlannedOrder.initialStock { figures["stock of product \(sku)"] = stock }
    }

    package mutating func add(_ order: PlannedOrder, id: String, isCanceled: Bool) {
        let status = isCanceled ? "canceled" : order.status
        statuses[id] = status
        guard status == "reserved" || status == "accepted" else {
            figures["\(order.currency) \(status)", default: 0] += 1
            return
        }
        figures["\(order.currency) orders", default: 0] += 1
        figures["\(order.currency) revenue", default: 0] += order.totalCents
        figures["\(order.currency) revenue over time", default: 0] += order.totalCents
        for line in order.lines {
            figures["\(order.currency) units", default: 0] += line.quantity
            figures["\(order.currency) revenue of product \(line.sku)", default: 0] += line.quantity * line.cents
            if status == "reserved" { figures["stock of product \(line.sku)", default: 0] -= line.quantity }
        }
    }

    /// Describes each difference from the services at these base URLs.
    package func differences(orderService: String, inventory: String, analytics: String) async throws -> [String] {
        let services = Services()
        let stored = try await services.statuses(at: orderService)
        var problems = stored.keys.filter { statuses[$0] == nil }.map { "stored, but not accepted: \($0)" }
        for (id, expected) in statuses where stored[id] != expected {
            problems.append(
                stored[id].map { "order \(id) is \($0), expected \(expected)" } ?? "accepted, but not stored: \(id)"
            )
        }
        let actual = try await services.figures(inventory: inventory, analytics: analytics)
        for name in Set(actual.keys).union(figures.keys).sorted() {
            let (value, expected) = (actual[name, default: 0], figures[name, default: 0])
            if value != expected { problems.append("\(name) is \(value), expected \(expected)") }
        }
        return problems
    }
}

private struct Services {
    private struct Page: Decodable {
        struct Order: Decodable {
            let id: String
            let status: String
        }

        let orders: [Order]
        let next: String?
    }

    private struct Product: Decodable {
        let sku: String
        let stock: Int
    }

    private struct Statistics: Decodable {
        struct Row: Decodable {
            let currency: String
            let sku: String?
            let orders: Int
            let units: Int
            let revenue: Double
            let rejected: Int?
            let canceled: Int?

            var cents: Int { Int((revenue * 100).rounded()) }
        }

        let totals: [Row]
        let products: [Row]
        let series: [Row]
    }

    private struct UnexpectedResponse: Error {
        let url: String
        let status: Int
    }

    private let http: HTTPClient = HTTPClient(connections: 1)

    func statuses(at url: String) async throws -> [String: String] {
        var statuses: [String: String] = [:]
        var next: String? = ""
        while let after = next {
            let page: Page = try await get("\(url)/orders?limit=500&after=\(after)")
            for order in page.orders { statuses[order.id] = order.status }
            next = page.next
        }
        return statuses
    }

    func figures(inventory: String, analytics: String) async throws -> [String: Int] {
        var figures: [String: Int] = [:]
        let products: [Product] = try await get("\(inventory)/stock")
        for product in products { figures["stock of product \(product.sku)"] = product.stock }
        let statistics: Statistics = try await get("\(analytics)/stats?top=100")
        for row in statistics.totals {
            figures["\(row.currency) orders"] = row.orders
            figures["\(row.currency) units"] = row.units
            figures["\(row.currency) revenue"] = row.cents
            figures["\(row.currency) rejected"] = row.rejected
            figures["\(row.currency) canceled"] = row.canceled
        }
        for row in statistics.products { figures["\(row.currency) revenue of product \(row.sku ?? "")"] = row.cents }
        for row in statistics.series { figures["\(row.currency) revenue over time", default: 0] += row.cents }
        return figures
    }

    private func get<Value: Decodable>(_ url: String) async throws -> Value {
        let response = try await http.send(HTTPRequest("GET", url))
        guard response.status == 200 else { throw UnexpectedResponse(url: url, status: response.status) }
        return try JSONDecoder().decode(Value.self, from: Data(response.body))
    }
}
