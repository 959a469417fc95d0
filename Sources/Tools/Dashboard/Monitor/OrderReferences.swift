import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the shop's references of the orders that dead letters concern.
///
/// They are kept for 30 s, because an open page is rendered every second.
actor OrderReferences {
    /// By the id of the order; nil if it has no reference.
    private var known: [String: String?] = [:]
    private var expiry: ContinuousClock.Instant = .now

    /// By the id of the order. Leaves out those that the order service does not return in time.
    func references(of letters: [DeadLetter], _ client: ServiceClient) async -> [String: String] {
        if expiry < .now { (known, expiry) = ([:], .now + .seconds(30)) }
        let deadline = ContinuousClock.now + .seconds(2)
        var references: [String: String] = [:]
        for letter in letters {
            guard let id = letter.orderID else { continue }
            if known[id] == nil {
                let body = (try? JSONValue(letter.message.body))?.object
                if body?["id"]?.string == id {
                    known[id] = .some(body?["reference"]?.string)
                } else if ContinuousClock.now < deadline {
                    // A payment or a timer does not contain the order. Its own `reference` would be something else.
                    let reference = await withTimeout(.seconds(2)) {
                        try? await client.order(id)?.reference
                    }
                    known[id] = .some(reference ?? nil)
                }
            }
            references[id] = known[id] ?? nil
        }
        return references
    }
}
