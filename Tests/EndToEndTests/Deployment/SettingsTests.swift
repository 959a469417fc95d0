import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("Settings and command lines", .serialized, .throttled)
struct SettingsTests {
    @Test(
        "a program with invalid settings exits with 78 and names all of them, without secret values",
        arguments: ["order-service", "inventory-worker", "notification-worker", "analytics-worker"]
    )
    func badSettings(program: String) async throws {
        let finished = try await ProgramUnderTest.run(
            program,
            environment: [
                "RABBITMQ_URL": "http://admin:topsecret@example.test/",
                "DATABASE_URL": "mysql:topsecret",
                "LOG_LEVEL": "loud",
                program == "order-service" ? "HTTP_PORT" : "ADMIN_PORT": "70000",
            ]
        )
        #expect(finished.exit == .code(78))
        for key in [
            "rabbitmq.url", "database.url", "log.level",
            program == "order-service" ? "http.port" : "admin.port",
        ] {
            #expect(finished.error.contains(key), "\(key) is named")
        }
        #expect(!finished.error.contains("topsecret"))
    }

    @Test(
        "an unknown flag ends a program with 64",
        arguments: ["order-service", "inventory-worker", "orderctl"]
    )
    func unknownFlag(program: String) async throws {
        let finished = try await ProgramUnderTest.run(program, ["--no-such-flag", "1"])
        #expect(finished.exit == .code(64))
    }

    @Test(
        "the shipped file lists every setting with its default",
        arguments: ["order-service", "inventory-worker", "notification-worker", "analytics-worker"]
    )
    func shippedFile(program: String) async throws {
        let help = try await ProgramUnderTest.run(program, ["--help"])
        var defaults: [String: String] = [:]
        for flag in help.output.matches(of: /\n  --([a-z-]+) +[^\n]*\[([^\]\n]*)\]/) {
            defaults[String(flag.1).replacing("-", with: ".")] = String(flag.2)
        }
        defaults["config.directory"] = nil
        // The default if the output is not a terminal.
        defaults["log.format"] = "json"

        let file = PackageLayout.configuration.appending("\(program).yaml").string
        let text = String(decoding: try #require(FileManager.default.contents(atPath: file)), as: UTF8.self)
        var listed: [String: String] = [:]
        var sections: [Substring] = []
        for line in text.split(separator: "\n") {
            // A section, or a setting such as `  # port: 8001   # its port`.
            guard let match = line.wholeMatch(of: /( *)(?:# )?([a-z.]+):(?: +([^# ].*?))?(?: +#.*)?/) else {
                continue
            }
            sections = sections.prefix(match.1.count / 2) + [match.2]
            if let value = match.3 { listed[sections.joined(separator: ".")] = String(value) }
        }
        #expect(listed == defaults)
    }

    @Test("if no system is running, the error of orderctl explains what to do")
    func nothingRuns() async throws {
        let directory = try TemporaryDirectory()
        let elsewhere = ["--directory", directory.text]
        let submit = ["submit", "--user", "1", "--product", "1", "--quantity", "1", "--price", "1"]
        let address = ["--order-service", "http://shop:topsecret@127.0.0.1:1"]
        let unreachable = try await ProgramUnderTest.runOrderctl(submit + address)
        #expect(unreachable.exit == .code(69))
        #expect(unreachable.error.contains("at http://127.0.0.1:1; is `orderctl up` running?"), "\(unreachable.error)")
        // With --directory, the settings are not used, because they could belong to another system.
        let named = try await ProgramUnderTest.runOrderctl(submit + address + elsewhere)
        #expect(named.exit == .code(69))
        #expect(named.error.contains("No system is running in \(directory.text)"), "\(named.error)")
        let bad = try await ProgramUnderTest.run(
            "orderctl",
            ["topology", "check"] + elsewhere,
            environment: ["RABBITMQ_URL": "nonsense", "RETRY_DELAYS": "soon"]
        )
        #expect(bad.exit == .code(78))
        #expect(bad.error.contains("rabbitmq.url") && bad.error.contains("retry.delays"))
    }

    @Test(
        "the error names the characters to percent-encode in a password, and does not contain the password",
        arguments: [
            ("123/topsecret", "/"), ("123,topsecret", ","), ("topsecret,amqp:/x", "/ and ,"),
            ("1@topsecret/x", "/"), ("a?topsecret", "?"), ("#topsecret", "#"), ("topsecret 100%", "%"),
            ("\u{301}topsecret/é日[", "/"),
        ]
    )
    func unencodedPasswords(password: String, characters: String) async throws {
        let url = "amqp://shop:\(password)@127.0.0.1:5672/"
        let directory = try TemporaryDirectory()
        let list = ["dead-letters", "list", "inventory", "--directory", directory.text(of: "none")]
        let runs: [(program: String, arguments: [String], environment: [String: String])] = [
            ("orderctl", list, ["RABBITMQ_URL": url]),
            ("orderctl", list + ["--json", "--rabbitmq-url", url], [:]),
            ("orderctl", ["up", "--directory", directory.text], ["RABBITMQ_URL": url]),
            ("order-service", [], ["RABBITMQ_URL": url]), ("inventory-worker", ["--rabbitmq-url", url], [:]),
        ]
        for run in runs {
            let finished = try await ProgramUnderTest.run(
                run.program,
                run.arguments,
                environment: run.environment
            )
            #expect(finished.exit == .code(78))
            #expect(
                finished.error.contains("percent-encode \(characters) in user and password"),
                "\(finished)"
            )
            #expect(!"\(finished)".contains("topsecret"), "\(finished)")
        }
    }

    @Test(
        "orderctl does not print a URL that is in the wrong place of its command line",
        arguments: [
            ["doctor", "amqp://shop:topsecret@host"], ["up", "amqp://shop:a", "topsecret", "b@host"],
            ["stock", "--json=amqp://shop:topsecret@host"], ["show", "amqp://shop:topsecret@host"],
            ["stock", "amqp://shop:topsecret@host"], ["stock", "--topsecret@host"],
        ]
    )
    func misplacedURLs(arguments: [String]) async throws {
        let finished = try await ProgramUnderTest.runOrderctl(arguments)
        #expect(finished.exit == .code(64))
        #expect(!"\(finished)".contains("topsecret"), "\(finished)")
    }
}
