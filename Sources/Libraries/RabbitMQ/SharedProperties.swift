/// The properties of a received message, stored once for all values that pass it on.
///
/// A copy of `MessageProperties` changes eleven reference counts, and a message is copied at each step to its handler.
package final class SharedProperties: Hashable, Sendable {
    package let value: MessageProperties

    package init(_ value: MessageProperties) {
        self.value = value
    }

    package static func == (left: SharedProperties, right: SharedProperties) -> Bool { left.value == right.value }

    package func hash(into hasher: inout Hasher) { hasher.combine(value) }
}
