import OrderEvents
import ServiceKit

extension JobCancellation.Selection {
    /// The subject, or the id of the order with that reference if no job of the type has the subject.
    ///
    /// - Throws: ``CommandError`` if several orders have the reference.
    func resolvedSubject(_ receipts: ServiceReceipts, _ client: ServiceClient) async throws -> String? {
        guard let subject, let type,
            try await client.firstEvent(EventQuery(type: type, subject: subject)) == nil,
            try await receipts.candidates(Self(type: type, subject: subject, since: nil, until: nil)).timers.isEmpty
        else { return subject }
        let page: ListedOrder.Page
        do {
            page = try await client.orders([.reference: subject], limit: 10)
        } catch {
            // The order service refuses a text that cannot be a reference.
            guard error.code == CommandError.negativeResult.code else { throw error }
            return subject
        }
        guard page.orders.count > 1 else { return page.orders.first?.order.id ?? subject }
        let lines: [String] = page.orders.map { "  \($0.order.id)  \($0.order.createdAt)  \($0.status.rawValue)" }
        throw
            CommandError.negativeResult(
                "Several orders have this reference, so nothing was canceled. Use the id of one as --subject:"
            )
            .adding((lines + (page.next == nil ? [] : ["  …"])).joined(separator: "\n"))
    }
}
