import ArgumentParser
import Curl
import FoundationEssentials
import OrderPlan
import Subprocess
import SystemPackage
import UnixSignals

struct Soak: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract:
            "Places and cancels orders while processes are killed and frozen, then checks statuses, stock and revenue.",
        discussion: """
            Runs `orderctl up` in a temporary directory. The seed determines the faults. The last line begins with \
            PASS (exit code 0) or FAIL (exit code 1); after a failure, the directory with all databases and logs remains.
            """
    )

    @Option(help: "The duration of the load in minutes, 1 to 1440.") var minutes = 20
    @Option(help: "Orders per second, 1 to 1000.") var rate = 50
    @Option(help: "The maximum number of orders.") var orders = 10_000_000
    @Option var seed = UInt64.random(in: 0...999_999)
    @Flag(help: "Do not remove the directory.") var keep = false

    func validate() throws {
        guard (1...1_440).contains(minutes) else { throw ValidationError("--minutes must be from 1 to 1440") }
        guard (1...1_000).contains(rate) else { throw ValidationError("--rate must be from 1 to 1000") }
    }

    func run() async throws {
        let directory = FilePath(FileManager.default.temporaryDirectory.path).appending("soak-\(UUID())")
        try FileManager.default.createDirectory(atPath: directory.string, withIntermediateDirectories: true)
        print("seed \(seed), \(rate) orders per second for \(minutes) min, in \(directory)")
        var hasPassed = false
        do {
            hasPassed = try await withThrowingTaskGroup(of: Bool.self) { group in
                group.addTask { try await test(in: directory) }
                group.addTask {
                    for await _ in await UnixSignalsSequence(trapping: .sigint, .sigterm) { break }
                    throw Failure("interrupted")
                }
                // Cancels the test, which then stops `orderctl up`.
                defer { group.cancelAll() }
                return try await group.next() ?? false
            }
        } catch {
            print(error)
        }
        if hasPassed, !keep { try FileManager.default.removeItem(atPath: directory.string) }
        print("\(hasPassed ? "PASS" : "FAIL") seed \(seed)")
        if !hasPassed { throw ExitCode.failure }
    }

    private func test(in directory: FilePath) async throws -> Bool {
        let programs = FilePath(CommandLine.arguments[0]).removingLastComponent()
        let catalog = directory.appending("catalog.csv")
        try Data(PlannedOrder.catalog.utf8).write(to: URL(filePath: catalog.string))
        var options = PlatformOptions()
        // Ctrl-C in the terminal ends only this program, which then stops `orderctl up`.
        options.createSession = true
        options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: .seconds(60))]
        let log = try FileDescriptor.open(
            directory.appending("up.log"),
            .writeOnly,
            options: [.create, .append],
            permissions: .ownerReadWrite
        )
        let result = try await Subprocess.run(
            .path(programs.appending("orderctl")),
            arguments: [
                "up", "--directory", directory.string,
                "--inventory-workers", "2", "--notification-workers", "2", "--analytics-workers", "2",
            ],
            environment: .inherit.updating([
                "CATALOG_FILE": catalog.string, "LOG_FORMAT": "json", "LOG_LEVEL": "warning",
                "RETRY_DELAYS": "1s,2s,5s,10s,20s,30s",
            ]),
            platformOptions: options,
            input: .none,
            output: .fileDescriptor(log, closeAfterSpawningProcess: true),
            error: .combinedWithOutput
        ) { up in
            let system = PrivateSystem(directory: directory, up: up.processIdentifier.value)
            try await system.waitUntilReady()
            let expected = try await withThrowingTaskGroup(of: Int.self) { group in
                group.addTask { try await injectFaults(into: system, seed: seed) }
                let expected = try await placeOrders(at: system.state().order_service)
                group.cancelAll()
                print(
                    "\(expected.statuses.count) orders, \(try await group.next() ?? 0) faults; waiting for the last effects"
                )
                return expected
            }
            let record = directory.appending("accepted.txt")
            try Data(expected.statuses.keys.map { "\($0)\n" }.joined().utf8).write(to: URL(filePath: record.string))
            let deadLetters = try await system.waitUntilIdle()
            let audit = try await audit(programs.appending("orderctl"), directory, record)
            print("\(audit.lost) lost, \(audit.duplicated) duplicated, \(deadLetters) dead-lettered")
            let state = try system.state()
            let differences = try await expected.differences(
                orderService: state.order_service,
                inventory: state.admin(of: "inventory"),
                analytics: state.admin(of: "analytics")
            )
            for difference in differences.prefix(20) { print(difference) }
            let counts = Dictionary(expected.statuses.values.map { ($0, 1) }, uniquingKeysWith: +)
            let summary = counts.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)" }.joined(separator: ", ")
            print("\(summary); \(differences.count) differences in statuses, stock and revenue")
            await up.teardown(using: options.teardownSequence)
            let alarms = try String(contentsOfFile: directory.appending("up.log").string, encoding: .utf8)
                .split(separator: "\n")
                .filter { $0.contains("A service has missed events") || $0.contains("A service has lost timers") }
            for alarm in alarms.prefix(20) { print(alarm) }
            print("\(alarms.count) reports of missing events or lost timers")
            return audit.clean && deadLetters == 0 && differences.isEmpty && alarms.isEmpty
        }
        return result.closureResult
    }

    private typealias PlacedOrder = (order: PlannedOrder, id: String, isCanceled: Bool)

    private func placeOrders(at url: String) async throws -> ExpectedResults {
        let http = HTTPClient(connections: 32)
        let started = ContinuousClock.now
        return try await withThrowingTaskGroup(of: PlacedOrder.self) { group in
            var expected = ExpectedResults()
            for number in 0..<min(orders, minutes * 60 * rate) {
                try await Task.sleep(until: started + .seconds(1) * number / rate, clock: .continuous)
                // At most 64 orders are in flight.
                if number >= 64, let placed = try await group.next() {
                    expected.add(placed.order, id: placed.id, isCanceled: placed.isCanceled)
                }
                group.addTask { try await placeOrder(number, at: url, http) }
            }
            for try await placed in group { expected.add(placed.order, id: placed.id, isCanceled: placed.isCanceled) }
            return expected
        }
    }

    private func placeOrder(_ number: Int, at url: String, _ http: HTTPClient) async throws -> PlacedOrder {
        let order = PlannedOrder(number)
        let request = HTTPRequest(
            "POST",
            url + "/orders",
            headers: [("Content-Type", "application/json"), ("Idempotency-Key", "soak-\(number)")],
            body: Array(order.body.utf8),
            timeout: .seconds(5)
        )
        let id = String(try await send(request, until: [201], http).header("Location")?.suffix(36) ?? "")
        guard order.isToBeCanceled else { return (order, id, false) }
        let cancellation = HTTPRequest("POST", "\(url)/orders/\(id)/cancel", timeout: .seconds(5))
        return (order, id, try await send(cancellation, until: order.cancellationResponses, http).status == 200)
    }

    /// Repeats a request until its response has one of these statuses.
    private func send(_ request: HTTPRequest, until statuses: Set<Int>, _ http: HTTPClient) async throws -> HTTPResponse
    {
        for _ in 0..<240 {
            if let response = try? await http.send(request) {
                if statuses.contains(response.status) { return response }
                guard [429, 503].contains(response.status) else {
                    throw Failure("unexpected response \(response.status) \(response.text)")
                }
            }
            try await Task.sleep(for: .milliseconds(500))
        }
        throw Failure("POST \(request.url) was not accepted within 2 min")
    }

    private struct Audit: Decodable {
        struct Finding: Decodable {
            var kind: String
            var service: String
            var order: String?
            var detail: String
        }

        var findings: [Finding]
        var clean: Bool

        var lost: Int { findings.count { $0.kind == "missing" } }
        var duplicated: Int { findings.count { $0.kind == "double" } }
    }

    private func audit(_ orderctl: FilePath, _ directory: FilePath, _ record: FilePath) async throws -> Audit {
        let result = try await Subprocess.run(
            .path(orderctl),
            arguments: [
                "audit", "--json", "--directory", directory.string, "--accepted", record.string, "--complete",
            ],
            output: .string(limit: 100_000_000),
            error: .currentStandardError
        )
        let audit = try JSONDecoder().decode(Audit.self, from: Data(result.standardOutput.utf8))
        for finding in audit.findings.prefix(20) {
            print("\(finding.order ?? "-") \(finding.service) \(finding.kind): \(finding.detail)")
        }
        return audit
    }
}
