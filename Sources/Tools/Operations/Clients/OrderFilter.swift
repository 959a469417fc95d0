/// A parameter of `GET /orders` that selects orders.
package enum OrderFilter: String, Sendable {
    /// A filter whose value is nil is not sent.
    package typealias Values = [OrderFilter: String?]

    case since, until, status, reference, payment
    case customerID = "customer_id"
    case userID = "user_id"
    /// The type of an event or a timer that was dead-lettered.
    case deadLettered = "dead_lettered"
}
