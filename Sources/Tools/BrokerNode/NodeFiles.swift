import DefaultFiles
import FoundationEssentials
import ServiceKit
import SystemPackage

/// The files of a node, and its environment.
struct NodeFiles {
    let settings: NodeSettings

    var home: FilePath { settings.directory }
    var logs: FilePath { home.appending("log") }
    var outputPath: FilePath { logs.appending("output.log") }
    var plugins: FilePath { home.appending("plugins") }
    private var environmentFile: FilePath { home.appending("rabbitmq-env.conf") }
    private var mnesia: FilePath { home.appending("mnesia") }
    private var ownConfiguration: FilePath { home.appending("conf.d") }
    private var ownSettings: FilePath { ownConfiguration.appending("50-node.conf") }

    /// The output of all starts of the node.
    var output: Data { FileManager.default.contents(atPath: outputPath.string) ?? Data() }

    /// The version of RabbitMQ that last started with this data; `nil` for new data.
    var dataVersion: BrokerVersion? {
        get {
            FileManager.default.contents(atPath: home.appending("version").string)
                .flatMap { BrokerVersion(in: String(decoding: $0, as: UTF8.self)) }
        }
        nonmutating set {
            guard let newValue, newValue != dataVersion else { return }
            // Without the file, only the error message of RabbitMQ shows that a version is incompatible.
            try? PrivateFile.write("\(newValue)".utf8, to: home.appending("version"))
        }
    }

    /// Where the directory was at the last start, if that path no longer leads to it.
    var formerHome: String? {
        let written = FileManager.default.contents(atPath: ownSettings.string) ?? Data()
        let line = /definitions\.local\.path = (.*)\/definitions\.json/
        guard let former = String(decoding: written, as: UTF8.self).firstMatch(of: line).map({ String($0.1) }) else {
            return nil
        }
        let resolved = [former, home.string].map { URL(filePath: $0).resolvingSymlinksInPath().path }
        return resolved[0] == resolved[1] ? nil : former
    }

    /// Writes the configuration; data and logs stay.
    func prepare() throws(NodeError) {
        do {
            let files = FileManager.default
            for folder in [home, mnesia, logs, ownConfiguration] {
                try files.createDirectory(atPath: folder.string, withIntermediateDirectories: true)
            }
            try PrivateFile.write(shared("rabbitmq.conf"), to: home.appending("rabbitmq.conf"))
            let enabled = BrokerPlugin.adding(toEnabled: String(decoding: try shared("enabled_plugins"), as: UTF8.self))
            try PrivateFile.write(enabled.utf8, to: home.appending("enabled_plugins"))
            // A colon would separate two folders. The node's working directory is `home`.
            let own = plugins.string.contains(":") ? "plugins" : plugins.string
            // A shell runs this file. Only there is the folder of the broker's own plugins known.
            let folders = "\(own.shellQuoted):\(BrokerPlugin.systemFolder):\"$RABBITMQ_HOME/plugins\""
            try PrivateFile.write("PLUGINS_DIR=\(folders)\n".utf8, to: environmentFile)
            var definitions = try BrokerDefinitions(inFolder: settings.configuration)
            for user in settings.additionalUsers { definitions.add(worker: user) }
            for user in settings.publishers { definitions.permitPublishing(by: user) }
            // The node imports this file at each start.
            try PrivateFile.write(
                definitions.rendered(with: settings.logins),
                to: home.appending("definitions.json")
            )
            try PrivateFile.write(configuration.utf8, to: ownSettings)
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

    /// Reads a file of the configuration that all nodes share.
    private func shared(_ name: String) throws -> Data {
        try DefaultFiles.read("rabbitmq/\(name)", overriddenBy: settings.configuration.appending(name).string)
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
            "RABBITMQ_CONF_ENV_FILE": environmentFile.string,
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
                "-kernel inet_dist_use_interface {127,0,0,1} \(NodeSettings.erlangArguments)",
            "ERL_EPMD_PORT": "\(ports.epmd)",
            "ERL_EPMD_ADDRESS": "127.0.0.1",
        ]
        return variables.merging(settings.marks) { $1 }
    }
}
