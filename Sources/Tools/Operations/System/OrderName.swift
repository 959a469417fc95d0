package import OrderEvents
import ServiceKit

/// What an operator means by the name of an order. The first of these that fits applies:
///
/// 1. A subject that exists, in an option that takes subjects.
/// 2. The id of an order.
/// 3. The shop's reference, which several orders can have.
package struct OrderName: Sendable {
    private enum Meaning {
        case subject
        case id(UUIDv7)
        case reference
    }

    private static let maxOrders: Int = 50

    private let text: String
    private var meaning: Meaning = .reference
    /// The orders that had to be read, with their journeys, newest first.
    package private(set) var orders: [ListedOrder] = []
    /// Whether older orders have the reference, too.
    package private(set) var hasMore: Bool = false

    /// - Parameters:
    ///   - verifiesID: If true, a text that only looks like an id is a reference. Otherwise, an id costs no request.
    ///   - isSubject: Whether an event or a job has the text as its subject.
    package init(
        _ text: String,
        _ client: ServiceClient,
        verifiesID: Bool = false,
        isSubject: () async throws -> Bool = { false }
    ) async throws {
        self.text = text
        let client = client.waitingForRateLimit()
        let id = UUIDv7(text.withoutOuterSpaces)
        // An id in its usual spelling is also the subject of its order's events, so both meanings are the same.
        if verifiesID || id?.description != text, try await isSubject() {
            meaning = .subject
        } else if let id, !verifiesID {
            meaning = .id(id)
        } else if let id, let order = try await client.order(id) {
            meaning = .id(id)
            orders = [try order.decoded()]
        } else {
            let page = try await client.orders(withReference: text, withJourneys: true, limit: Self.maxOrders)
            orders = page.orders
            hasMore = page.next != nil
        }
    }

    /// The order on which a command acts.
    package static func id(of text: String, _ client: ServiceClient) async throws -> UUIDv7 {
        do {
            let name = try await OrderName(text, client).existing()
            guard let id = UUIDv7(try name.onlySubject()) else { throw name.unknown }
            return id
        } catch let error as CommandError where error.cause == .refusedKey {
            // The key may still permit the command, so `ship` goes on with its other orders.
            throw CommandError.negativeResult(
                "Cannot look up the reference \"\(text)\"; give the order's id instead. \(error)"
            )
        }
    }

    /// Throws if it is a reference that no order has.
    package func existing() throws(CommandError) -> OrderName {
        if case .reference = meaning, orders.isEmpty { throw unknown }
        return self
    }

    /// The subjects for a command that only reads; at least one. It names the orders that a reference has found.
    package func subjects() -> [String] {
        switch meaning {
        case .subject: return [text]
        case .id(let id): return [id.description]
        case .reference:
            guard !orders.isEmpty else { return [text] }
            for order in orders { Progress.note("\(text) is order \(order.order.id).") }
            if hasMore { Progress.note("Older orders with this reference are left out; use their ids.") }
            return orders.map(\.order.id)
        }
    }

    /// The subject for a command that changes something. If several orders have the reference, the error lists them.
    package func onlySubject() throws(CommandError) -> String {
        guard orders.count > 1 || hasMore else { return subjects()[0] }
        let lines: [String] = orders.map { "  \($0.order.id)  \($0.order.createdAt)  \($0.status.rawValue)" }
        throw
            CommandError.negativeResult(
                "Several orders have the reference \(text), so they are left alone. Use the id of one:"
            )
            .adding((lines + (hasMore ? ["  …"] : [])).joined(separator: "\n"))
    }

    private var unknown: CommandError { .negativeResult("There is no order with the id or reference \"\(text)\".") }
}
