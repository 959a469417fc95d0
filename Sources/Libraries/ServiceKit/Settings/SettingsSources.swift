/// The unparsed values of all settings, from the command line, environment variables and `Config/<program>.yaml`.
package struct SettingsSources: Sendable {
    let program: String
    let commandLine: CommandLineFlags
    var file: SettingsFile
    private(set) var environment: [String: String]
    /// Provides the values that no other source has.
    private(set) var system: RunningSystem?
    /// The names of variables that are ignored because Kubernetes has set them: `ADMIN_PORT=tcp://10.0.0.7:80` for a
    /// Service with the name `admin`.
    private let serviceLinks: Set<String>
    private let origins: [String: String]

    /// Reads the file and the arguments.
    ///
    /// - Parameters:
    ///   - program: The name of the executable.
    ///   - arguments: The command line without the name of the program.
    ///   - environment: An empty variable counts as not set, because Compose files create those.
    ///   - origins: For keys whose flag was not given by the user: where the value comes from, for messages.
    package init(
        program: String,
        arguments: [String],
        environment: [String: String],
        origins: [String: String] = [:]
    ) {
        self.program = program
        self.origins = origins
        let links = environment.filter { name, value in
            name.hasSuffix("_PORT") && ["tcp://", "udp://", "sctp://"].contains(where: value.hasPrefix)
        }
        serviceLinks = Set(links.keys)
        self.environment = environment.filter { !$0.value.isEmpty && links[$0.key] == nil }
        commandLine = CommandLineFlags(arguments)
        let directory = commandLine["config.directory"] ?? self.environment["CONFIG_DIRECTORY"] ?? "Config"
        file = SettingsFile(directory: directory, program: program)
    }

    /// Adds the variables with which a running system starts its own workers, and reads the same file as they do.
    mutating func join(_ system: RunningSystem) {
        self.system = system
        let variables = system.variables.filter { environment[$0.key + "_FILE"] == nil }
        environment.merge(variables) { own, _ in own }
        guard commandLine["config.directory"] == nil, let directory = environment["CONFIG_DIRECTORY"] else { return }
        file = SettingsFile(directory: directory, program: program)
    }

    func text(for key: String) -> String? {
        commandLine[key] ?? environment[Self.variable(of: key)] ?? file.text(for: key) ?? system?.settings[key]
    }

    /// The path in the variable `<KEY>_FILE`, unless the flag or the variable itself is set.
    func secretFile(for key: String) -> String? {
        let variable = Self.variable(of: key)
        return commandLine[key] == nil && environment[variable] == nil ? environment["\(variable)_FILE"] : nil
    }

    /// Whether any source has a value, or names a file with one.
    func isSet(_ key: String) -> Bool { text(for: key) != nil || secretFile(for: key) != nil }

    /// The name of the key's variable, if it is ignored as a service link.
    func serviceLink(for key: String) -> String? {
        let variable = Self.variable(of: key)
        return serviceLinks.contains(variable) ? variable : nil
    }

    /// The keys in the file for which a variable has another value.
    package var overriddenKeys: [(key: String, variable: String, location: String)] {
        file.keys.compactMap { key in
            let variable = Self.variable(of: key)
            guard let value = environment[variable], value != file.text(for: key) else { return nil }
            return (key, variable, file.location(of: key))
        }
    }

    /// Where the value of a setting comes from, for messages.
    func origin(of key: String) -> String {
        if commandLine[key] != nil { return origins[key] ?? "--\(CommandLineFlags.name(of: key))" }
        let variable = Self.variable(of: key)
        if environment[variable] != nil { return variable }
        if secretFile(for: key) != nil { return "\(variable)_FILE" }
        if let system, system.settings[key] != nil, file.text(for: key) == nil { return "\(system.directory)/up.json" }
        return file.location(of: key)
    }

    /// Adds the origin of the value to a message that begins with a key, such as `database.url: …`.
    func addingOrigin(to message: String) -> String {
        let key = String(message.prefix { $0 != ":" })
        guard key.wholeMatch(of: /[a-z.-]+/) != nil, isSet(key) else { return message }
        return "\(message) (\(origin(of: key)))"
    }

    /// `HTTP_PORT` for `http.port`.
    package static func variable(of key: String) -> String {
        String(key.uppercased().map { $0 == "." || $0 == "-" ? "_" : $0 })
    }
}

/// The arguments of a program: `--http-port 8001` or `--http-port=8001`.
struct CommandLineFlags: Sendable {
    /// The requested action. If several are requested, the last one in this order applies.
    enum Request: Comparable, Sendable {
        case run, checkSettings, version, help
    }

    struct Flag: Sendable {
        /// `http-port`; empty for an argument that is neither a flag nor the value of one.
        var name = ""
        var value: String?
        /// Counted from 1.
        var position: Int
        /// The argument may be part of a secret, so messages must not show it.
        var mayBeSecret = true
    }

    private(set) var request = Request.run
    private(set) var flags: [Flag] = []

    init(_ arguments: [String]) {
        var rest = arguments[...]
        // Without quotes, the shell splits a URL at a space in its password. An argument that follows a URL, or a flag
        // without a value, may therefore be part of a password.
        var mayBeSecret = false
        while let argument = rest.popFirst() {
            var flag = Flag(position: rest.startIndex)
            switch argument {
            case "--help", "-h": request = .help
            case "--version": request = max(request, .version)
            case "--check-settings": request = max(request, .checkSettings)
            case _ where argument.hasPrefix("--"):
                let parts = argument.dropFirst(2)
                    .split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                flag.name = Self.name(of: String(parts[0]))
                flag.mayBeSecret = mayBeSecret || flag.name.wholeMatch(of: /[A-Za-z0-9_-]{1,80}/) == nil
                if parts.count == 2 {
                    flag.value = String(parts[1])
                } else if rest.first?.hasPrefix("--") == false {
                    flag.value = rest.popFirst()
                }
                mayBeSecret = mayBeSecret || flag.value?.contains("://") ?? true
                flags.append(flag)
            default: flags.append(flag)
            }
        }
    }

    subscript(key: String) -> String? {
        let name = Self.name(of: key)
        return flags.first { $0.name == name }?.value
    }

    /// `http-port` for `http.port`.
    static func name(of key: String) -> String {
        key.replacing(".", with: "-")
    }
}
