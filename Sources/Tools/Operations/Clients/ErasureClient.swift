import Curl
import OrderEvents
import ServiceKit

/// The routes below `/erasures`.
///
/// A search reads one table after the other, from `orders` to `job_outcomes`. Its cursor has the form `<table>:<position>`.
struct ErasureClient {
    struct Found: Decodable, PagedResponse {
        var orders: [String] = []
        var mentions: [String] = []
        var emails: [String] = []
        var customerIds: [String] = []
        var allCustomerIds: [String] = []
        var paidUnshipped: Int = 0
        var unpaidOpen: Int = 0
        var orderEvents: [String] = []
        var jobs: [String] = []
        var next: String?
    }

    /// A job without an order that waits for a retry.
    struct Retry: Decodable, Hashable {
        var service: String
        var eventId: String
        /// False if only its subject equals the customer id.
        var isLinked: Bool
    }

    struct Changes: Decodable {
        var events: Int
        var retrying: [Retry]
        var overdue: [Retry]
    }

    private static let timeout: Duration = .seconds(90)

    let client: ServiceClient

    // MARK: - The order service

    func search(for erasure: Erasure, after cursor: String? = nil) async throws(CommandError) -> Found {
        var all = Found()
        for try await page in pages(for: erasure, after: cursor, waitsForService: true) {
            all.orders += page.orders
            all.mentions += page.mentions
            all.emails += page.emails
            all.customerIds += page.customerIds
            all.allCustomerIds += page.allCustomerIds
            all.orderEvents += page.orderEvents
            all.jobs += page.jobs
            all.paidUnshipped += page.paidUnshipped
            all.unpaidOpen += page.unpaidOpen
        }
        all.orders = Set(all.orders).sorted()
        return all
    }

    /// Returns the event ids of the jobs.
    func searchJobResults(for erasure: Erasure) async throws(CommandError) -> [String] {
        try await search(for: erasure, after: "job_outcomes:").mentions
    }

    /// Includes the orders whose erasure is pending.
    func searchOrders(withAddress address: String) async throws(CommandError) -> Set<String> {
        var ids: Set<String> = []
        for try await page in pages(for: Erasure(customerID: nil, email: address), after: nil, waitsForService: false) {
            ids.formUnion(page.orders)
            guard page.next?.hasPrefix("orders:") == true else { break }
        }
        return ids
    }

    private func pages(for erasure: Erasure, after cursor: String?, waitsForService: Bool) -> Pages<Found> {
        Pages(after: cursor) { cursor throws(CommandError) in
            let path = "/erasures/search"
            let body = request(erasure) { $0.member("after", cursor) }
            let response =
                waitsForService
                ? try await client.post(body, path, timeout: Self.timeout)
                : try await client.send("POST", path, body: body, timeout: Self.timeout)
            return try ServiceClient.decode(Found.self, response, to: path, from: OrderEvents.orderService)
        }
    }

    func apply(_ erasure: Erasure, to subjects: ArraySlice<String>, keeping kept: Erasure.Kept?) async throws -> Changes
    {
        let body = request(erasure) {
            $0.member("subjects", list(subjects))
            $0.member("keep", kept?.rawValue)
        }
        let response = try await client.post(body, "/erasures", timeout: Self.timeout)
        return try ServiceClient.decode(Changes.self, response, to: "/erasures", from: OrderEvents.orderService)
    }

    /// Changes the ids of the erased events whose results may still be in the receipts of a service.
    ///
    /// - Parameters:
    ///   - added: At most 1,000 ids, like `removed`.
    /// - Returns: The next 1,000 ids after `last`.
    @discardableResult
    func pendingReceipts(
        of service: String,
        adding added: [String] = [],
        removing removed: [String] = [],
        after last: String? = nil
    ) async throws -> [String] {
        struct Reply: Decodable { var events: [String] }
        let body = JSONWriter.object {
            $0.member("service", service)
            $0.member("add", list(added))
            $0.member("remove", list(removed))
            $0.member("after", last)
        }
        let path = "/erasures/pending"
        let response = try await client.post(body, path, timeout: Self.timeout)
        return try ServiceClient.decode(Reply.self, response, to: path, from: OrderEvents.orderService).events
    }

    // MARK: - Any service

    // A service in another language has none of these routes, and a worker has `/erasures/customer` only with an eraser.

    /// Does nothing if the service lacks the route.
    func eraseRows(
        customerIDs: Set<String>,
        emails: Set<String>,
        orders: ArraySlice<String>,
        in service: String
    ) async throws {
        let body = JSONWriter.object {
            $0.member("customer_ids", list(customerIDs.sorted()))
            $0.member("emails", list(emails.sorted()))
            $0.member("orders", list(orders))
        }
        let response = try await client.post(body, "/erasures/customer", to: service, timeout: Self.timeout)
        guard [204, 404].contains(response.status) else { throw ServiceClient.error(response, from: service) }
    }

    /// Returns the number of timers; nil if the service lacks the route.
    func eraseTimers(_ erasure: Erasure, orders: ArraySlice<String>, in service: String) async throws -> Int? {
        struct Reply: Decodable { var timers: Int }
        let body = request(erasure) { $0.member("orders", list(orders)) }
        return try await post(Reply.self, body, "/erasures/timers", to: service)?.timers
    }

    /// Erases the results of these events, and the addresses in all other results. Only for a Swift worker.
    func eraseReceipts(of events: [String], emails: [String], in service: String) async throws {
        for (name, texts) in [("events", events), ("emails", emails)] {
            for batch in texts.batches(of: 1_000) {
                let body = JSONWriter.object { $0.member(name, list(batch)) }
                let response = try await client.post(body, "/erasures/receipts", to: service, timeout: Self.timeout)
                guard response.status == 204 else { throw ServiceClient.error(response, from: service) }
            }
        }
    }

    /// Returns whether the deleted rows are gone from the service's files; nil if it lacks the route.
    func purge(_ service: String, customerIDs: [String]) async throws -> Bool? {
        struct Reply: Decodable { var complete: Bool }
        let body = JSONWriter.object { $0.member("customer_ids", list(customerIDs)) }
        return try await post(Reply.self, body, "/erasures/purge", to: service)?.complete
    }

    private func post<Value: Decodable>(
        _ type: Value.Type,
        _ body: [UInt8],
        _ path: String,
        to service: String
    ) async throws -> Value? {
        let response = try await client.post(body, path, to: service, timeout: Self.timeout)
        return response.status == 404 ? nil : try ServiceClient.decode(type, response, to: path, from: service)
    }

    private func request(_ erasure: Erasure, _ members: (inout JSONWriter) -> Void) -> [UInt8] {
        JSONWriter.object { writer in
            writer.member("customer_id", erasure.customerID)
            writer.member("email", erasure.email)
            let names: [String] = erasure.personalData.addedNames
            if !names.isEmpty { writer.member("names", list(names)) }
            if !erasure.otherAddresses.isEmpty { writer.member("other_addresses", list(erasure.otherAddresses)) }
            members(&writer)
        }
    }

    private func list(_ texts: some Sequence<String>) -> JSONValue { .array(texts.map { .string($0) }) }
}
