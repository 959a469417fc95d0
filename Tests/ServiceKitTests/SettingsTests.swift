import FoundationEssentials
import Logging
import RabbitMQ
import SystemPackage
import TestSupport
import Testing

@testable import ServiceKit

/// The settings of an example program.
private struct Read {
    var port = 0
    var drain = Duration.zero
    var name = ""
    var broker: BrokerSettings?
    var database: DatabaseLocation?
    var error: SettingsError?
    var help = ""
    var warnings: [String] = []

    init(_ arguments: [String] = [], environment: [String: String] = [:], yaml: String? = nil) throws {
        let directory = try TemporaryDirectory()
        if let yaml {
            try Data(yaml.utf8).write(to: URL(filePath: directory.appending("shop.yaml").string))
        }
        var environment = environment
        environment["CONFIG_DIRECTORY"] = directory.path.string
        let sources = SettingsSources(program: "shop", arguments: arguments, environment: environment)
        var reader = SettingsReader(sources)
        port = reader.integer("http.port", in: 1...65_535, default: 8_001, "port")
        drain = reader.duration(
            "worker.drain",
            in: .zero ... .seconds(600),
            default: .seconds(25),
            "drain"
        )
        name = reader.text("shop.name", default: "Corner", "name")
        broker = BrokerSettings(reading: &reader, connectionName: "shop")
        database = DatabaseLocation(reading: &reader, service: "shop")
        _ = reader.choice("log.format", default: LogFormat.json, "format")
        warnings = reader.warnings
        help = reader.help(summary: "sells things")
        do throws(SettingsError) { try reader.finish() } catch { self.error = error }
    }

    /// Problems without the name of the temporary file.
    var problems: [String] {
        (error?.problems ?? [])
            .map { problem in
                guard let start = problem.lastIndex(of: "("), problem.hasSuffix("shop.yaml)") else {
                    return problem
                }
                return problem[..<start] + "(file)"
            }
    }
}

@Suite("Settings", .withoutDatabase)
struct SettingsTests {
    @Test("without any source, the defaults apply")
    func defaults() throws {
        let read = try Read()
        #expect(read.error == nil)
        #expect(read.port == 8_001)
        #expect(read.drain == .seconds(25))
        #expect(read.broker?.endpoints == [Endpoint(host: "127.0.0.1", port: 5672)])
        #expect(read.database == .sqlite(path: ".run/shop.db"))
    }

    @Test("a flag overrides the environment, which overrides the file")
    func precedence() throws {
        let yaml = "http:\n  port: 1\nshop:\n  name: \"from file\"\nworker:\n  drain: 3s\n"
        let environment = ["HTTP_PORT": "2", "SHOP_NAME": "from environment"]
        let read = try Read(["--http-port", "3"], environment: environment, yaml: yaml)
        #expect(read.error == nil)
        #expect(read.port == 3)
        #expect(read.name == "from environment")
        #expect(read.drain == .seconds(3))
    }

    @Test("a flag's value may follow it or an equals sign, and may contain commas and equals signs")
    func flagForms() throws {
        #expect(try Read(["--shop-name=a,b=c"]).name == "a,b=c")
        #expect(try Read(["--shop-name", "a, b"]).name == "a, b")
        #expect(try Read(["--shop-name", "-x"]).name == "-x")
    }

    @Test(
        "a log level may be written in upper case, or as other logging libraries name it",
        arguments: [
            ("INFO", "info"), ("warn", "warning"), ("WARNING", "warning"), ("Error", "error"),
            ("err", "error"),
            ("FATAL", "critical"), ("crit", "critical"), ("Information", "info"), ("verbose", "debug"),
            ("Trace", "trace"), ("notice", "notice"),
        ]
    )
    func logLevels(word: String, level: String) throws {
        let sources = SettingsSources(program: "shop", arguments: [], environment: ["LOG_LEVEL": word])
        var reader = SettingsReader(sources)
        #expect(LogSettings(reading: &reader).level.rawValue == level)
        #expect(throws: Never.self) { try reader.finish() }
    }

    @Test("an error shows where a program found the value of a flag that the user did not give")
    func foundValues() throws {
        let sources = SettingsSources(
            program: "shop",
            arguments: ["--http-port=x"],
            environment: [:],
            origins: ["http.port": "/run/up.json"]
        )
        var reader = SettingsReader(sources)
        _ = reader.integer("http.port", in: 1...9, default: 1, "port")
        let error = #expect(throws: SettingsError.self) { try reader.finish() }
        #expect(error?.problems.first?.hasSuffix("(/run/up.json)") == true)
    }

    @Test(
        "the login of a web address is separated, and no part of it becomes the host",
        arguments: [
            ("http://shop:s3cret@host:1/x", "http://host:1/x"), ("https://host/@name", "https://host/@name"),
            ("https://host/send?to=a@b", "https://host/send?to=a@b"),
            ("http://shop:12/s3cret@host/", "percent-encode / in user and password"),
            ("http://shop:a@s3cret/x@host/", "percent-encode / in user and password"),
            ("http://shop:a@s3cret@host/", "percent-encode @ in user and password"),
            ("http://a?b:s3cret@host/", "percent-encode ? in user and password"),
            ("shop:s3cret@host", "must begin with http:// or https://"),
            ("http://shop:s3cret@", "has no host"),
        ]
    )
    func webAddresses(text: String, expected: String) {
        do throws(InvalidValue) {
            let address = try WebAddress(text)
            #expect(address.url == expected)
            #expect(address.login?.password == (text.contains("s3cret") ? "s3cret" : nil))
        } catch {
            #expect(error.rule.hasPrefix(expected) && !error.rule.contains("s3cret"), "\(error.rule)")
        }
    }

    @Test("an empty variable counts as not set, an empty flag does not")
    func empty() throws {
        #expect(try Read(environment: ["HTTP_PORT": ""]).port == 8_001)
        let read = try Read(["--http-port="])
        #expect(read.problems == ["http.port: must not be empty (--http-port)"])
    }

    @Test("all problems are reported together, each with its key and rule")
    func allAtOnce() throws {
        let read = try Read(
            ["--http-port", "80a", "--htp-port", "1", "--log-format=xml"],
            environment: [
                "WORKER_DRAIN": "5 seconds", "UNRELATED": "x", "DATABASE_URL": "mysql://me:hunter2@h/d",
            ],
            yaml: "rabbitmq:\n  url: \"http://me:hunter2@host\"\nshop:\n  nmae: x\nhttp: 5\n"
        )
        #expect(
            read.problems == [
                "unknown flag --htp-port; did you mean --http-port?",
                "http.port: must be a whole number from 1 to 65535, not \"80a\" (--http-port)",
                "worker.drain: must be a whole number and a unit: 250ms, 5s, 2m, 1h or 7d, not \"5 seconds\" "
                    + "(WORKER_DRAIN)",
                "rabbitmq.url: must start with amqp:// or amqps:// (file)",
                "database.url: must begin with sqlite: or postgres:// (DATABASE_URL)",
                "log.format: must be one of pretty, json, not \"xml\" (--log-format)",
                "http: is a section, not a value (file)",
                "shop.nmae: unknown setting; did you mean shop.name? (file)",
            ]
        )
        #expect(read.error?.exitCode == .settings)
        #expect(read.error?.explanation.contains("hunter2") == false)
    }

    @Test("an error that only concerns the form of the command line is a usage error")
    func usage() throws {
        let read = try Read([
            "--colour", "red", "stray", "--http-port", "1", "--http-port", "2", "--shop-name",
        ])
        #expect(read.error?.exitCode == .usage)
        #expect(
            read.problems == [
                "unknown flag --colour", "unexpected argument 3", "--http-port: given more than once",
                "--shop-name: needs a value",
            ]
        )
    }

    @Test("an unexpected argument, which may contain a password, is not shown")
    func strayURL() throws {
        let read = try Read(["amqp://me:hunter2@host"])
        #expect(read.problems == ["unexpected argument 1"])
    }

    @Test(
        "no part of a secret is shown if the shell splits it into several arguments",
        arguments: [
            ["--rabbitmq-url", "amqp://me:a", "hunter2", "b@host"],
            ["--rabbitmq-url=amqp://me:a", "--hunter2@host"], ["--database-url", "--hunter2"],
            ["--rabbitmq-url", "amqp://me:a", "--hunter2 b@host", "--hunter2 b@host"],
            ["--rabbitmq-url", "amqp://me:a", "--hunter2", "b@host"],
        ]
    )
    func cutSecrets(arguments: [String]) throws {
        let error = try #require(try Read(arguments).error)
        #expect(!error.explanation.contains("hunter2"), "\(error.explanation)")
    }

    @Test("a file with invalid YAML is one of the problems, and is not quoted")
    func malformedFile() throws {
        let read = try Read(["--http-port=x"], yaml: "rabbitmq:\n  url: 'hunter2\n :: [\n")
        #expect(read.problems.count == 2)
        #expect(
            read.error?.explanation.contains("shop.yaml line 4: invalid YAML") == true
        )
        #expect(read.error?.explanation.contains("hunter2") == false)
    }

    @Test(
        "an empty file, and a section whose keys are comments, are valid",
        arguments: ["", "# x\n\n", "http:\n"]
    )
    func emptyFile(yaml: String) throws {
        #expect(try Read(yaml: yaml).error == nil)
    }

    @Test("a list in the file is equivalent to comma-separated text")
    func list() throws {
        let read = try Read(yaml: "rabbitmq:\n  url: [\"amqp://a\", \"amqp://b\"]\n")
        #expect(read.broker?.endpoints.map(\.host) == ["a", "b"])
    }

    @Test("the help shows every flag with its default")
    func help() throws {
        let help = try Read().help
        for line in ["--http-port", "[8001]", "--rabbitmq-url", "--config-directory", "sqlite:.run/shop.db"] {
            #expect(help.contains(line), "\(line)")
        }
    }

    @Test("control characters in an invalid value do not reach the terminal")
    func controlCharacters() throws {
        let read = try Read(["--http-port", "\u{1B}[31m\n"])
        #expect(read.error?.explanation.contains("\u{1B}") == false)
        #expect(read.problems.first?.contains("\\u{1b}[31m\\n") == true)
    }

    @Test(
        "an invalid value that may contain a login is not shown, even if the setting is not a secret",
        arguments: ["http://shop:madeup@127.0.0.1:4318", "shop:madeup@host", "https://host/?token=madeup"]
    )
    func login(value: String) throws {
        let read = try Read(environment: ["WORKER_DRAIN": value])
        #expect(read.problems.count == 1 && !read.problems[0].contains("madeup"))
    }

    @Test("a service link of Kubernetes is ignored with a warning", arguments: ["tcp", "udp", "sctp"])
    func serviceLink(scheme: String) throws {
        let links = ["HTTP_PORT": "\(scheme)://10.0.0.7:80", "OTHER_PORT": "tcp://10.0.0.8:80"]
        let read = try Read(environment: links, yaml: "http:\n  port: 9000\n")
        #expect(read.error == nil && read.port == 9_000)
        #expect(read.warnings.count == 1 && read.warnings[0].hasPrefix("http.port ignores HTTP_PORT"))
        #expect(try Read(["--http-port", "tcp://10.0.0.7:80"]).error != nil)
    }
}

@Suite("Durations as text", .withoutDatabase)
struct DurationTextTests {
    @Test(
        "a duration is a whole number and a unit",
        arguments: [
            ("250ms", .milliseconds(250)), ("5s", .seconds(5)), ("2m", .seconds(120)),
            ("1h", .seconds(3_600)),
            ("7d", .seconds(604_800)), ("0s", .zero), ("007s", .seconds(7)),
        ] as [(String, Duration)]
    )
    func units(text: String, expected: Duration) {
        #expect(Duration(text: text) == expected)
    }

    @Test(
        "any other text is invalid",
        arguments: [
            "", "5", "s", "-5s", "+5s", "1.5s", "5 s", " 5s", "5S", "5sec", "5ss", "1h30m", "٣s", "½h",
            "9223372036854775807h", "99999999999999999999s",
        ]
    )
    func invalid(text: String) {
        #expect(Duration(text: text) == nil)
    }

    @Test(
        "the text has the largest unit that keeps the number whole, but no days",
        arguments: [
            (.zero, "0s"), (.milliseconds(1), "1ms"), (.milliseconds(1_500), "1500ms"), (.seconds(90), "90s"),
            (.seconds(120), "2m"), (.seconds(86_400), "24h"),
        ] as [(Duration, String)]
    )
    func text(duration: Duration, expected: String) {
        #expect(duration.text == expected)
        #expect(Duration(text: expected) == duration)
    }

    @Test("a list is valid if all its parts are")
    func lists() {
        #expect([Duration](text: "1s, 5s,30s") == [.seconds(1), .seconds(5), .seconds(30)])
        #expect([Duration](text: "1s,,5s") == nil)
        #expect([Duration](text: "1s,x") == nil)
    }
}
