import ArgumentParser
import FoundationEssentials
import RabbitMQ
import SystemPackage
import TestSupport
import Testing

@testable import LocalSystem
@testable import Operations
@testable import OrderCtl

@Suite("How commands find a system")
struct UpFileTests {
    private let directory: TemporaryDirectory
    private let file = UpFile(
        orderService: "http://127.0.0.1:8001",
        rabbitmq: "amqp://operator:s3cret@127.0.0.1:5672",
        management: "http://127.0.0.1:15672",
        key: "s3cret",
        processes: [
            .init(name: "analytics-eu-worker-1", pid: 3, admin: "http://127.0.0.1:3"),
            .init(name: "analytics-worker-1", pid: 1, admin: "http://127.0.0.1:1"),
            .init(name: "analytics-worker-2", pid: 2, admin: "http://127.0.0.1:2"),
            .init(name: "rabbitmq", pid: 7),
        ]
    )

    init() throws {
        directory = try TemporaryDirectory()
    }

    @Test("up.json has the names that scripts rely on, and only its owner can read it")
    func contents() throws {
        var file = file
        file.processes.removeFirst(3)
        try file.save(in: directory.path)
        let path = directory.text(of: "up.json")
        #expect(
            try String(contentsOf: URL(filePath: path), encoding: .utf8) == """
                {"key":"s3cret","management":"http://127.0.0.1:15672","order_service":"http://127.0.0.1:8001",\
                "processes":[{"name":"rabbitmq","pid":7}],"rabbitmq":"amqp://operator:s3cret@127.0.0.1:5672"}

                """
        )
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? UInt16
        #expect(mode == 0o600)
    }

    @Test("the output of up contains no secret")
    func withoutLogins() {
        var file = file
        file.rabbitmq = "amqp://shop:s3cret@one,amqps://shop:s3cret@two/orders"
        #expect(file.withoutLogins.rabbitmq == "amqp://one:5672/,amqps://two:5671/orders")
        #expect(!"\(file.withoutLogins)".contains("s3cret"))
    }

    @Test("the file is used only while its up runs, and a second up does not start")
    func lock() throws {
        try file.save(in: directory.path)
        #expect(try UpFile.running(in: directory.path) == nil)
        let lock = try UpLock(in: directory.path)
        #expect(try UpFile.running(in: directory.path) == file)
        let second = #expect(throws: CommandError.self) { _ = try UpLock(in: directory.path) }
        #expect(second?.message.contains("already running") == true)
        _ = consume lock
        #expect(try UpFile.running(in: directory.path) == nil)
    }

    @Test(
        "a running up provides all addresses and the key; a flag overrides them, and then no secret of up is used"
    )
    func location() async throws {
        try file.save(in: directory.path)
        let lock = try UpLock(in: directory.path)
        let found = try await LocationOptions.parse(["--directory", directory.text]).locate()
        #expect(found.isUp && found.orderService == file.orderService && found.key == "s3cret")
        #expect(found.broker.endpoints.first?.password == "s3cret" && found.management == file.management)
        #expect(found.services.contains("analytics-eu"))
        #expect(found.workers(of: "analytics") == ["http://127.0.0.1:1", "http://127.0.0.1:2"])
        #expect(found.workers(of: "shipping") == [])
        let flags = ["--order-service", "http://a:b@x/shop/", "--rabbitmq-url", "amqps://y"]
        let other = try await LocationOptions.parse(["--directory", directory.text] + flags).locate()
        #expect(other.orderService == "http://x/shop" && other.key == nil)
        #expect(other.management == "https://y:15671")
        _ = consume lock
    }

    @Test("a command does not use the settings if a system is starting, or the user named its directory")
    func absence() async throws {
        let options = try LocationOptions.parse(["--directory", directory.text])
        let absent = await #expect(throws: CommandError.self) { try await options.locate() }
        #expect(absent?.code == 69)
        #expect(absent?.message.hasPrefix("No system is running in \(directory.text)") == true)
        #expect(throws: Never.self) { try UpDirectory.checkSettingsFallback(in: directory.path, isNamed: false) }
        let lock = try UpLock(in: directory.path)
        for isNamed in [true, false] {
            let early = #expect(throws: CommandError.self) {
                try UpDirectory.checkSettingsFallback(in: directory.path, isNamed: isNamed)
            }
            #expect(early?.message.contains("is starting or stopping") == true)
        }
        _ = consume lock
    }

    @Test("the management API is on the broker's host, with TLS if the broker uses it")
    func management() throws {
        let urls = [
            "amqp://u:p@broker:5673/x": "http://broker:15672", "amqps://u:p@[::1]": "https://[::1]:15671",
        ]
        for (url, management) in urls {
            #expect(SystemLocation.managementURL(of: try Endpoint(url: url)) == management)
        }
    }

    @Test("each program's lines begin with its name, in color only on a terminal")
    func prefixes() {
        let plain = LogPrinter(names: ["order-service", "a"], file: .standardOutput, isColored: false)
        #expect(plain.prefix(of: "a") == "a             | ")
        let colored = LogPrinter(names: ["a"], file: .standardOutput, isColored: true)
        #expect(colored.prefix(of: "a").hasPrefix("\u{1B}["))
    }
}
