import FoundationEssentials
import OrderEvents

/// The file with the orders that the clients of the order service saw as accepted.
package enum AcceptedOrders {
    /// Reads a file with at least one id in each line, for example the output of `orderctl submit --json`.
    package static func read(_ path: String) throws(CommandError) -> Set<String> {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw .settings("\(path) cannot be read.")
        }
        var orders: Set<String> = []
        let lines = String(decoding: data, as: UTF8.self)
            .split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        for (index, line) in lines.enumerated() where !line.allSatisfy(\.isWhitespace) {
            guard let ids = ids(in: line) else {
                throw .settings("\(path), line \(index + 1): contains no order id.")
            }
            orders.formUnion(ids.map(\.description))
        }
        return orders
    }

    /// Nil if the line is not a list of orders and has no id.
    private static func ids(in line: Substring) -> [UUIDv7]? {
        if let id = UUIDv7(String(line)) { return [id] }
        // A reference, a SKU or a customer id can look like the id of an order.
        if let json = try? JSONValue(Array(line.utf8)) {
            let orders = json.object?["orders"]?.array ?? json.array ?? [json.object?["order"] ?? json]
            let ids = orders.compactMap { $0.object?["id"]?.string.flatMap { UUIDv7($0) } }
            if ids.count == orders.count { return ids }
        }
        let ids = line.matches(of: /[0-9A-Fa-f-]{36}/).compactMap { UUIDv7(String($0.output)) }
        return ids.isEmpty ? nil : ids
    }
}
