/// The reason why a private node, or another child process, failed.
package struct NodeError: Error, Equatable, CustomStringConvertible {
    package enum Kind: Equatable, Sendable {
        /// RabbitMQ is not installed on this machine.
        case notInstalled
        /// The directory or a file in it could not be read or written.
        case directory
        /// A program could not be started; no process exists.
        case cannotStart
        /// The node ended before it was ready.
        case died
        /// The node ended because another program listens on one of its ports.
        case portTaken
        /// The installed version of RabbitMQ cannot use the data.
        case incompatibleData
        /// The node was not ready before the timeout.
        case notReady
        case noPort
        /// A command such as `rabbitmqctl` failed.
        case commandFailed
    }

    package let kind: Kind
    /// What failed and why, without secrets.
    package let description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}
