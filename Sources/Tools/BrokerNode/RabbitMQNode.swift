import Curl
import FoundationEssentials
import Glibc
import SystemPackage

/// A private RabbitMQ server: the Erlang VM and its port mapper (epmd) as child processes.
///
/// It listens on 127.0.0.1 only and works as any user, beside other nodes. The data survives ``stop()`` and ``kill()``.
/// Do not call ``start()`` while another call of it is in progress.
package actor RabbitMQNode {
    package nonisolated let settings: NodeSettings
    private let files: NodeFiles
    private var server: ChildProcess?
    private var portMapper: ChildProcess?

    package init(_ settings: NodeSettings) {
        self.settings = settings
        files = NodeFiles(settings: settings)
    }

    private static let serverPath = "/usr/lib/rabbitmq/bin/rabbitmq-server"

    /// The reason why no node can run on this machine, and the remedy; `nil` if RabbitMQ is installed.
    package static var installationProblem: String? {
        FileManager.default.isExecutableFile(atPath: serverPath)
            ? nil : "RabbitMQ is not installed; on Debian: apt-get install rabbitmq-server"
    }

    /// The AMQP address with the operator's login.
    package nonisolated var url: String { settings.url }

    package nonisolated var managementURL: String { settings.managementURL }

    /// The process id of the Erlang VM; `nil` while it does not run.
    package var pid: Int32? { server.flatMap { $0.isRunning ? $0.pid : nil } }

    /// The ids of all processes of the node.
    package var pids: [Int32] { [server, portMapper].compactMap { $0 }.filter(\.isRunning).map(\.pid) }

    /// Starts the node, unless it is running, and returns when AMQP and the management API respond.
    ///
    /// - Throws: ``NodeError``; then no process of the node is running.
    package func start() async throws(NodeError) {
        if let installationProblem = Self.installationProblem { throw NodeError(.notInstalled, installationProblem) }
        guard pid == nil else { return }
        try checkPlace()
        try files.prepare()
        try await checkVersion()
        try await BrokerPlugin.compile(into: files.plugins, environment: files.environment)
        let earlierOutput = files.output.count
        try await startPortMapper()
        let server = try await ChildProcess.start(
            ChildCommand(
                executable: FilePath(Self.serverPath),
                environment: files.environment,
                workingDirectory: files.home,
                output: .file(files.outputPath)
            )
        )
        self.server = server
        do {
            try await waitUntilReady(server)
        } catch {
            await kill()
            throw error.kind == .died
                ? await explain(error, output: files.output.dropFirst(earlierOutput)) : error
        }
        let output = String(decoding: files.output.dropFirst(earlierOutput), as: UTF8.self)
        // RabbitMQ prints this banner when it has accepted its data.
        if let banner = output.firstMatch(of: /##\s+RabbitMQ [0-9.]+/) {
            files.dataVersion = BrokerVersion(in: banner.0)
        }
    }

    /// The port mapper runs in the foreground, so that it is a child process, not a daemon that the VM leaves behind.
    private func startPortMapper() async throws(NodeError) {
        if settings.cluster != nil || portMapper?.isRunning == true { return }
        portMapper = try await ChildProcess.start(
            ChildCommand(
                executable: "/usr/bin/epmd",
                arguments: ["-port", "\(settings.ports.epmd)", "-address", "127.0.0.1"],
                environment: files.environment,
                output: .file(files.outputPath)
            )
        )
    }

    private func waitUntilReady(_ server: ChildProcess) async throws(NodeError) {
        let http = HTTPClient(connections: 1)
        let check = HTTPRequest(
            "GET",
            "\(managementURL)/api/health/checks/port-listener/\(settings.ports.amqp)",
            login: (settings.user, settings.password),
            timeout: .seconds(2)
        )
        let limit = ContinuousClock.now + settings.startTimeout
        var isLast = false
        while !isLast, !Task.isCancelled {
            // There is one more check after the timeout, because this process may have been suspended (Ctrl-Z).
            isLast = ContinuousClock.now >= limit
            if let exit = server.exit {
                throw NodeError(.died, "RabbitMQ exited during startup (\(exit))")
            }
            // RabbitMQ opens the AMQP port last, after the import of the definitions.
            if let response = try? await http.send(check), response.status == 200 { return }
            try? await Task.sleep(for: .milliseconds(100))
        }
        throw NodeError(
            .notReady,
            "RabbitMQ was not ready within \(settings.startTimeout); its log is in \(files.logs)"
        )
    }

    /// Explains in one line why the node ended while it was starting.
    private func explain(_ error: NodeError, output: Data) async -> NodeError {
        let ports = settings.ports
        var needed = [
            (ports.amqp, "AMQP"), (ports.management, "management"), (ports.prometheus, "Prometheus"),
            (ports.distribution, "Erlang"),
        ]
        // The nodes of a cluster share one port mapper, which runs.
        if settings.cluster == nil { needed.append((ports.epmd, "epmd")) }
        if let (port, use) = needed.first(where: { !FreePort.isFree($0.0) }) {
            return NodeError(.portTaken, "port \(port) (\(use)) is in use by another program")
        }
        let text = String(decoding: output, as: UTF8.self)
        // From 3.11, RabbitMQ requires feature flags that an earlier version may not have enabled in its data.
        if text.contains("disabled_required_feature_flag") {
            return incompatibleData(installed: await installedVersion())
        }
        // The first error that is a sentence, not an Erlang term or a stack trace.
        let reason = text.firstMatch(of: /\[error\] <[0-9.]+> +(?:ERROR: )?(?!BOOT FAILED)([A-Z][^{\n]*)\n/)
        return NodeError(.died, "\(error)\(reason.map { ": \($0.1)" } ?? ""); its log is in \(files.logs)")
    }

    /// RabbitMQ 3.10 stores the absolute path of each quorum queue. After a move, it starts, but no queue works.
    private func checkPlace() throws(NodeError) {
        guard files.dataVersion?.numbers.first == 3, let former = files.formerHome else { return }
        throw NodeError(
            .directory,
            "its data was in \(former), and RabbitMQ 3 cannot use it in another place. Move the folder back. To run the "
                + "system in another place, first run `orderctl backup <folder>` while it runs, and then `orderctl restore <folder> --force` in the new place"
        )
    }

    /// Refuses data of a later series: 3.10 even starts with the data of 4.3, but without its queues.
    private func checkVersion() async throws(NodeError) {
        let link = try? FileManager.default.destinationOfSymbolicLink(atPath: Self.serverPath)
        // `rabbitmqctl` takes 1 to 3 s, so it runs only if the package may have changed.
        guard let last = files.dataVersion, last != link.flatMap({ BrokerVersion(in: $0) }),
            let installed = await installedVersion(), installed.isEarlierSeries(than: last)
        else { return }
        throw incompatibleData(installed: installed)
    }

    /// The version that `rabbitmqctl` reports; called while the node does not run.
    private func installedVersion() async -> BrokerVersion? {
        // `rabbitmqctl` needs a port mapper. If none runs, it starts one that would continue to run.
        try? await startPortMapper()
        let version = try? await rabbitmqctl(["version"])
        await stopPortMapper()
        return version.flatMap { BrokerVersion(in: $0) }
    }

    private func incompatibleData(installed: BrokerVersion?) -> NodeError {
        let installed = installed.map { " \($0)" } ?? ""
        let writer = files.dataVersion.map { "RabbitMQ \($0)" } ?? "an earlier version"
        return NodeError(
            .incompatibleData,
            "RabbitMQ\(installed) cannot use the data in \(settings.directory), which \(writer) wrote"
        )
    }

    /// Waits until the Erlang VM has ended.
    ///
    /// - Returns: `nil` if it never ran or the waiting task was cancelled.
    package func waitForExit() async -> ChildProcess.Exit? {
        await server?.waitForExit()
    }

    /// Stops the node with SIGTERM, and with SIGKILL after the timeout. Returns when all of its processes have ended.
    package func stop() async {
        // A paused node does not react to SIGTERM.
        server?.sendToGroup(SIGCONT)
        await server?.stop(within: settings.stopTimeout)
        server = nil
        await stopPortMapper()
    }

    /// Ends the node with SIGKILL, like a crash; confirmed messages remain on disk.
    package func kill() async {
        await server?.kill()
        server = nil
        await stopPortMapper()
    }

    private func stopPortMapper() async {
        await portMapper?.kill()
        portMapper = nil
    }

    /// Suspends the Erlang VM (SIGSTOP): connections stay open, but nothing responds.
    package func pause() {
        server?.send(SIGSTOP)
    }

    package func resume() {
        server?.send(SIGCONT)
    }

    /// Runs `rabbitmqctl` against this node, which takes 1 to 3 s, and returns its output.
    ///
    /// - Throws: ``NodeError`` of kind `commandFailed` with the output, also after the timeout.
    package func rabbitmqctl(_ arguments: [String]) async throws(NodeError) -> String {
        try await ChildProcess.output(
            of: "/usr/lib/rabbitmq/bin/rabbitmqctl",
            ["--quiet"] + arguments,
            environment: files.environment
        )
    }
}
