import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite("orderctl up in unusual circumstances", .serialized, .broker)
struct UpTests {
    private static let noWorkers = [
        "--inventory-workers", "0", "--notification-workers", "0", "--analytics-workers", "0",
    ]

    @Test(
        "it uses a given broker, restarts a program that dies, and ends the processes of a killed up"
    )
    func orphanedProcesses() async throws {
        let broker = try TestBroker.current()
        let directory = try TemporaryDirectory("order-system")
        var left: [Int32] = []
        try await OrderSystem.run(Self.noWorkers, in: directory) { system in
            #expect(try system.state().processes.map(\.name) == ["dashboard", "order-service"])
            #expect(try system.state().rabbitmq == broker.url)
            #expect(try system.state().management == broker.managementURL)
            let banner = try await system.up.line(containing: "Management UI")
            #expect(banner.hasSuffix(broker.managementURL))
            try await system.killAndAwaitRestart("order-service")
            left = try system.state().processes.map(\.pid)
            _ = await system.up.process.kill()
        }
        for pid in left { #expect(isRunning(pid)) }
        let stale = try await ProgramUnderTest.run(
            "orderctl",
            ["show", "some-order", "--directory", directory.text, "--order-service", "http://127.0.0.1:1"]
        )
        #expect(stale.exit == .code(69))
        let withoutUI = ["MANAGEMENT_URL": "http://127.0.0.1:1"]
        try await OrderSystem.run(Self.noWorkers, environment: withoutUI, in: directory) { system in
            for pid in left { #expect(!isRunning(pid)) }
            _ = try await system.up.line(containing: "curl -i")
            #expect(!system.up.lines.contains { $0.contains("Management UI") })
            #expect(
                system.up.lines.contains {
                    $0.contains("Stopped the processes of an earlier `up`: dashboard, order-service")
                }
            )
            system.up.process.send(SIGINT)
            let exit = try await system.up.exit()
            #expect(exit == .code(0))
        }
    }

    @Test("a closed terminal does not stop `nohup orderctl up`, and Ctrl-Z stops no program")
    func terminal() async throws {
        try await OrderSystem.run(
            ["--notification-workers", "0", "--analytics-workers", "0"],
            isHangupIgnored: true
        ) { system in
            let programs = try system.state().processes
            for pid in programs.map(\.pid) + [system.up.process.pid] { kill(pid, SIGHUP) }
            kill(system.up.process.pid, SIGSTOP)
            defer { kill(system.up.process.pid, SIGCONT) }
            // Each order logs 200 bytes, which is more than the pipe and the order service's buffer can hold.
            let submitted = try await system.orderctl(
                "submit",
                "--user=1",
                "--product=\(Int64.max)",
                "--quantity=1",
                "--price=5",
                "--count=2000"
            )
            #expect(submitted.exit == .code(0), "\(submitted.error)")
            try await eventually("the worker handles all orders") {
                try await system.outcomes(of: "inventory").values.reduce(0, +) >= 2_000
            }
            for address in try [system.state().order_service] + programs.compactMap(\.admin) {
                let live = try await system.http.send(HTTPRequest("GET", "\(address)/health/live"))
                #expect(live.status == 200)
            }
            kill(system.up.process.pid, SIGCONT)
            _ = try await system.up.line(containing: "Log lines were dropped")
            #expect(try system.state().processes.map(\.pid) == programs.map(\.pid))
        }
    }

    @Test(
        "a full disk does not stop up: a killed program is restarted, and up.json is written later",
        .smallDisk
    )
    func fullDisk() async throws {
        try await SmallDisk.with(megabytes: 16) { disk in
            let directory = try TemporaryDirectory("run", in: disk.path)
            try await OrderSystem.run(Self.noWorkers, in: directory) {
                system in
                let program = try system.pid(of: "order-service")
                try await disk.fill()
                kill(program, SIGKILL)
                try await eventually("the program is started again") {
                    system.up.lines.count { $0.contains("Starting  version=") } == 2
                }
                _ = try await system.up.line(containing: "Cannot write \(directory.text)")
                try await disk.makeRoom()
                try await eventually("up.json names the new process") {
                    try system.pid(of: "order-service") != program
                }
                try await eventually("orders are accepted again") {
                    try await system.place(#"{"user_id":1,"product_id":2,"quantity":1,"price":5}"#).status
                        == 201
                }
                #expect(system.up.lines.count { $0.contains("Cannot write") } == 1)
            }
        }
    }

    @Test("two systems that start at the same moment use different ports, whichever user starts them")
    func samePorts() async throws {
        // `up` does not take a reserved port. The same number below the range of `FreePort` is just as exclusive.
        let port = try await eventualValue("a port is free") {
            [try FreePort.reserve() - 12_001].first(where: FreePort.isFree)
        }
        let addresses = try await withThrowingTaskGroup(of: String.self) { group in
            for _ in 0..<2 {
                group.addTask {
                    // The two systems share no temporary directory, like those of two users.
                    let home = try TemporaryDirectory("user")
                    let environment = try await TestBroker.current().addVirtualHost().host.environment
                        .merging(["TMPDIR": home.text, "HTTP_PORT": "\(port)"]) { $1 }
                    let run = try TemporaryDirectory("run", in: home.path)
                    var address = ""
                    try await OrderSystem.run(Self.noWorkers, environment: environment, in: run) { system in
                        address = try system.state().order_service
                    }
                    return address
                }
            }
            return try await group.reduce(into: Set()) { $0.insert($1) }
        }
        #expect(addresses.count == 2)
        #expect(addresses.contains("http://127.0.0.1:\(port)"))
    }

    /// The output of RabbitMQ when it cannot start, and the expected parts of the error message of `up`.
    private static let startFailures = [
        (
            // RabbitMQ 4.3.6 with the data of 3.10.8.
            """
            2026-12-17 18:15:37.206784+00:00 [error] <0.209.0> Feature flags: `stream_sac_coordinator_unblock_group`: \
            required feature flag not enabled! It must be enabled before upgrading RabbitMQ.
            2026-12-17 18:15:37.250070+00:00 [error] <0.209.0> Failed to initialize feature flags registry: \
            {disabled_required_feature_flag,
            2026-12-17 18:15:37.250070+00:00 [error] <0.209.0>                 stream_sac_coordinator_unblock_group}
            BOOT FAILED
            ===========
            Error during startup: {error,
                                      {failed_to_initialize_feature_flags_registry,
                                          {disabled_required_feature_flag,
                                              stream_sac_coordinator_unblock_group}}}
            """,
            ["/rabbitmq, which an earlier version wrote. Move that directory away", "orderctl events replay"]
        ),
        (
            """
            2026-12-17 18:19:10.229744+00:00 [error] <0.132.0> You've tried to set heartbeet, but there is no setting \
            with that name.
            2026-12-17 18:19:10.251612+00:00 [error] <0.132.0>   Did you mean one of these?
            2026-12-17 18:19:10.808168+00:00 [error] <0.132.0> BOOT FAILED
            Error during startup: {error,failed_to_prepare_configuration}
            """,
            ["(exit code 1): You've tried to set heartbeet, but there is no setting with that name.", "/log"]
        ),
        ("Error during startup: {error,not_json}\n", ["(exit code 1); its log is in "]),
    ]

    @Test(
        "a broker that cannot start is explained in one line, without Erlang terms",
        .smallDisk,
        arguments: startFailures
    )
    func brokerFailure(printed: String, expected: [String]) async throws {
        let directory = try TemporaryDirectory("order-system")
        let (text, server) = (directory.text(of: "printed"), directory.text(of: "rabbitmq-server"))
        try Data(printed.utf8).write(to: URL(filePath: text))
        try Data("#!/bin/sh\ncat '\(text)'\nexit 1\n".utf8).write(to: URL(filePath: server))
        // Replaces the real server, but only in the mount namespace of this process and its children.
        let script = """
            chmod 755 "$0" && mount --bind "$0" /usr/lib/rabbitmq/bin/rabbitmq-server && exec "$@"
            """
        let finished = try await ProgramUnderTest.run(
            "/usr/bin/unshare",
            ["--mount", "/bin/sh", "-c", script, server, "\(PackageLayout.programs)/orderctl"]
                + ["up", "--directory", directory.text(of: "run")]
        )
        #expect(finished.exit == .code(69))
        for text in expected { #expect(finished.error.contains(text), "\(finished.error)") }
        #expect(!finished.error.contains("{"))
        #expect(finished.error.split(separator: "\n").count == 1)
        #expect(try await processes(of: directory.text(of: "run/rabbitmq")).isEmpty)
    }

    /// The processes of the private broker in a directory.
    private func processes(of directory: String) async throws -> String {
        let search = "grep -lsz '^HOME=\(directory)$' /proc/[0-9]*/environ"
        return try await ProgramUnderTest.run("/bin/sh", ["-c", search]).output
    }

    @Test("an older RabbitMQ does not start with the data of a newer one, because it would lose the data")
    func downgrade() async throws {
        let directory = try TemporaryDirectory("order-system")
        let rabbitmq = directory.text(of: "rabbitmq")
        try FileManager.default.createDirectory(atPath: rabbitmq, withIntermediateDirectories: true)
        try Data("99.0.1".utf8).write(to: URL(filePath: "\(rabbitmq)/version"))
        let finished = try await ProgramUnderTest.run("orderctl", ["up", "--directory", directory.text])
        #expect(finished.exit == .code(69))
        #expect(
            finished.error.contains("cannot use the data in \(rabbitmq), which RabbitMQ 99.0.1 wrote. Move")
        )
        #expect(finished.error.contains("orderctl events replay"))
        #expect(try await processes(of: rabbitmq).isEmpty)
    }

    @Test("a moved directory keeps its queues, or up says how to get them back")
    func movedDirectory() async throws {
        let (old, new) = (try TemporaryDirectory("order-system"), try TemporaryDirectory("order-system"))
        try await ProgramUnderTest.with("orderctl", ["up", "--directory", old.text]) { up in
            _ = try await up.line(containing: "Everything is ready", within: .seconds(120))
            let backup = try await ProgramUnderTest.run(
                "orderctl",
                ["backup", new.text(of: "backup"), "--directory", old.text]
            )
            try #require(backup.exit == .code(0), "\(backup)")
        }
        let moved = new.text(of: "moved")
        try FileManager.default.moveItem(atPath: old.text, toPath: moved)
        if try String(contentsOfFile: "\(moved)/rabbitmq/version", encoding: .utf8).hasPrefix("3.") {
            let refused = try await ProgramUnderTest.run("orderctl", ["up", "--directory", moved])
            #expect(refused.exit == .code(69) && refused.error.contains("its data was in \(old.text)/rabbitmq"))
            let arguments = ["restore", new.text(of: "backup"), "--force", "--directory", moved]
            let restore = try await ProgramUnderTest.run("orderctl", arguments)
            try #require(restore.exit == .code(0), "\(restore)")
        }
        try await ProgramUnderTest.with("orderctl", ["up", "--directory", moved]) { up in
            _ = try await up.line(containing: "Everything is ready", within: .seconds(120))
        }
    }

    @Test("with invalid settings for any program, up names each variable and exits with 78 before the broker starts")
    func badSettings() async throws {
        let directory = try TemporaryDirectory("order-system")
        let wrong = [
            "DATABASE_URL": "mysql://me:topsecret@host/orders", "WORKER_PREFETCH": "many",
            "LOG_LEVEL": "loud",
            "HTTP_RATE": "fast", "SMTP_TIMEOUT": "soon", "ADMIN_PORT": "x",
        ]
        let finished = try await ProgramUnderTest.run(
            "orderctl",
            ["up", "--directory", directory.text],
            environment: wrong
        )
        #expect(finished.exit == .code(78))
        for variable in wrong.keys {
            let lines = finished.error.split(separator: "\n").filter { $0.hasSuffix("(\(variable))") }
            #expect(lines.count == 1, "\(variable): \(finished.error)")
        }
        #expect(!finished.error.contains("topsecret"))
        #expect(!finished.output.contains("Starting RabbitMQ"))
        #expect(!FileManager.default.fileExists(atPath: directory.text(of: "up.json")))
    }

    @Test("a worker count for an unknown service is a usage error, and nothing starts")
    func unknownService() async throws {
        let directory = try TemporaryDirectory("order-system")
        let finished = try await ProgramUnderTest.run(
            "orderctl",
            ["up", "--directory", directory.text, "--workers", "nowhere=2"]
        )
        #expect(finished.exit == .code(64))
        #expect(finished.error.contains("nowhere-worker"))
    }
}
