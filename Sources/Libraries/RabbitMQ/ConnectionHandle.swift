internal import CLinux
internal import Logging
internal import Synchronization

/// The state that ``Publisher``, ``Consumer`` and ``BrokerAdmin`` share with the thread of their connection.
final class ConnectionHandle<Channel: BrokerChannel>: Sendable {
    enum Command: Sendable {
        case channel(Channel.Command)
        case resolved(attempt: Int, Result<[SocketAddress], RabbitMQError>)
        case skipBackoff
        case stop
    }

    let settings: BrokerSettings
    let topology: Topology
    let backoff: Backoff
    let logger: Logger
    let commands: CommandBuffer<Command>
    private let threadName: String
    private let currentStatus = Mutex(ConnectionStatus.idle)
    private let hasStarted = Mutex(false)
    private let lastServerProperties = Mutex(FieldTable())
    private let lastCloseReason: Mutex<RabbitMQError?> = Mutex(nil)

    /// `purpose` is part of the connection's name in the management UI and of the thread's name.
    init(
        _ purpose: String,
        _ settings: BrokerSettings,
        _ topology: Topology,
        _ logger: Logger,
        backoff: Backoff = .reconnect
    ) {
        self.settings = settings.named(purpose)
        self.topology = topology
        self.backoff = backoff
        self.logger = logger
        commands = CommandBuffer(capacity: 8_192)
        threadName = "amqp:\(purpose)"
    }

    var status: ConnectionStatus {
        get { currentStatus.withLock { $0 } }
        set { currentStatus.withLock { $0 = newValue } }
    }

    /// What the broker has reported about itself in the last handshake.
    var serverProperties: FieldTable {
        get { lastServerProperties.withLock { $0 } }
        set { lastServerProperties.withLock { $0 = newValue } }
    }

    /// Why the last open connection has ended; nil while one is open.
    var closeReason: RabbitMQError? {
        get { lastCloseReason.withLock { $0 } }
        set { lastCloseReason.withLock { $0 = newValue } }
    }

    /// Runs the connection on its thread until ``stop()`` is called or the calling task is cancelled.
    ///
    /// A channel cannot be sent to another thread, so it is created there.
    func run(_ makeChannel: @escaping @Sendable () -> Channel) async throws {
        let isFirst = hasStarted.withLock { hasStarted in
            defer { hasStarted = true }
            return !hasStarted
        }
        guard isFirst else { throw RabbitMQError(.shutDown, during: .run, "run() was already called") }
        try await withTaskCancellationHandler {
            do {
                try await DedicatedThread.run(named: threadName) {
                    // The thread wakes up for every few bytes. It must not interrupt a broker on the same processor
                    // that is about to send more.
                    clinux_batch_thread()
                    var connection = Connection(self, makeChannel())
                    connection.run()
                }
            } catch {
                var channel = makeChannel()
                finish(&channel)
                throw error
            }
        } onCancel: {
            stop()
        }
    }

    /// Ends the client and completes the requests that are still waiting.
    func finish(_ channel: inout Channel) {
        status = .stopped
        for case .channel(let command) in commands.close() { channel.perform(command, at: .now) }
        channel.closed(.stopped)
    }

    func stop() {
        _ = commands.offer(.stop, isUrgent: true)
    }

    /// The time until the next attempt: none for the next endpoint, and a delay after all of them have failed.
    func pause(afterFailures failures: Int, jitter: Double) -> Duration {
        let (rounds, rest) = failures.quotientAndRemainder(dividingBy: settings.endpoints.count)
        return rest == 0 ? backoff.delay(attempt: rounds, jitter: jitter) : .zero
    }

    /// Waits until `run()` has been called, because programs start their services at the same time.
    func hasStarted(by deadline: Deadline) async -> Bool {
        while !hasStarted.withLock({ $0 }) {
            guard !deadline.isPast(at: .now), (try? await Task.sleep(for: .milliseconds(2))) != nil else {
                return false
            }
        }
        return true
    }
}
