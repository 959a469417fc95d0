import Logging
import TestSupport
import Testing

@testable import RabbitMQ

@Suite("A connection to the broker", .timeLimit(.minutes(2)))
struct ConnectionTests {
    private let topology = Topology(queues: [QueueDeclaration("q"), QueueDeclaration("r")])

    /// Runs a publisher during the body.
    private func run(
        _ settings: BrokerSettings,
        _ log: LogLines = LogLines(),
        _ body: (Publisher) async throws -> Void
    ) async throws {
        let publisher = Publisher(settings: settings, topology: topology, logger: log.logger)
        async let running: Void = publisher.run()
        do {
            try await body(publisher)
        } catch {
            publisher.stop()
            try await running
            throw error
        }
        publisher.stop()
        try await running
    }

    @Test(
        "each step of the login that the broker does not answer has its own timeout error",
        arguments: [
            (ScriptedBroker.Request.protocolHeader, true, "the TLS handshake"),
            (.protocolHeader, false, "the login"), (.connectionStartOk, false, "the login"),
            (.connectionOpen, false, "the login"), (.channelOpen, false, "the login"),
            (.queueDeclare, false, "the setup of queue q"),
            (.confirmSelect, false, "the setup of the channel"),
        ]
    )
    func timeouts(request: ScriptedBroker.Request, usesTLS: Bool, step: String) async throws {
        try await ScriptedBroker.run([(request, [])]) { broker in
            // With TLS, each attempt first loads the system's certificates, which can take over 0.3 s on a busy machine.
            let timeout: Duration = usesTLS ? .seconds(2) : .milliseconds(300)
            let settings = broker.settings(connectTimeout: timeout, usesTLS: usesTLS)
            try await run(settings) { publisher in
                try await eventually("\(step) times out; the status is \(publisher.status)") {
                    "\(publisher.status)".contains("\(step) timed out after \(timeout)")
                }
            }
        }
    }

    @Test("closing has its own timeout error, too")
    func closeTimeout() async throws {
        let log = LogLines()
        try await ScriptedBroker.run([(.connectionClose, [])]) { broker in
            try await run(broker.settings(), log) { publisher in
                try await eventually("the connection is open") { publisher.status.isOpen }
            }
        }
        #expect(
            log.all.last?.contains("the closing handshake timed out after 1.0 seconds") == true,
            "\(log.all)"
        )
    }

    @Test("the login contains the client's capabilities, and the smaller limit of both sides applies")
    func logIn() async throws {
        let tune = ScriptedBroker.tune(frameMax: 8_192, heartbeat: 60)
        try await ScriptedBroker.run([(.connectionStartOk, tune)]) { broker in
            try await run(broker.settings(user: "u", password: "secret")) { publisher in
                try await eventually("the connection is open") { publisher.status.isOpen }
            }
            let login = String(
                decoding: try #require(broker.arguments(of: .connectionStartOk)),
                as: UTF8.self
            )
            #expect(login.contains("PLAIN") && login.contains("\0u\0secret"))
            for name in ["consumer_cancel_notify", "connection.blocked", "basic.nack", "publisher_confirms"] {
                #expect(login.contains(name), "\(name)")
            }
            let limits = bytes(UInt16(8)) + bytes(UInt32(8_192)) + bytes(UInt16(10))
            #expect(broker.arguments(of: .connectionTuneOk) == limits)
        }
    }

    @Test(
        "a peer that does not accept the login causes an error that does not contain the password",
        arguments: [
            (
                ScriptedBroker.start(mechanisms: "EXTERNAL"),
                "PLAIN is not in the broker's auth_mechanisms (EXTERNAL)"
            ),
            (methodFrame(0x003C_0048, [0]), "unexpected data during the login"),
            (Array("AMQP\0\0\u{9}\u{1}".utf8), "a protocol version other than AMQP 0-9-1"),
            (Array("HTTP/1.1 400 Bad Request\r\n\r\n".utf8), "protocol error"),
            ([0x15, 3, 3, 0, 2, 2, 70], "the broker expects TLS on this port"),
        ]
    )
    func refusedLogin(answer: [UInt8], reason: String) async throws {
        try await ScriptedBroker.run([(.protocolHeader, answer)]) { broker in
            try await run(broker.settings(user: "u", password: "secret")) { publisher in
                try await eventually("the login fails; the status is \(publisher.status)") {
                    "\(publisher.status)".contains(reason)
                }
                #expect(!"\(publisher.status)".contains("secret"))
            }
        }
    }

    @Test("an object with different arguments is reported, and everything else is declared on a new channel")
    func mismatch() async throws {
        let log = LogLines()
        let refusal = ScriptedBroker.channelClose(
            406,
            "PRECONDITION_FAILED - inequivalent arg 'x' for queue 'q'"
        )
        try await ScriptedBroker.run([(.queueDeclare, refusal)], isPermanent: false) { broker in
            try await run(broker.settings(), log) { publisher in
                try await eventually("the connection is open") { publisher.status.isOpen }
            }
            #expect(broker.count(of: .queueDeclare) == 2 && broker.count(of: .channelOpen) == 2)
        }
        #expect(log.all.count { $0.contains("exists with different arguments") } == 1, "\(log.all)")
    }

    @Test("a refused declaration names the permission that the login needs")
    func permissions() {
        let topology = Topology(
            exchanges: [ExchangeDeclaration("e", kind: .fanout)],
            queues: [
                QueueDeclaration("q.dead"),
                QueueDeclaration("q", arguments: ["x-dead-letter-exchange": "q.failures"]),
                QueueDeclaration("q.retry", arguments: ["x-dead-letter-exchange": ""]),
            ],
            exchangeBindings: [ExchangeBinding(source: "e", destination: "q.failures")],
            bindings: [Binding(exchange: "e", queue: "q")]
        )
        let methods = topology.declarations + [.basicConsume(queue: "q", consumerTag: "t")]
        let permissions = methods.map { method in
            let error = #expect(throws: RabbitMQError.self) {
                try method.mismatch(.accessRefused, "ACCESS_REFUSED")
            }
            #expect(error?.kind == .refused(.accessRefused))
            return error?.detail.split(separator: "; the login needs these permissions: ").last.map(String.init)
        }
        #expect(
            permissions == [
                "configure on e", "configure on q.dead", "configure and read on q and write on q.failures",
                "configure and read on q.retry and write on amq.default",
                "write on q.failures and read on e", "write on q and read on e", "read on q",
            ]
        )
    }

    @Test(
        "bindings are removed and declared again only if their exchange has been deleted",
        arguments: [
            ("exchange 'own'", false, "own"), ("exchange 'own'", true, "own"), ("exchange 'foreign'", true, "foreign"),
            // It may not have been declared yet.
            ("exchange 'foreign'", false, nil), ("exchange 'own.other'", true, nil), ("queue 'own'", true, nil),
        ] as [(String, Bool, String?)]
    )
    func renewedBindings(missing: String, wasOpen: Bool, renewed: String?) {
        let topology = Topology(
            exchanges: [ExchangeDeclaration("own", kind: .fanout)],
            bindings: ["own", "foreign"].map { Binding(exchange: $0, queue: "q") }
        )
        let error = RabbitMQError(.refused(.notFound), during: .consume, "NOT_FOUND - no \(missing) in vhost '/'")
        let deleted = topology.deletedExchange(reportedBy: error, wasOpen: wasOpen)
        let added = topology.declarations(renewingBindingsOf: deleted.map { [$0] } ?? [], renewalID: 7)
            .filter { !topology.declarations.contains($0) }
        let expected: [OutboundMethod]? = renewed.map { exchange in
            let temporary = Binding(exchange: exchange, queue: "q", arguments: ["x-renewal": .int64(7)])
            return [
                .queueBind(temporary), .queueUnbind(Binding(exchange: exchange, queue: "q")), .queueUnbind(temporary),
            ]
        }
        #expect(added == expected ?? [])
    }

    @Test("the next of several endpoints is tried at once, and the client waits only when all have failed")
    func pauses() throws {
        let settings = BrokerSettings(
            endpoints: try Endpoint.parseList("amqp://a,amqp://b,amqp://c"),
            connectionName: "test"
        )
        let handle = ConnectionHandle<PublisherChannel>(
            "test",
            settings,
            Topology(),
            Logger(label: "test"),
            backoff: Backoff(base: .seconds(1), limit: .seconds(60))
        )
        let pauses = (1...7).map { handle.pause(afterFailures: $0, jitter: 1) }
        #expect(pauses == [0, 0, 1, 0, 0, 2, 0].map { Duration.seconds($0) })
    }

    @Test("delays double up to the limit, with jitter in their upper half")
    func backoff() {
        let backoff = Backoff(base: .milliseconds(100), limit: .seconds(5))
        #expect(backoff.delay(attempt: 1, jitter: 0) == .milliseconds(50))
        #expect(backoff.delay(attempt: 1, jitter: 1) == .milliseconds(100))
        #expect(backoff.delay(attempt: 3, jitter: 1) == .milliseconds(400))
        #expect(backoff.delay(attempt: 1_000_000, jitter: 1) == .seconds(5))
    }
}
