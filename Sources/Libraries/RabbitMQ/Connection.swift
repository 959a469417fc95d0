internal import DequeModule
internal import Logging

/// A connection to the broker, from the first attempt until the client stops.
///
/// ``run()`` shows the order of events. It has its own thread, so it can simply wait for each reply. Every wait is a
/// loop of ``turn(until:)``, which also handles the callers' commands and timeouts and never blocks on the socket: a
/// broker that does not respond therefore delays no caller beyond its timeout.
///
/// `PublisherChannel`, `ConsumerChannel` and `AdminChannel` decide what is sent, and do no I/O. The folder `Wire` has the
/// socket, TLS and the frames.
struct Connection<Channel: BrokerChannel>: ~Copyable {
    private let handle: ConnectionHandle<Channel>
    private var channel: Channel
    private var socket: Socket?
    private var encoder = FrameEncoder()
    private var decoder = FrameDecoder()

    /// What the connection is waiting for, such as `the login`; `nil` while it is open.
    private var step: (operation: RabbitMQError.Operation, name: String)?
    /// The time limit for connecting and logging in, for one declaration, or for closing.
    private var timeout = Duration.zero
    private var deadline = Deadline.now
    private var isOpen = false
    private var openedAt = Deadline.now
    private var attempt = 0
    /// Random, so that connections are distributed over the nodes of a cluster.
    private let firstEndpoint: Int
    /// Failed connections in a row.
    private var failures = 0
    private var nextAttempt: Deadline = .now
    private var isFailureLogged = false
    private var loggedRefusal: RabbitMQError?
    /// Set when the client stops: the latest time at which the connection is closed.
    private var stopDeadline: Deadline?

    private var commands: [ConnectionHandle<Channel>.Command] = []
    private var resolution: Result<[SocketAddress], RabbitMQError>?
    /// Arrived before the connection was open.
    private var early: Deque<Inbound> = []
    /// Why the broker does not accept publishes, while a resource alarm is active.
    private var blockReason: String?
    private var loggedMismatches: Set<MismatchedObject> = []
    /// The next connection renews the bindings of these exchanges.
    private var deletedExchanges: Set<String> = []
    /// Identifies temporary bindings. It is constant, so that a new connection removes those of an interrupted one.
    private let renewalID: Int64 = .random(in: 1...Int64(Int32.max))

    /// Whether a connection has ever been open.
    private var hasOpened: Bool = false

    /// The negotiated interval.
    private var heartbeat: Duration?
    private var lastSent = Deadline.now
    private var lastReceived: Deadline?
    /// Whether the channel stopped writing only because the output was full, and the socket has accepted all of it
    /// since.
    private var hasMoreToWrite = false

    init(_ handle: ConnectionHandle<Channel>, _ channel: Channel) {
        self.handle = handle
        self.channel = channel
        firstEndpoint = .random(in: handle.settings.endpoints.indices)
    }

    /// Runs until the client stops.
    mutating func run() {
        while stopDeadline == nil {
            do throws(RabbitMQError) {
                try connect()
                try logIn()
                try declareTopology()
                try serve()
                try close()
            } catch {
                disconnect(after: error)
            }
        }
        socket = nil
        handle.finish(&channel)
    }

    private var endpoint: Endpoint {
        let endpoints = handle.settings.endpoints
        return endpoints[(firstEndpoint + max(attempt - 1, 0)) % endpoints.count]
    }

    /// Resolves the host name and connects to one of its addresses.
    private mutating func connect() throws(RabbitMQError) {
        attempt += 1
        limit(to: handle.settings.connectTimeout)
        if handle.status == .idle { handle.status = .connecting }
        encoder = FrameEncoder()
        decoder = FrameDecoder()
        lastReceived = nil
        let endpoint = endpoint
        let addresses = try resolve(endpoint)
        // Each attempt starts with another address. Otherwise, an address that does not respond could use up the time
        // limit of every attempt.
        let first = (attempt - 1) / handle.settings.endpoints.count
        var error = RabbitMQError(.unreachable, during: .resolve, "\(endpoint.host) has no address")
        for index in addresses.indices {
            do throws(RabbitMQError) {
                step = (.connect, "the TCP connection")
                socket = try Socket(
                    connectingTo: addresses[(first + index) % addresses.count],
                    host: endpoint.host,
                    security: endpoint.usesTLS ? handle.settings.security : nil
                )
                while socket?.isConnecting == true { try turn() }
                return
            } catch let failure {
                error = failure
            }
        }
        throw error
    }

    /// `getaddrinfo` blocks, so it runs on another thread.
    private mutating func resolve(_ endpoint: Endpoint) throws(RabbitMQError) -> [SocketAddress] {
        step = (.resolve, "the name resolution of \(endpoint.host)")
        resolution = nil
        let (commands, attempt) = (handle.commands, attempt)
        do throws(DedicatedThread.Unavailable) {
            try DedicatedThread.start(named: "amqp:resolve") {
                let result = Result { () throws(RabbitMQError) in
                    try SocketAddress.resolve(endpoint.host, port: endpoint.port)
                }
                _ = commands.offer(.resolved(attempt: attempt, result), isUrgent: true)
            }
        } catch {
            throw RabbitMQError(.unreachable, during: .resolve, error.description)
        }
        while true {
            if let resolution { return try resolution.get() }
            try turn()
        }
    }

    /// The handshake of AMQP 0-9-1, section 2.2.4, and the opening of channel 1.
    private mutating func logIn() throws(RabbitMQError) {
        step = (.logIn, "the TLS handshake")
        while socket?.isSecuring == true { try turn() }

        step = (.logIn, "the login")
        encoder.writeProtocolHeader()
        guard case .connectionStart(let server, let mechanisms) = try waitForReply() else { throw unexpectedReply }
        handle.serverProperties = server
        let endpoint = endpoint
        let mechanism = endpoint.mechanism(hasCertificate: handle.settings.security.certificate != nil)
        guard mechanisms.split(separator: " ").contains(Substring(mechanism.rawValue)) else {
            let reason = "\(mechanism.rawValue) is not in the broker's auth_mechanisms (\(mechanisms))"
            throw RabbitMQError(.refused(.notAllowed), during: .logIn, reason)
        }
        let response = mechanism == .plain ? "\0\(endpoint.user)\0\(endpoint.password)" : ""
        try encoder.write(.connectionStartOk(clientProperties, mechanism.rawValue, response: response))

        guard case .connectionTune(let brokerChannels, let brokerFrame, let brokerHeartbeat) = try waitForReply()
        else { throw unexpectedReply }
        // The smaller value applies; 0 means that the broker has no limit.
        let channels = brokerChannels == 0 ? 8 : min(brokerChannels, 8)
        let frame = brokerFrame == 0 ? 131_072 : max(4_096, min(brokerFrame, 131_072))
        let ownHeartbeat = UInt16(clamping: max(handle.settings.heartbeat.components.seconds, 1))
        let seconds = brokerHeartbeat == 0 ? ownHeartbeat : min(brokerHeartbeat, ownHeartbeat)
        encoder.frameMax = Int(frame)
        decoder.setFrameMax(Int(frame))
        heartbeat = .seconds(Int(seconds))
        try encoder.write(.connectionTuneOk(channelMax: channels, frameMax: frame, heartbeat: seconds))

        try encoder.write(.connectionOpen(virtualHost: endpoint.virtualHost))
        guard case .ok = try waitForReply() else { throw unexpectedReply }
        try encoder.write(.channelOpen)
        guard case .ok = try waitForReply() else { throw unexpectedReply }
    }

    private var clientProperties: FieldTable {
        let properties: FieldTable = [
            "product": .string(BrokerSettings.product), "platform": "Swift, librabbitmq",
            "connection_name": .string(handle.settings.instanceName ?? handle.settings.connectionName),
            // Without these, a consumer whose queue is deleted receives no error, a resource alarm looks like a broker
            // that does not respond, and a wrong password like a broken connection.
            "capabilities": .table([
                "consumer_cancel_notify": true, "connection.blocked": true, "basic.nack": true,
                "publisher_confirms": true, "authentication_failure_close": true,
            ]),
        ]
        return properties.merging(handle.settings.clientProperties)
    }

    private var unexpectedReply: RabbitMQError {
        RabbitMQError(.malformed, during: .logIn, "unexpected data during \(step?.name ?? "the connection")")
    }

    /// Declares the topology and prepares the channel.
    ///
    /// It sends one request at a time, because the broker responds to a refused declaration by closing the channel,
    /// without naming the declaration. Each request has its own timeout, because a slow broker could exceed a shared
    /// timeout on every attempt.
    private mutating func declareTopology() throws(RabbitMQError) {
        if let value = handle.settings.sharedValue { try compare(value) }
        let declarations = handle.topology.declarations(renewingBindingsOf: deletedExchanges, renewalID: renewalID)
        let watch: TopologyWatch? = handle.settings.topologyWatch
        if let watch { try check(watch) }
        let creation: QueueCreation? = handle.settings.queueCreation
        if let creation, creation.result == nil, case (.notFound, let text)? = try refusal(of: creation.queue.probe) {
            creation.notFound(text)
        }
        for method in declarations { try declare(method) }
        creation?.markDeclared()
        watch?.markDeclared(handle.topology)
        if !hasOpened { try declareOptionalTopologies() }
        if let prefix = handle.settings.markerQueuePrefix { try declareMarkerQueue(prefix) }
        for method in channel.setup { try declare(method) }
        deletedExchanges = []
        step = nil
        (isOpen, hasOpened) = (true, true)
        openedAt = .now
        isFailureLogged = false
        loggedRefusal = nil
        handle.closeReason = nil
        channel.opened()
        handle.status = blockReason.map(ConnectionStatus.blocked) ?? .open
        handle.logger.info("Broker connection established", metadata: description)
    }

    private mutating func check(_ watch: TopologyWatch) throws(RabbitMQError) {
        for object in watch.expected {
            if let (code, text) = try refusal(of: object.probe), code == .notFound { watch.notFound(text) }
        }
        guard let end = watch.endOfDelay else { return }
        step = (.declare, "the delay after a loss")
        limit(to: max(.zero, ContinuousClock.now.duration(to: end)) + handle.settings.connectTimeout)
        while !end.isPast(at: .now) { try turn(until: end) }
        // The publishes that wait for this connection were requested before the loss was known.
        channel.closed(RabbitMQError(.refused(.notFound), during: .declare, "a queue or an exchange was missing"))
    }

    /// A queue that exists with other arguments may belong to another application, so it must not be bound.
    private mutating func declareOptionalTopologies() throws(RabbitMQError) {
        for topology in handle.settings.optionalTopologies {
            for method in topology.declarations {
                guard let (code, text) = try refusal(of: method) else { continue }
                // The others would be refused, too. One line in the broker's log is enough.
                if code == .accessRefused { return }
                guard case .queueDeclare(topology.queues.first, _) = method else { continue }
                handle.logger.warning(
                    "Declaration for another service refused: its queue is not bound until its worker starts",
                    metadata: ["object": "\(method.subject)", "reason": "\(text)"]
                )
                break
            }
        }
    }

    private mutating func declare(_ method: OutboundMethod) throws(RabbitMQError) {
        if let (code, text) = try refusal(of: method) { logMismatch(try method.mismatch(code, text)) }
    }

    /// Sends a request, and returns the broker's reason if it refuses it. The channel is then opened again.
    private mutating func refusal(of method: OutboundMethod) throws(RabbitMQError) -> (code: ReplyCode, text: String)? {
        step = (.declare, "the setup of \(method.subject)")
        limit(to: handle.settings.connectTimeout)
        try encoder.write(method)
        guard case .channelClose(let code, let text) = try waitForReply() else { return nil }
        try encoder.write(.channelCloseOk)
        try encoder.write(.channelOpen)
        _ = try waitForReply()
        return (code, text)
    }

    /// Throws if the value is refused. A client that cannot compare it, for example for lack of a permission, continues.
    private mutating func compare(_ value: SharedValue) throws(RabbitMQError) {
        let refusal = try refusal(of: .exchangeDeclare(value.exchange, isPassive: false))
        value.record(differs: refusal?.text.contains("inequivalent arg 'alternate-exchange'") == true)
        if value.isRefused {
            throw RabbitMQError(.refused(.preconditionFailed), during: .declare, "the service has another database")
        }
        guard let refusal else { return }
        let error = RabbitMQError(.refused(refusal.code), during: .declare, refusal.text)
        log(.warning, "Cannot confirm that this is the service's database; continuing", error)
    }

    /// A refusal only makes the count less exact.
    private mutating func declareMarkerQueue(_ prefix: String) throws(RabbitMQError) {
        _ = try refusal(of: .queueDeclare(QueueDeclaration(markerWithPrefix: prefix), isPassive: false))
    }

    /// Publishes or consumes until the client stops and no work is pending.
    private mutating func serve() throws(RabbitMQError) {
        while true {
            while let inbound = try early.isEmpty ? next() : early.popFirst() {
                switch consume inbound {
                case .method(.channelClose(let code, let text)):
                    throw RabbitMQError(.refused(code), during: Channel.operation, text)
                case .method(let method): try channel.received(method)
                case .message(let message): try channel.received(message)
                }
            }
            channel.receivedAll()
            if let stopDeadline, stopDeadline.isPast(at: .now) || channel.isIdle { return }
            try turn()
        }
    }

    /// Completes the remaining requests and closes the connection.
    private mutating func close() throws(RabbitMQError) {
        isOpen = false
        channel.closed(.stopped)
        step = (.close, "the closing handshake")
        limit(to: .seconds(1))
        try encoder.write(.connectionClose(.success, "bye"))
        while true {
            while let inbound = try next() {
                if case .method(.connectionCloseOk) = inbound { return }
            }
            try turn()
        }
    }

    /// Logs an error, and waits before the next attempt.
    private mutating func disconnect(after error: RabbitMQError) {
        let wasOpen = isOpen
        if let name = handle.topology.deletedExchange(reportedBy: error, wasOpen: wasOpen) {
            deletedExchanges.insert(name)
        }
        // Another program may declare the object before the next connection looks for it.
        if error.kind == .refused(.notFound) { handle.settings.topologyWatch?.notFound(error.detail) }
        handle.settings.queueCreation?.markFailed()
        let isRefused = handle.settings.sharedValue?.isRefused == true
        if isOpen || isRefused {
            isOpen = false
            // The socket may still work, for example if the broker closed only the channel.
            try? encoder.write(.connectionClose(.success, "reconnecting"))
            _ = try? socket?.send(&encoder.output)
            handle.closeReason = error
            channel.closed(error)
        }
        socket = nil
        early = []
        heartbeat = nil
        blockReason = nil
        hasMoreToWrite = false
        let wasClosing = step?.operation == .close
        step = nil
        guard stopDeadline == nil else {
            if wasClosing || wasOpen { log(.warning, "Broker connection not closed properly", error) }
            return
        }
        handle.status = .waiting(error)
        if isRefused {
            // The owner of the value reports the refusal, and ends the program.
            while stopDeadline == nil { try? turn() }
            return
        }
        logFailure(error, wasOpen: wasOpen)
        // A connection that closes soon after it opened counts as a failure. Otherwise it would be opened ten times per
        // second.
        let wasStable = wasOpen && openedAt.advanced(by: .seconds(10)).isPast(at: .now)
        failures = wasStable ? 1 : failures + 1
        nextAttempt = .after(handle.pause(afterFailures: failures, jitter: .random(in: 0..<1)))
        // Without a socket and a step, a turn cannot fail.
        while stopDeadline == nil, !nextAttempt.isPast(at: .now) { try? turn(until: nextAttempt) }
    }
}

// MARK: Waiting

extension Connection {
    private mutating func limit(to timeout: Duration) {
        self.timeout = timeout
        deadline = .after(timeout)
    }

    /// Waits for the reply to the last request.
    private mutating func waitForReply() throws(RabbitMQError) -> InboundMethod {
        while true {
            while let inbound = try next() {
                if case .method(let method) = inbound, method.isReply { return method }
                // A quorum queue may deliver messages before the broker confirms the consumer.
                guard step?.operation == .declare, early.count < 4_096 else { throw unexpectedReply }
                early.append(inbound)
            }
            try turn()
        }
    }

    /// The next method or message that has arrived; methods that concern the whole connection are handled here.
    private mutating func next() throws(RabbitMQError) -> Inbound? {
        while let inbound = try decoder.next() {
            switch inbound {
            case .method(.connectionClose(let code, let text)):
                try? encoder.write(.connectionCloseOk)
                _ = try? socket?.send(&encoder.output)
                throw RabbitMQError(.refused(code), during: step?.operation ?? .run, text)
            case .method(.connectionBlocked(let reason)):
                blockReason = reason
                channel.blocked()
                if isOpen { handle.status = .blocked(reason) }
                handle.logger.warning("Broker blocked the connection", metadata: ["reason": "\(reason)"])
            case .method(.connectionUnblocked):
                blockReason = nil
                if isOpen { handle.status = .open }
                handle.logger.info("Broker unblocked the connection")
            default:
                return inbound
            }
        }
        return nil
    }

    /// Takes commands, writes, sends, sleeps until something happens, and reads; each once.
    private mutating func turn(until end: Deadline? = nil) throws(RabbitMQError) {
        let now = Deadline.now
        // The caller may be waiting for one of these commands.
        guard !takeCommands(at: now) else { return }
        channel.expireRequests(at: now)
        if let step {
            // Before the connection is open, the client can stop at once.
            guard stopDeadline == nil || step.operation == .close else { throw .stopped }
            guard !deadline.isPast(at: now) else {
                let reason = "\(step.name) timed out after \(timeout)"
                throw RabbitMQError(.unreachable, during: step.operation, reason)
            }
        }
        if isOpen, blockReason == nil || !Channel.pausesWhileBlocked {
            try channel.write(to: &encoder, at: now)
        }
        try send(at: now)
        // This turn may have completed the last pending work.
        if isOpen, stopDeadline != nil, channel.isIdle { return }
        if isOpen, let minimum = channel.takeReadPause() {
            _ = handle.commands.waitForBatch(until: now.advanced(by: .microseconds(200)), minimum: minimum)
            return
        }
        let wakeup = handle.commands.waitForBatch(
            until: hasMoreToWrite ? now : nextDeadline(before: end),
            minimum: channel.wakeThreshold,
            watching: socket?.descriptor,
            forWriting: wantsToWrite
        )
        if socket?.isConnecting == true {
            if wakeup.contains(.writable) { try socket?.finishConnecting() }
        } else if wakeup.contains(.readable) {
            try receive()
        }
    }

    /// - Returns: Whether one of the commands concerned the connection itself.
    private mutating func takeCommands(at now: Deadline) -> Bool {
        handle.commands.takeAll(into: &commands)
        var isForConnection = false
        for command in commands {
            switch command {
            case .channel(let command): channel.perform(command, at: now)
            case .resolved(let attempt, let result):
                if attempt == self.attempt { resolution = result }
                isForConnection = true
            case .skipBackoff:
                nextAttempt = now
                isForConnection = true
            case .stop:
                // Time for confirms and settlements.
                stopDeadline = stopDeadline ?? now.advanced(by: .seconds(5))
                isForConnection = true
            }
        }
        // Keep the storage for the next commands, unless there were unusually many.
        commands.removeAll(keepingCapacity: commands.count <= 1_024)
        return isForConnection
    }

    private var wantsToWrite: Bool { socket?.wantsToWrite(encoder.output) ?? false }

    private mutating func send(at now: Deadline) throws(RabbitMQError) {
        guard socket?.isConnecting == false else { return }
        if let heartbeat, let lastReceived {
            guard !lastReceived.advanced(by: heartbeat * 2).isPast(at: now) else {
                throw RabbitMQError(.silent, during: .run, "no data for \(heartbeat * 2)")
            }
            if lastSent.advanced(by: heartbeat / 2).isPast(at: now), !wantsToWrite {
                encoder.writeHeartbeat()
            }
        }
        let wasFull = encoder.isFull
        if try socket?.send(&encoder.output) == true { lastSent = now }
        hasMoreToWrite = wasFull && !wantsToWrite
        channel.sent()
    }

    private mutating func receive() throws(RabbitMQError) {
        switch try socket?.receive(into: &decoder.input) {
        case .data: lastReceived = .now
        case .end:
            var reason = "the broker closed the connection"
            if let step { reason += " during \(step.name)" }
            // An HTTP server waits for the end of a line, whereas a TLS server rejects the protocol header at once.
            if lastReceived == nil, lastSent.advanced(by: .seconds(2)).isPast(at: .now) {
                reason += "; \(FrameDecoder.portAdvice)"
            } else if lastReceived == nil, socket?.usesTLS == false {
                reason += "; if the port expects TLS, use amqps://"
            }
            throw RabbitMQError(.unreachable, during: step?.operation ?? .run, reason)
        case .nothing, nil: break
        }
    }

    private func nextDeadline(before end: Deadline?) -> Deadline? {
        var heartbeatDeadline: Deadline?
        if let heartbeat, let lastReceived {
            let silence = lastReceived.advanced(by: heartbeat * 2)
            // While the socket accepts no data, no heartbeat can be sent either.
            heartbeatDeadline = wantsToWrite ? silence : min(silence, lastSent.advanced(by: heartbeat / 2))
        }
        let limit = step == nil ? (isOpen ? stopDeadline : nil) : deadline
        return [end, limit, channel.nextDeadline, heartbeatDeadline].compactMap(\.self).min()
    }
}

// MARK: Logging

extension Connection {
    private var description: Logger.Metadata {
        ["broker": "\(endpoint)", "connection": "\(handle.settings.connectionName)"]
    }

    private func log(_ level: Logger.Level, _ message: Logger.Message, _ error: RabbitMQError) {
        var metadata = description
        metadata["reason"] = "\(error)"
        if error.kind == .refused(.accessRefused), error.operation == .logIn {
            metadata["remedy"] = handle.settings.remedyForRefusedLogin.map { .string($0) }
        }
        handle.logger.log(level: level, message, metadata: metadata)
    }

    /// Logs the loss of a connection, the first failed attempt after it, and every new error that an operator must fix.
    private mutating func logFailure(_ error: RabbitMQError, wasOpen: Bool) {
        let mustBeFixed = error.advice == .giveUp
        if wasOpen {
            log(.warning, "Broker connection lost; reconnecting", error)
        } else if mustBeFixed, error != loggedRefusal {
            log(.warning, "Broker connection refused; retrying", error)
        } else if !isFailureLogged {
            log(.warning, "Broker unreachable; retrying", error)
        } else {
            log(.debug, "Broker still unreachable", error)
        }
        isFailureLogged = true
        if mustBeFixed { loggedRefusal = error }
    }

    private mutating func logMismatch(_ object: MismatchedObject) {
        guard loggedMismatches.insert(object).inserted else { return }
        handle.logger.error(
            "Declaration refused: the object exists with different arguments and is used as is",
            metadata: [
                "object": "\(object.name)", "reason": "\(object.reason)",
                "remedy": "empty and delete it; it is then declared again",
            ]
        )
    }
}
