/// A value that all processes of a service must have, such as the id of their database. The broker stores and compares it.
///
/// The value is an argument of a durable exchange, so one declaration either stores it, confirms it, or is refused. The
/// argument is `alternate-exchange`, because the broker compares no other. No message passes through the exchange.
///
/// Each connection of a process compares the value before it does anything else, and the first result holds for all of them.
/// After a reconnect, a difference therefore causes only a warning. Otherwise, a process with the wrong value that connects
/// first to a broker that has lost its data would end all others.
package final class SharedValue: Sendable {
    package let exchange: ExchangeDeclaration
    private let isAccepted = Promise<Bool>()

    /// - Parameter name: The exchange. The login needs all permissions for the names that begin with it.
    package init(_ value: String, name: String) {
        exchange = ExchangeDeclaration(
            name,
            kind: .fanout,
            arguments: ["alternate-exchange": .string("\(name).\(value)")]
        )
    }

    /// Whether the broker has another value, so that no connection of this process opens.
    package var isRefused: Bool { isAccepted.value == false }

    /// Returns after the first comparison, or when the task is canceled.
    package func waitForComparison() async { _ = await isAccepted.wait() }

    func record(differs: Bool) { isAccepted.fulfill(!differs) }
}

extension SharedValue: Hashable {
    package static func == (left: SharedValue, right: SharedValue) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
