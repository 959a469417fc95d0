/// The result of `orderctl erase`. It contains no personal data.
package struct ErasureReport: Encodable {
    package let dryRun: Bool
    /// The ids of the person's orders, including those that were erased before and still have the customer id.
    package var orders: [String] = []
    /// The number of other orders and posted events whose data contained the address or the customer's events.
    package var mentions: Int = 0
    /// The number of these orders that are paid but not shipped, and lose their address.
    package var paidUnshipped: Int = 0
    /// The number of the other open orders, which fulfillment would ship after a payment; 0 without that service.
    package var unpaidOpen: Int = 0
    package var events: Int = 0
    package var timers: Int = 0
    package var deadLetters: Int = 0
    package var discardedEvents: Int = 0
    /// Events of these and of recently erased orders that are in queues, and still contain personal data.
    package var waitingEvents: Int = 0
    /// The services in whose queues they are.
    package var waitingFor: [String] = []
    /// Those of them whose workers have never run.
    package var neverStarted: [String] = []
    /// Steps that a repetition can complete.
    package var failures: [String] = []
    package var notReached: [String] = [
        "Messages that wait in queues, retry queues and workers' outboxes. Run the command again after they are handled.",
        "The own files of RabbitMQ and PostgreSQL, until these servers reuse the space.",
        "Backups, exports, logs, and messages that were sent, also those in notification.directory.",
        "customers.csv. Delete the customer's row, and restart the notification workers.",
        "The tables of your own services.",
    ]
}
