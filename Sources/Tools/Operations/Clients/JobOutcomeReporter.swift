import OrderEvents
import RabbitMQ
import ServiceKit

/// Reports what an operator has done to jobs as outcomes of their service, so that the lists and journeys show it.
package struct JobOutcomeReporter {
    private static let batchSize: Int = 256

    let service: String
    let location: SystemLocation

    package init(service: String, location: SystemLocation) {
        self.service = service
        self.location = location
    }

    /// Without this, the jobs would be listed as retrying until a worker gets to them.
    ///
    /// - Returns: Whether the broker has confirmed the outcomes.
    func reportAsDue(_ failures: [Journey.Entry]) async -> Bool {
        await report(failures.compactMap(Self.dueOutcome))
    }

    /// Returns whether the broker has confirmed the outcomes.
    func report(_ outcomes: [Outcome], within timeout: Duration = .seconds(30)) async -> Bool {
        guard !outcomes.isEmpty else { return true }
        let messages: [OutgoingMessage] = outcomes.batches(of: Self.batchSize)
            .map { OutcomeBatch(service: service, outcomes: $0) }
            .map { $0.message(exchange: OrderEvents.outcomesExchange) }
        do {
            return try await BrokerSession.withPublisher(location.broker) {
                await $0.publish(contentsOf: messages, within: timeout).allSatisfy(\.isConfirmed)
            }
        } catch {
            return false
        }
    }

    /// Its time follows that of the failure, so that it precedes the worker's next outcome, whatever this machine's clock says.
    private static func dueOutcome(after failure: Journey.Entry) -> Outcome? {
        guard let id = failure.eventId else { return nil }
        return Outcome(
            eventID: id,
            eventType: failure.eventType ?? "",
            subject: failure.subject,
            state: .retrying,
            attempt: failure.attempt,
            at: failure.at + .milliseconds(1),
            nextAt: .now,
            detail: failure.detail
        )
    }
}
