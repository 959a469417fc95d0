import OrderEvents
import RabbitMQ

extension HandlerReport {
    /// For a job that has given up waiting: its cancellation, if an operator has stored one in the meantime. It would otherwise
    /// appear as a retry or a dead letter. If the receipt cannot be read, the next delivery finds it.
    package func unlessCanceled(_ event: EventContext, in database: Database) async -> HandlerReport {
        // `events replay --again` ignores receipts.
        guard event.envelope.properties.headers[EventHeaders.again] == nil else { return self }
        let id: String = event.eventID
        let receipt: HandlerResult? = try? await database.read(timeout: .seconds(2)) {
            try EventReceipts.results(of: [id], in: $0)[id]
        }
        guard let receipt, case .rejected = receipt else { return self }
        return HandlerReport(receipt)
    }
}
