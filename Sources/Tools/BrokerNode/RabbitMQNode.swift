import Curl
import DefaultFiles
import FoundationEssentials
import Glibc
package import SystemPackage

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
        try files.prepare()
        try await checkVersion()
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
            files.dataVersion = Version(in: banner.0)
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

    /// Refuses data of a later series: 3.10 even starts with the data of 4.3, but without its queues.
    private func checkVersion() async throws(NodeError) {
        let link = try? FileManager.default.destinationOfSymbolicLink(atPath: Self.serverPath)
        // `rabbitmqctl` takes 1 to 3 s, so it runs only if the package may have changed.
        guard let last = files.dataVersion, last != link.flatMap({ Version(in: $0) }),
            let installed = await installedVersion(), installed.isEarlierSeries(than: last)
        else { return }
        throw incompatibleData(installed: installed)
    }

    /// The version that `rabbitmqctl` reports; called while the node does not run.
    private func installedVersion() async -> Version? {
        // `rabbitmqctl` needs a port mapper. If none runs, it starts one that would continue to run.
        try? await startPortMapper()
        let version = try? await rabbitmqctl(["version"])
        await stopPortMapper()
        return version.flatMap { Version(in: $0) }
    }

    private func incompatibleData(installed: Version?) -> NodeError {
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
        let output = OutputLines()
        let process = try await ChildProcess.start(
            ChildCommand(
                executable: "/usr/lib/rabbitmq/bin/rabbitmqctl",
                arguments: ["--quiet"] + arguments,
                environment: files.environment,
                output: .lines { output.append($0) }
            )
        )
        let exit = await process.waitForExit(within: .seconds(30))
        await process.kill()
        let text = output.all.joined(separator: "\n")
        guard exit == .code(0) else {
            let ending = exit.map(String.init(describing:)) ?? "still running after 30 s"
            throw NodeError(.commandFailed, "rabbitmqctl \(arguments.first ?? ""): \(ending)\n\(text)")
        }
        return text
    }
}

/// The settings of a private node.
package struct NodeSettings: Sendable {
    /// A starting broker recovers its queues before its exchanges, so it can fail to return a retry that is due. It then
    /// tries again after 10 s instead of 3 minutes. `rabbitmq.conf` has no key for this.
    package static let deadLetterArguments: String = "-rabbit dead_letter_worker_publisher_confirm_timeout 10000"

    /// The directory of its data, logs and copied configuration; created if missing, kept when the node stops.
    package var directory: FilePath
    /// The folder with `rabbitmq.conf`, `enabled_plugins` and `definitions.json`. Each has a built-in default.
    package var configuration: FilePath
    package var ports: NodePorts
    /// The passwords; a user of `definitions.json` without one cannot log in.
    package var logins: BrokerLogins
    /// Workers that get a user in addition to those of `definitions.json`.
    package var additionalUsers: [String]
    /// The users that may also publish events.
    package var publishers: [String] = []
    /// Environment variables that mark the processes of the node.
    package var marks: [String: String] = [:]
    /// The cluster of the node; `nil` is a single node with its own port mapper.
    package var cluster: NodeCluster?
    /// A start takes 8 to 14 s on two idle cores, and several times as long on busy ones. A node that fails to start
    /// exits, so this limit only applies to one that hangs.
    package let startTimeout: Duration = .seconds(300)
    /// A stop takes 6 s.
    package var stopTimeout = Duration.seconds(30)

    package init(
        directory: FilePath,
        configuration: FilePath,
        ports: NodePorts,
        logins: BrokerLogins = BrokerLogins(),
        additionalUsers: [String] = []
    ) {
        self.directory = directory
        self.configuration = configuration
        self.ports = ports
        self.logins = logins
        self.additionalUsers = additionalUsers
    }

    /// The AMQP address with the operator's login.
    ///
    /// It has no path, which every client reads as the virtual host `/`. Some clients read the path `/` as an empty
    /// name.
    package var url: String { "amqp://\(user):\(password)@127.0.0.1:\(ports.amqp)" }

    /// The AMQP address with a user's login; `nil` for a user without a password.
    package func url(of user: String) -> String? {
        logins.password(of: user).map { "amqp://\(user):\($0)@127.0.0.1:\(ports.amqp)" }
    }

    /// The operator, who needs the tag `administrator`.
    package var user: String { BrokerLogins.operatorName }
    package var password: String { logins.password(of: user) ?? "" }
    package var managementURL: String { "http://127.0.0.1:\(ports.management)" }
}

/// A cluster of nodes on this machine, which must be started together.
///
/// The ports of all nodes name the same port mapper, which the caller runs.
package struct NodeCluster: Hashable, Sendable {
    /// This node's name, without a host.
    package var member: String
    /// The names of all nodes.
    package var members: [String]
    /// The Erlang cookie; a secret.
    package var cookie: String

    package init(member: String, members: [String], cookie: String) {
        self.member = member
        self.members = members
        self.cookie = cookie
    }

    fileprivate var configuration: String {
        let nodes = members.enumerated()
            .map { "cluster_formation.classic_config.nodes.\($0 + 1) = \($1)@localhost\n" }
        return "cluster_formation.peer_discovery_backend = classic_config\n" + nodes.joined()
            + "cluster_partition_handling = pause_minority\n"
    }
}

/// The reason why a private node, or another child process, failed.
package struct NodeError: Error, Equatable, CustomStringConvertible {
    package enum Kind: Equatable, Sendable {
        /// RabbitMQ is not installed on this machine.
        case notInstalled
        /// The directory or a file in it could not be read or written.
        case directory
        /// A program could not be started; no process exists.
        case cannotStart
        /// The node ended before it was ready.
        case died
        /// The node ended because another program listens on one of its ports.
        case portTaken
        /// The installed version of RabbitMQ cannot use the data.
        case incompatibleData
        /// The node was not ready before the timeout.
        case notReady
        case noPort
        /// A `rabbitmqctl` command failed.
        case commandFailed
    }

    package let kind: Kind
    /// What failed and why, without secrets.
    package let description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}

/// A version such as 3.10.8.
private struct Version: Equatable, CustomStringConvertible {
    let numbers: [Int]

    /// Finds the version in a string.
    init?(in text: some StringProtocol) {
        guard let match = String(text).firstMatch(of: /[0-9]+(\.[0-9]+)+/) else { return nil }
        numbers = match.0.split(separator: ".").compactMap { Int($0) }
    }

    var description: String { numbers.map(String.init).joined(separator: ".") }

    /// Compares 3.10 with 4.0, but not 4.0.5 with 4.0.9: RabbitMQ supports no downgrade to an earlier series.
    func isEarlierSeries(than other: Version) -> Bool {
        numbers.prefix(2).lexicographicallyPrecedes(other.numbers.prefix(2))
    }
}

/// The files of a node, and its environment.
private struct NodeFiles {
    let settings: NodeSettings

    var home: FilePath { settings.directory }
    var logs: FilePath { home.appending("log") }
    var outputPath: FilePath { logs.appending("output.log") }
    private var mnesia: FilePath { home.appending("mnesia") }
    private var ownConfiguration: FilePath { home.appending("conf.d") }

    /// The output of all starts of the node.
    var output: Data { FileManager.default.contents(atPath: outputPath.string) ?? Data() }

    /// The version of RabbitMQ that last started with this data; `nil` for new data.
    var dataVersion: Version? {
        get {
            FileManager.default.contents(atPath: home.appending("version").string)
                .flatMap { Version(in: String(decoding: $0, as: UTF8.self)) }
        }
        nonmutating set {
            guard let newValue, newValue != dataVersion else { return }
            // Without the file, only the error message of RabbitMQ shows that a version is incompatible.
            try? PrivateFile.write("\(newValue)".utf8, to: home.appending("version"))
        }
    }

    /// Writes the configuration; data and logs stay.
    func prepare() throws(NodeError) {
        do {
            let files = FileManager.default
            for folder in [home, mnesia, logs, ownConfiguration] {
                try files.createDirectory(atPath: folder.string, withIntermediateDirectories: true)
            }
            for name in ["rabbitmq.conf", "enabled_plugins"] {
                let source = settings.configuration.appending(name).string
                let content: Data = try DefaultFiles.read("rabbitmq/\(name)", overriddenBy: source)
                try PrivateFile.write(content, to: home.appending(name))
            }
            var definitions = try BrokerDefinitions(inFolder: settings.configuration)
            for user in settings.additionalUsers { definitions.add(worker: user) }
            for user in settings.publishers { definitions.permitPublishing(by: user) }
            // The node imports this file at each start.
            try PrivateFile.write(
                definitions.rendered(with: settings.logins),
                to: home.appending("definitions.json")
            )
            try PrivateFile.write(configuration.utf8, to: ownConfiguration.appending("50-node.conf"))
            // Erlang refuses a cookie that others can read.
            let cookie = home.appending(".erlang.cookie")
            if !files.fileExists(atPath: cookie.string) {
                let secret = settings.cluster?.cookie ?? BrokerLogins.secret()
                try PrivateFile.write(secret.utf8, to: cookie)
            }
            try writeCommandLineTool()
        } catch {
            throw NodeError(.directory, "cannot prepare the broker's directory \(home): \(error)")
        }
    }

    /// Writes a `rabbitmqctl` for this node; the installed one looks for the cookie and the port mapper elsewhere.
    private func writeCommandLineTool() throws {
        let variables = environment.sorted { $0.key < $1.key }
            .map { "export \($0.key)=\($0.value.shellQuoted)\n" }
        let script = "#!/bin/sh\n\(variables.joined())exec /usr/lib/rabbitmq/bin/rabbitmqctl --quiet \"$@\"\n"
        let path = home.appending("rabbitmqctl")
        try PrivateFile.write(script.utf8, to: path)
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path.string)
    }

    /// The settings of this node alone, read after the shared `rabbitmq.conf`.
    private var configuration: String {
        """
        # Written at each start; the settings that all nodes share are in rabbitmq.conf.
        listeners.tcp.default = 127.0.0.1:\(settings.ports.amqp)
        management.tcp.ip = 127.0.0.1
        management.tcp.port = \(settings.ports.management)
        prometheus.tcp.ip = 127.0.0.1
        prometheus.tcp.port = \(settings.ports.prometheus)
        definitions.import_backend = local_filesystem
        definitions.local.path = \(home.appending("definitions.json"))
        # Absolute limits, because the node shares the machine with other programs.
        disk_free_limit.absolute = 64MB
        vm_memory_high_watermark.absolute = 1GB
        log.file = rabbit.log
        \(settings.cluster?.configuration ?? "")
        """
    }

    /// The whole environment of the node and of its command-line tools.
    var environment: [String: String] {
        let ports = settings.ports
        let variables = [
            "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "LANG": "C.UTF-8",
            "HOME": home.string,
            // The start script then replaces itself with the Erlang VM, so that the VM is the child process.
            "RUNNING_UNDER_SYSTEMD": "true",
            "RABBITMQ_CONF_ENV_FILE": "/dev/null",
            // The port mapper makes the name unique.
            "RABBITMQ_NODENAME": "\(settings.cluster?.member ?? "order-events")@localhost",
            "RABBITMQ_NODE_IP_ADDRESS": "127.0.0.1",
            "RABBITMQ_NODE_PORT": "\(ports.amqp)",
            "RABBITMQ_DIST_PORT": "\(ports.distribution)",
            "RABBITMQ_MNESIA_BASE": mnesia.string,
            "RABBITMQ_LOG_BASE": logs.string,
            "RABBITMQ_CONFIG_FILE": home.appending("rabbitmq.conf").string,
            "RABBITMQ_CONFIG_FILES": ownConfiguration.string,
            "RABBITMQ_ADVANCED_CONFIG_FILE": home.appending("advanced.config").string,
            "RABBITMQ_ENABLED_PLUGINS_FILE": home.appending("enabled_plugins").string,
            "RABBITMQ_PID_FILE": home.appending("rabbitmq.pid").string,
            "RABBITMQ_CTL_DIST_PORT_MIN": "\(ports.commandLine)",
            "RABBITMQ_CTL_DIST_PORT_MAX": "\(ports.commandLine)",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS":
                "-kernel inet_dist_use_interface {127,0,0,1} \(NodeSettings.deadLetterArguments)",
            "ERL_EPMD_PORT": "\(ports.epmd)",
            "ERL_EPMD_ADDRESS": "127.0.0.1",
        ]
        return variables.merging(settings.marks) { $1 }
    }
}
