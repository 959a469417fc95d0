import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the shop's references of the orders that jobs or dead letters concern.
///
/// An open page is rendered every second, so results are kept for ten minutes. After a failure, requests pause for 30 s.
package actor OrderReferences {
    private static let maxKept: Int = 10_000

    private let timeout: Duration
    /// By the id of the order; nil if it has no reference.
    private var known: [String: String?] = [:]
    private var pausedUntil: ContinuousClock.Instant = .now
    private var expiry: ContinuousClock.Instant = .now
    /// Says how many references the last call has left out.
    package private(set) var note: String?

    /// - Parameter timeout: For all requests of one call.
    package init(timeout: Duration) {
        self.timeout = timeout
    }

    /// By the id of the order.
    package func references(of jobs: [Job], _ client: ServiceClient) async -> [String: String] {
        expire()
        return await references(ofOrders: jobs.compactMap(\.orderID), client)
    }

    /// By the id of the order.
    package func references(of letters: [DeadLetter], _ client: ServiceClient) async -> [String: String] {
        expire()
        for letter in letters {
            guard let id = letter.orderID, known[id] == nil else { continue }
            // A payment or a timer does not contain the order. Its own `reference` would be something else.
            let body = (try? JSONValue(letter.message.body))?.object
            if body?["id"]?.string == id { known[id] = .some(body?["reference"]?.string) }
        }
        return await references(ofOrders: letters.compactMap(\.orderID), client)
    }

    private func expire() {
        guard expiry < .now || known.count > Self.maxKept else { return }
        known = [:]
        expiry = .now + .seconds(600)
    }

    private func references(ofOrders ids: [String], _ client: ServiceClient) async -> [String: String] {
        let deadline = ContinuousClock.now + timeout
        for id in ids where known[id] == nil && pausedUntil <= .now && .now < deadline {
            let result: Result<String?, any Error>? = await withTimeout(.seconds(2)) {
                do { return .success(try await client.waitingForRateLimit().order(id)?.reference) } catch {
                    return .failure(error)
                }
            }
            if case .success(let reference) = result {
                known[id] = .some(reference)
            } else {
                pausedUntil = .now + .seconds(30)
            }
        }
        let unknown: Int = Set(ids).count { known[$0] == nil }
        note = unknown == 0 ? nil : "The order service has not returned the references of \(counted(unknown, "order"))."
        return ids.reduce(into: [:]) { $0[$1] = known[$1] ?? nil }
    }
}
