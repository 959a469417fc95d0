/// A value that all consumers of a queue must have, such as the id of their database. The broker compares it.
///
/// The value is an argument of an auto-delete exchange, to which each consumer binds an exclusive queue. The broker
/// refuses to declare the exchange with another value until the last of these connections has ended. The argument is
/// `alternate-exchange`, because the broker compares no other. No message passes through any of them.
///
/// The broker is the only thing that workers with different databases share. After a reconnect, a difference causes only a
/// warning. Otherwise, a consumer with the wrong value that connects first after a restart of the broker would lock out all
/// others.
package struct SharedValue: Hashable, Sendable {
    let exchange: ExchangeDeclaration
    /// What a consumer with another value logs and reports as its status.
    package let conflict: String

    /// - Parameter name: The exchange. The login needs all permissions for the names that begin with it.
    package init(_ value: String, name: String, conflict: String) {
        let arguments: FieldTable = ["alternate-exchange": .string("\(name).\(value)")]
        var exchange = ExchangeDeclaration(name, kind: .fanout, lifetime: .transient, arguments: arguments)
        exchange.isAutoDelete = true
        (self.exchange, self.conflict) = (exchange, conflict)
    }

    /// The name differs each time, because the broker may still have the queue of an earlier connection.
    func newQueue() -> QueueDeclaration {
        let name: String = "\(exchange.name).worker-\(String(UInt64.random(in: 0...(.max)), radix: 16))"
        return QueueDeclaration(name, lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
    }
}
