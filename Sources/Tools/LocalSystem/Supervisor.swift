import BrokerNode
import Curl
import FoundationEssentials
import Glibc
package import Operations
import OrderEvents
import RabbitMQ
import ServiceKit
import Synchronization
package import SystemPackage
import UnixSignals

/// Runs the system: starts the broker, declares exchanges and queues, starts the programs, restarts them if they end,
/// changes the number of workers, and stops everything.
///
/// The workers start before the order service, whose `event.types` needs the types that they handle. Other commands
/// communicate with `up` through files in its directory. Only its owner can use those, so `up` needs neither a port nor an
/// API key.
package actor Supervisor {
    struct Running {
        var process: ChildProcess
        var program: UpPlan.Program
        var port: UInt16
        let start: ContinuousClock.Instant = .now
        /// How long it may take to end after SIGTERM.
        var stopTimeout: Duration
        /// When a surplus worker received SIGTERM.
        var drainingSince: ContinuousClock.Instant?
        /// Returns the last error that it has printed.
        let lastError: @Sendable () -> String
    }

    let plan: UpPlan
    let printer: LogPrinter
    /// Called once, when all programs are ready, or when it is clear that only some will be.
    private let announce: @Sendable (UpFile, _ missing: [String]) async -> Void
    private let node: RabbitMQNode?
    let http = HTTPClient(connections: 1)
    var programs: [String: Running] = [:]
    /// The programs that run or wait for a restart.
    var supervised: Set<String>
    /// The workers that `orderctl scale` has removed, until they have ended.
    var surplus: Set<String> = []
    /// The services that `orderctl restart` is replacing.
    var restarting: Set<String> = []
    var failures: StartFailures = StartFailures()
    private var brokerPID: Int32?
    private var isAnnounced = false
    private var isFileOutdated = false
    /// Whether the order service and the dashboard are held back until an operator has dealt with a refused database.
    private var waitsForOperator = false

    /// How long the broker may take to accept declarations, and then the programs to become ready.
    private static let startTimeout = Duration.seconds(120)
    /// How long the order service waits for the workers to report their types of events.
    private static let typesTimeout: Duration = .seconds(30)

    /// Prepares the directory, checks the settings, and runs the system until it is stopped.
    ///
    /// - Parameter announce: Called when the system is ready; returns a text for the log.
    package static func up(
        in named: String?,
        workers counts: [String: Int],
        programs: [String],
        output: FileDescriptor,
        isColored: Bool,
        announce: @escaping @Sendable (UpPlan, UpFile, _ missing: [String]) async -> String?
    ) async throws {
        let environment = ProcessInfo.processInfo.environment
        let directory = FilePath.current.pushing(UpDirectory.choose(named, environment: environment))
        do {
            try PrivateFile.createDirectory(directory)
        } catch {
            throw CommandError.settings("cannot create \(directory); choose another --directory.")
        }
        let lock = try UpLock(in: directory)
        // An `up` that was killed leaves its file behind. While the lock is held, other commands would use that file.
        UpFile.remove(in: directory)
        ScaleRequests(in: directory).removeAll()
        RestartRequests(in: directory).removeAll()
        let orphans = await OrphanedProcesses.end(in: directory)
        try RestoredDirectory(directory).prepareStart()

        let folder: ProgramFolder = try await UpPlan.folder(adding: programs, environment: environment)
        var plan = try UpPlan(
            in: directory,
            workers: counts,
            programs: folder,
            environment: environment,
            current: .current
        )
        let printer = LogPrinter(names: plan.programs.map(\.name), file: output, isColored: isColored)
        if !orphans.isEmpty {
            printer.print("Stopped the processes of an earlier `up`: \(orphans.joined(separator: ", ")).")
        }
        plan.connectClients(reading: await plan.variablesOfFurtherWorkers())
        try await plan.checkSettings(environment: environment)
        try await plan.createDatabaseLogins()
        for note in plan.notes { printer.print(note) }
        let supervisor = Supervisor(plan: plan, printer: printer) { [plan] file, missing in
            if let text = await announce(plan, file, missing) { printer.print(text) }
        }
        defer { printer.flush() }
        try await supervisor.run()
        _ = consume lock
    }

    private init(
        plan: UpPlan,
        printer: LogPrinter,
        announce: @escaping @Sendable (UpFile, _ missing: [String]) async -> Void
    ) {
        self.plan = plan
        self.printer = printer
        self.announce = announce
        supervised = Set(plan.programs.map(\.name))
        node = plan.node.map { RabbitMQNode($0) }
    }

    /// Runs the system until it receives a stop signal or an error occurs. Then it ends every process that it started.
    private func run() async throws {
        // `nohup orderctl up` continues when its terminal is closed.
        let hangup: [UnixSignal] = HangupSignal.isIgnored ? [] : [.sighup]
        let signals = await UnixSignalsSequence(trapping: [.sigint, .sigterm] + hangup)
        // Unstructured because a signal cancels it while this function continues.
        let system = Task { try await self.runSystem() }
        async let _ = self.stop(system, on: signals)
        let result = await system.result
        let isStopped = system.isCancelled
        UpFile.remove(in: plan.directory)
        if isAnnounced {
            // Otherwise, the alert `WorkerNotScraped` would fire for the stopped workers.
            var stopped = file
            stopped.processes = []
            try? PrometheusTargets.save(stopped, brokerPort: node?.settings.ports.prometheus, in: plan.directory)
        }
        // The programs end before the broker, so that they can finish their work.
        await withTaskGroup(of: Void.self) { group in
            for program in programs.values {
                group.addTask { [printer] in
                    program.process.send(SIGTERM)
                    if await program.process.waitForExit(within: program.stopTimeout) == nil {
                        printer.print(Self.killNote(program))
                    }
                    await program.process.kill()
                }
            }
        }
        await node?.stop()
        if !isStopped { try result.get() }
    }

    private func stop(_ system: Task<Void, any Error>, on signals: UnixSignalsSequence) async {
        for await _ in signals {
            guard system.isCancelled else {
                printer.print("\nStopping; press Ctrl-C again to stop without waiting for work in progress.")
                system.cancel()
                continue
            }
            for (name, program) in programs {
                if program.process.isRunning { printer.print("Killing \(name).") }
                program.process.sendToGroup(SIGKILL)
            }
            await node?.kill()
        }
    }

    /// Starts everything and keeps it running until the task is cancelled. It does not end the processes.
    private func runSystem() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            if let node {
                printer.print("Starting RabbitMQ …")
                do {
                    try await node.start()
                } catch {
                    throw CommandError.unavailable(Self.text(error, starting: "RabbitMQ"))
                }
                brokerPID = await node.pid
                group.addTask { try await self.keepRunning("RabbitMQ") { try await self.runBroker(node) } }
            }
            let setup = BrokerSetup(plan: plan, node: node, printer: printer)
            try await setup.declareTopology(timeout: Self.startTimeout)
            try await RestoredDirectory(plan.directory)
                .publishMessages(
                    to: plan.location.broker,
                    environment: plan.programs.first?.environment ?? [:],
                    log: printer.print
                )
            group.addTask { await setup.monitorLogins() }
            for worker in plan.programs where worker.isWorker {
                group.addTask { try await self.supervise(worker) }
            }
            group.addTask { try await self.superviseOrderServiceAndDashboard() }
            group.addTask {
                try await self.announceWhenReady()
                async let _ = self.followRestartRequests()
                await self.followScaleRequests()
            }
            group.addTask { await self.repeatFailedWrites() }
            // Throws the first error of a task.
            for try await _ in group {}
        }
    }

    /// Starts them after the workers have reported their types of events. An order that is reserved before
    /// `order.reserved` is listed never gets that event.
    private func superviseOrderServiceAndDashboard() async throws {
        var orderService = plan.programs[0]
        let listed = AwaitedTypes.configured(environment: orderService.environment)
        let added = try await awaitedTypes().subtracting(listed).sorted()
        if !added.isEmpty {
            let types = (listed + added).joined(separator: ",")
            orderService.environment["EVENT_TYPES"] = types
            orderService.environment[RunningSystem.addedTypesVariable] = added.joined(separator: ",")
            printer.print("The workers wait for \(added.joined(separator: ", ")), so event.types is \(types).")
        }
        // Of two similar types, the sorted order names one as the mistake, so that the warning appears once.
        for (index, type) in added.enumerated() {
            guard let intended = intendedEventType(for: type, among: listed + added[(index + 1)...]) else { continue }
            printer.print("Warning: a worker waits for \(type); did you mean \(intended)?")
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for program in [orderService] + plan.programs.dropFirst().filter({ !$0.isWorker }) {
                group.addTask { try await self.supervise(program) }
            }
            for try await _ in group {}
        }
    }

    /// Asks one worker of each service. Its admin server does not depend on the broker or the order service.
    ///
    /// The wait for a refused worker has no timeout, because orders that are accepted without its types never get those events.
    private func awaitedTypes() async throws -> Set<String> {
        let (awaited, limit) = (AwaitedTypes(at: plan.location), ContinuousClock.now + Self.typesTimeout)
        var missing = Set(plan.programs.filter(\.isWorker).map(\.service))
        var types: Set<String> = []
        // The queue of a stopped service still collects its events.
        for service in Set(plan.services).subtracting(missing).subtracting(StandardService.names) {
            types.formUnion(
                await AwaitedTypes.ofStoppedService(
                    service,
                    inDirectory: plan.directory.string,
                    environment: plan.environment(of: service)
                )
            )
        }
        func canStart(_ service: String) -> Bool {
            plan.programs.contains {
                $0.service == service && supervised.contains($0.name) && failures.all[$0.name] == nil
            }
        }
        defer { waitsForOperator = false }
        while true {
            let refused: [String] = refusedWorkers(of: missing)
            guard !refused.isEmpty || missing.contains(where: canStart) && .now < limit else { break }
            if !refused.isEmpty, !waitsForOperator { printer.print(waitNote(for: refused)) }
            waitsForOperator = !refused.isEmpty
            try await Task.sleep(for: .milliseconds(25))
            for worker in programs.values where missing.contains(worker.program.service) {
                guard let reported = await awaited.ofWorker(at: "http://127.0.0.1:\(worker.port)") else { continue }
                types.formUnion(reported)
                missing.remove(worker.program.service)
            }
        }
        for service in missing.sorted() {
            printer.print(
                "\(service)-worker does not respond, so event.types may lack its types; run `orderctl doctor`."
            )
        }
        return types
    }

    /// Such a worker exits before it knows its types, and starts after `orderctl database accept`. Inventory and analytics
    /// handle only built-in types, so the order service need not wait for them.
    private func refusedWorkers(of services: Set<String>) -> [String] {
        let services = services.subtracting([StandardService.inventory.name, StandardService.analytics.name])
        return plan.programs.filter { services.contains($0.service) }.map(\.name)
            .filter { failures.all[$0]?.reason.contains(DatabaseID.refusalText) == true }
    }

    private func waitNote(for workers: [String]) -> String {
        let startOver = " To delete all orders and start over, stop `up`, and delete \(plan.directory)."
        return
            "The order service and the dashboard wait for \(workers.joined(separator: ", ")) to report their types of events. "
            + "Restore a backup, or accept the new databases with the commands that `orderctl doctor` prints."
            + (node == nil ? "" : startOver)
    }

    private func supervise(_ program: UpPlan.Program) async throws {
        try await keepRunning(program.name, service: program.service) { try await self.run(program) }
        supervised.remove(program.name)
        failures.remove(program.name)
        if !Task.isCancelled { saveFile() }
        if surplus.remove(program.name) != nil { printer.print("\(program.name) has stopped.") }
    }

    /// Restarts a process whenever it ends.
    ///
    /// `run` starts the process if necessary, and waits for its end; it returns `nil` if the task was cancelled or
    /// the process is no longer needed. A ``CommandError`` of `run` ends the whole system. After other errors, the
    /// process is started again.
    private func keepRunning(
        _ name: String,
        service: String? = nil,
        _ run: @Sendable () async throws -> ChildProcess.Exit?
    ) async throws {
        var delay = RestartDelay()
        var reported = ""
        while !Task.isCancelled {
            let started = ContinuousClock.now
            let problem: String
            do {
                guard let exit = try await run() else { return }
                problem = "\(name) exited (\(exit))."
            } catch let error as CommandError {
                throw error
            } catch {
                if Task.isCancelled { return }
                problem = Self.text(error, starting: name)
            }
            let duration = started.duration(to: .now)
            // A process that repeatedly ends for the same reason is reported once.
            if problem != reported || duration >= RestartDelay.healthyDuration {
                printer.print("\(problem) Restarting it.")
            }
            reported = problem
            // `orderctl scale` ends the delay, so that it need not wait after a repair; so does `orderctl restart`.
            let (end, requests) = (ContinuousClock.now + delay.next(after: duration), ScaleRequests(in: plan.directory))
            let request: Date? = service.flatMap(requests.time)
            while .now < end, !Task.isCancelled, service.flatMap(requests.time) == request, programs[name] == nil {
                try? await Task.sleep(until: min(end, .now + .milliseconds(200)))
            }
        }
    }

    private func runBroker(_ node: RabbitMQNode) async throws -> ChildProcess.Exit? {
        if brokerPID == nil {
            try await node.start()
            brokerPID = await node.pid
            printer.print("RabbitMQ is running again.")
            saveFile()
        }
        guard let exit = await node.waitForExit() else { return nil }
        brokerPID = nil
        saveFile()
        return exit
    }

    private func run(_ program: UpPlan.Program) async throws -> ChildProcess.Exit? {
        if programs[program.name] == nil {
            guard !surplus.contains(program.name) else { return nil }
            let running: Running = try await start(program)
            // `orderctl restart` may have started another process for this worker in the meantime.
            if programs[program.name] == nil { programs[program.name] = running } else { await running.process.kill() }
            saveFile()
        }
        // This polls because `orderctl restart` can replace the process at any time.
        while let running = programs[program.name], !Task.isCancelled {
            guard let exit = await running.process.waitForExit(within: .milliseconds(500)),
                programs[program.name]?.process === running.process
            else { continue }
            programs[program.name] = nil
            let (pid, port): (Int32, UInt16) = (running.process.pid, running.port)
            failures.record(program.name, pid: pid, exit, startedAt: running.start, error: running.lastError())
            saveFile()
            guard !surplus.contains(program.name) else { return nil }
            // A restart does not fix invalid settings. A worker whose port is taken ends with the same code, but gets
            // another port. After a refused database, the broker must keep running for `orderctl database accept`.
            if exit == .code(ExitCode.settings.rawValue), !isAnnounced, !program.isWorker || FreePort.isFree(port),
                !running.lastError().contains(DatabaseID.refusalText)
            {
                throw CommandError.settings("\(program.name) cannot start; see its message above.")
            }
            return exit
        }
        return nil
    }

    func start(_ program: UpPlan.Program) async throws -> Running {
        var (port, environment) = (program.port, program.environment)
        if program.isWorker, !FreePort.isFree(port) {
            // Another program has taken the port of a worker that ended.
            port = try FreePort.reserve()
            environment["ADMIN_PORT"] = "\(port)"
        }
        let lastError: Mutex<LastError> = Mutex(LastError(of: program.service))
        let process = try await ChildProcess.start(
            ChildCommand(
                executable: program.executable,
                arguments: program.arguments,
                environment: environment,
                workingDirectory: plan.workingDirectory,
                output: .lines { [printer] lines in
                    printer.print(lines, from: program.name)
                    lastError.withLock { $0.read(lines) }
                }
            )
        )
        let stopTimeout: Duration = .stopTimeout(of: program.service, environment: environment)
        return Running(process: process, program: program, port: port, stopTimeout: stopTimeout) {
            lastError.withLock(\.text)
        }
    }

    private func announceWhenReady() async throws {
        let limit = ContinuousClock.now + Self.startTimeout
        var missing = plan.programs.map(\.name)
        var blockedSince: [String: ContinuousClock.Instant] = [:]
        while true {
            // There is one more check after the timeout, because `up` may have been suspended (Ctrl-Z).
            let isLast = ContinuousClock.now >= limit
            for name in missing {
                let readiness: Readiness = await readiness(of: name)
                if readiness == .ready { missing.removeAll { $0 == name } }
                blockedSince[name] = readiness == .blocked ? blockedSince[name] ?? .now : nil
            }
            // Other commands cannot use the system until it is announced.
            let held: [String] = waitsForOperator ? plan.programs.filter { !$0.isWorker }.map(\.name) : []
            let isWaiting: Bool = missing.contains { name in
                failures.all[name] == nil && !held.contains(name)
                    && blockedSince[name].map { .now < $0 + .seconds(5) } ?? true
            }
            if !isWaiting || isLast { break }
            try await Task.sleep(for: .milliseconds(100))
        }
        for name in missing {
            if let failure = failures.all[name] { printer.print("\(name) cannot start: \(failure.reason)") }
        }
        guard missing.count < plan.programs.count || waitsForOperator else {
            throw CommandError.unavailable("No program has become ready; see the log above.")
        }
        if !missing.contains(OrderEvents.orderService) { await waitForAnnouncements(except: missing) }
        isAnnounced = true
        saveFile()
        await announce(file, missing)
    }

    /// The order service accepts the types of a worker only after its announcement has arrived.
    private func waitForAnnouncements(except missing: [String]) async {
        let workers: [Running] = programs.values.filter { $0.program.isWorker && !missing.contains($0.program.name) }
        await AwaitedTypes(at: plan.location).waitUntilAccepted(at: workers.map { "http://127.0.0.1:\($0.port)" })
    }

    private enum Readiness {
        case ready, starting
        /// A worker that is not ready for another reason than a connection that it is still opening.
        case blocked
    }

    private func readiness(of name: String) async -> Readiness {
        guard let running = programs[name], let response = await http.readiness(at: "http://127.0.0.1:\(running.port)")
        else { return .starting }
        if response.status == 200 { return .ready }
        let broker: String = response.result(ofCheck: "broker") ?? ""
        return running.program.isWorker && (broker == "ok" || broker.contains("refused the request"))
            ? .blocked : .starting
    }

    // MARK: - Scaling

    /// Starts and stops workers as `orderctl scale` requests, until the task is cancelled.
    private func followScaleRequests() async {
        let requests = ScaleRequests(in: plan.directory)
        // A worker that is started again keeps its port.
        var known = Dictionary(uniqueKeysWithValues: plan.programs.map { ($0.name, $0) })
        await withDiscardingTaskGroup { group in
            while (try? await Task.sleep(for: .milliseconds(200))) != nil {
                for service in plan.services {
                    guard let count = requests.count(of: service) else { continue }
                    let names = WorkerCount.names(of: service, count: count)
                    surplus.formUnion(supervised.filter { known[$0]?.service == service })
                    surplus.subtract(names)
                    for name in names where !supervised.contains(name) {
                        // If no port is free, the next round tries again.
                        guard let program = try? known[name] ?? plan.worker(of: service, named: name) else { continue }
                        known[name] = program
                        supervised.insert(name)
                        printer.print("Starting \(name).")
                        // It throws only before the system is ready.
                        group.addTask { try? await self.supervise(program) }
                    }
                }
                drainSurplusWorkers()
                for (name, running) in programs where .now >= running.start + StartFailures.startTime {
                    let hasRecovered: Bool = failures.all[name] != nil
                    failures.remove(name)
                    if hasRecovered { saveFile() }
                }
            }
        }
    }

    private func drainSurplusWorkers() {
        for (name, running) in programs {
            if let since = running.drainingSince {
                guard since.duration(to: .now) > running.stopTimeout else { continue }
                printer.print(Self.killNote(running))
                programs[name]?.drainingSince = .now
                running.process.sendToGroup(SIGKILL)
            } else if surplus.contains(name) {
                printer.print("Stopping \(name) after its events in progress.")
                programs[name]?.drainingSince = .now
                running.process.send(SIGTERM)
            }
        }
    }

    // MARK: - up.json

    private var file: UpFile {
        let processes = programs.sorted { $0.key < $1.key }
            .map { name, running in
                UpFile.Process(
                    name: name,
                    pid: running.process.pid,
                    admin: running.program.isWorker ? "http://127.0.0.1:\(running.port)" : nil
                )
            }
        var file: UpFile = UpFile(
            orderService: plan.location.orderService,
            rabbitmq: plan.rabbitmq,
            management: plan.location.management,
            dashboard: plan.dashboard,
            key: plan.location.key,
            processes: processes + (brokerPID.map { [UpFile.Process(name: "rabbitmq", pid: $0)] } ?? []),
            settings: plan.workerSettings,
            environments: plan.sharedEnvironments
        )
        if !failures.all.isEmpty { file.failures = failures.all }
        return file
    }

    /// Updates `up.json`, which exists from the moment when the system is ready.
    ///
    /// If that fails, for example because the disk is full, the system keeps running.
    func saveFile() {
        guard isAnnounced else { return }
        do {
            // The directory may have been deleted.
            try PrivateFile.createDirectory(plan.directory)
            try file.save(in: plan.directory)
            try PrometheusTargets.save(file, brokerPort: node?.settings.ports.prometheus, in: plan.directory)
            if isFileOutdated { printer.print("\(UpFile.path(in: plan.directory)) is up to date again.") }
            isFileOutdated = false
        } catch {
            if !isFileOutdated {
                printer.print(
                    "Cannot write \(UpFile.path(in: plan.directory)): \(error). The system keeps running, but other "
                        + "commands may use old addresses until the file can be written."
                )
            }
            isFileOutdated = true
        }
    }

    private func repeatFailedWrites() async {
        while (try? await Task.sleep(for: .seconds(2))) != nil {
            if isFileOutdated { saveFile() }
        }
    }

    static func killNote(_ running: Running) -> String {
        "Killing \(running.program.name), which has not stopped within \(running.stopTimeout.text). "
            + "Its events in progress are delivered again."
    }

    static func text(_ error: any Error, starting name: String) -> String {
        let problem = "Cannot start \(name): \(error)."
        guard (error as? NodeError)?.kind == .incompatibleData else { return problem }
        return """
            \(problem) Move that directory away and run `orderctl up` again. Then run `orderctl events replay \
            --to <service>` for each service, to send it the events that were still in its queue.
            """
    }
}

/// The delay before a process is started again: 0.5 s, doubled after each failure up to 30 s.
struct RestartDelay {
    /// After a run of this duration, the delay is 0.5 s again.
    static let healthyDuration = Duration.seconds(30)
    private var failures = 0

    mutating func next(after run: Duration, jitter: Double = .random(in: 0..<1)) -> Duration {
        failures = run >= Self.healthyDuration ? 1 : failures + 1
        return Backoff(base: .milliseconds(500), limit: .seconds(30)).delay(attempt: failures, jitter: jitter)
    }
}
