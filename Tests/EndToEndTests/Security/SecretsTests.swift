import BrokerNode
import Curl
import FoundationEssentials
import TestSupport
import Testing

@Suite("Secrets in output", .serialized, .broker, .tags(.core))
struct SecretsTests {
    /// Every secret contains this text, and nothing else does.
    private static let mark = "c0nspicuous"
    /// The API key for the order service.
    private static let key = "key-\(mark)-7d3f1e0b5a"
    private static let order =
        #"{"user_id":1,"product_id":1,"quantity":1,"price":1,"email":"a@x.example","phone":"12345"}"#

    @Test(
        "no log line, response, metric, error or command line contains a secret, also after a refused login",
        arguments: ["smtp", "webhook"]
    )
    func notDisclosed(transport: String) async throws {
        let system = try LooseSystem(database: nil)
        let entry = "shop/admin/\(try await digest(of: Self.key))"
        // The server of each transport is unreachable.
        let environment = [
            "RABBITMQ_URL": try await system.host.setUser(password: "broker-\(Self.mark)"),
            "MANAGEMENT_URL": system.host.managementURL, "HTTP_KEYS": entry, "ORDER_SERVICE_KEY": Self.key,
            "LOG_LEVEL": "trace", "RETRY_DELAYS": "200ms",
            "NOTIFICATION_TRANSPORT": transport, "NOTIFICATION_FROM": "shop@x.example",
            "BREAKER_FAILURES": "1", "WORKER_DRAIN": "1s",
            "SMTP_URL": "smtps://127.0.0.1:1", "SMTP_USER": "shop", "SMTP_PASSWORD": "smtp-\(Self.mark)",
            "WEBHOOK_URL": "http://127.0.0.1:1/send?token=url-\(Self.mark)",
            "WEBHOOK_SECRET": "webhook-\(Self.mark)",
        ]
        try await system.run("order-service", environment) { service, _ in
            try await system.runWorker(of: "notification", environment) { worker in
                let output = try await allOutput(of: service, worker, system, environment)
                for secret in [Self.mark, entry, String(entry.suffix(64))] {
                    #expect(output.filter { $0.contains(secret) } == [])
                }
                #expect(output.contains { $0.contains("Circuit breaker opened") })
            }
        }
    }

    @Test(
        "invalid settings are named, and their values are not shown",
        arguments: ["order-service", "notification-worker", "orderctl"]
    )
    func badSettings(program: String) async throws {
        let mark = Self.mark
        let finished = try await ProgramUnderTest.run(
            program,
            program == "orderctl" ? ["show", "x"] : [],
            environment: [
                "RABBITMQ_URL": "amqp://a:\(mark)@[/", "DATABASE_URL": "mysql://a:\(mark)@b/c",
                "HTTP_KEYS": "shop/\(mark)",
                "ORDER_SERVICE_KEY": "\(mark) \(mark)", "SMTP_URL": "http://a:\(mark)@b",
                "SMTP_PASSWORD": "\(mark)\n",
                "WEBHOOK_URL": "ftp://\(mark)", "UP_DIRECTORY": "/nonexistent",
                "MANAGEMENT_URL": "admin:\(mark)@b", "ORDER_SERVICE_URL": "http://a:\(mark)/\(mark)@b",
            ]
        )
        #expect(finished.exit == .code(78))
        #expect(!(finished.output + finished.error).contains(mark))
    }

    /// Runs both programs with successful requests, failures and a refused login.
    ///
    /// - Returns: All output and responses of both programs and of `orderctl`.
    private func allOutput(
        of service: ProgramUnderTest,
        _ worker: ProgramUnderTest,
        _ system: LooseSystem,
        _ environment: [String: String]
    ) async throws -> [String] {
        let (shop, admin) = (try await service.address(), try await worker.address())
        var output: [String] = []
        func ask(
            _ method: String,
            _ url: String,
            key: String? = Self.key,
            body: String? = nil
        ) async throws -> Int {
            let headers: [HTTPRequest.Header] =
                [("Content-Type", "application/json")] + (key.map { [("Authorization", "Bearer \($0)")] } ?? [])
            let request = HTTPRequest(method, url, headers: headers, body: body.map { Array($0.utf8) })
            let answer = try await system.http.send(request)
            output += answer.headers.map { "\($0.name): \($0.value)" } + [answer.text]
            return answer.status
        }
        #expect(try await ask("POST", shop + "/orders", body: Self.order) == 201)
        #expect(
            try await ask("POST", shop + "/orders", key: "wrong-\(Self.mark)", body: Self.order) == 401
        )
        #expect(try await ask("POST", shop + "/orders", body: #"{"user_id":"x"}"#) == 422)
        _ = try await worker.line(containing: "Circuit breaker opened")
        for round in ["while the login is good", "when it is refused"] {
            #expect(try await ask("GET", shop + "/orders") == 200, "\(round)")
            for path in ["/metrics", "/openapi.yaml", "/asyncapi.yaml", "/health/ready", "/nothing"] {
                _ = try await ask("GET", shop + path)
            }
            for path in ["/metrics", "/health/ready"] { _ = try await ask("GET", admin + path, key: nil) }
            if round == "when it is refused" { break }
            try await system.host.setUser(password: "another")
            try await system.broker.rabbitmqctl("close_all_connections", "-p", system.host.name, "closed by the test")
            for program in [service, worker] {
                _ = try await program.line(containing: "Broker connection refused")
            }
        }
        for arguments in [
            ["show", "x"], ["submit", "--user=1", "--product=1", "--quantity=1", "--price=1"], ["doctor"],
        ] {
            let all = environment.merging(["ORDER_SERVICE_URL": shop]) { $1 }
            let finished = try await ProgramUnderTest.runOrderctl(arguments, environment: all)
            output += [finished.output, finished.error]
        }
        for program in [service, worker] {
            output += program.lines + program.errorLines
            let file = "/proc/\(program.process.pid)/cmdline"
            output.append(
                String(decoding: try #require(FileManager.default.contents(atPath: file)), as: UTF8.self)
            )
        }
        return output
    }

    /// SHA-256, calculated by `sha256sum`.
    private func digest(of text: String) async throws -> String {
        let finished = try await ProgramUnderTest.run(
            "/bin/sh",
            ["-c", #"printf %s "$1" | sha256sum"#, "sh", text]
        )
        return String(finished.output.prefix(64))
    }
}
