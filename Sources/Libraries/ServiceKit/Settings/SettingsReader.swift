import FoundationEssentials
import RabbitMQ

/// Reads the settings of a program and collects all problems, so that one error reports them together.
///
/// The first source that has a value applies: flag, environment variable, `Config/<program>.yaml`, default. If a value
/// is invalid, the reader records the problem and returns the default. Keys are lowercase words with dots, such as
/// `http.port`. A flag or a key in the file that no part of the program reads is a problem, too.
public struct SettingsReader {
    private struct Declaration {
        var key: String
        var shownDefault: String
        var help: String
    }

    private var sources: SettingsSources
    private var declarations: [Declaration] = []
    private var ignoredKeys: [String] = []
    package private(set) var problems: [String] = []
    /// Valid settings that an operator should look at, for the log.
    private(set) var warnings: [String] = []

    /// The keys that were read.
    package var keys: [String] { declarations.map(\.key) }

    /// Why the settings file cannot be read or parsed.
    package var fileProblem: String? { sources.file.problem }

    package init(_ sources: SettingsSources) {
        self.sources = sources
        warnings = sources.file.warnings
        declare("config.directory", shownAs: "Config", "directory of \(sources.program).yaml and other files")
    }

    package func isSet(_ key: String) -> Bool { sources.isSet(key) }

    /// The system that ``useRunningSystem(as:)`` has found.
    var system: RunningSystem? { sources.system }

    /// If no broker is configured, takes the settings that no other source has from a running `orderctl up`. Call this
    /// before reading them.
    mutating func useRunningSystem(as service: String) -> RunningSystem? {
        guard sources.commandLine.request == .run, !sources.isSet("rabbitmq.url") else { return nil }
        do {
            let directory = RunningSystem.directory(environment: sources.environment)
            if let system = try RunningSystem(in: directory, service: service) { sources.join(system) }
        } catch {
            refuse("rabbitmq.url", because: error.rule)
        }
        return system
    }

    /// Reads a value of any type.
    ///
    /// - Parameters:
    ///   - key: The key, such as `http.port`.
    ///   - defaultValue: The value to use if no source has one, or if the value found is invalid.
    ///   - shownAs: The default in the help text.
    ///   - isSecret: Keeps the value out of all messages, and accepts it in a file that the variable `<KEY>_FILE`
    ///     names.
    ///   - help: A few words for the help text.
    ///   - parse: Converts a string that is not empty, or throws an error with the required format.
    /// - Returns: The value.
    public mutating func value<Value>(
        _ key: String,
        default defaultValue: Value,
        shownAs: String,
        isSecret: Bool = false,
        _ help: String,
        parse: (String) throws(InvalidValue) -> Value
    ) -> Value {
        declare(key, shownAs: shownAs, help)
        if let variable = sources.serviceLink(for: key) {
            warn(key, because: "ignores \(variable), which is a Kubernetes service link; set enableServiceLinks: false")
        }
        var text = ""
        do throws(InvalidValue) {
            if isSecret, let path = sources.secretFile(for: key) {
                text = try SecretFile.read(path)
            } else if let found = sources.text(for: key) {
                text = found
            } else {
                return defaultValue
            }
            guard !text.isEmpty else { throw InvalidValue("must not be empty", showsText: false) }
            return try parse(text)
        } catch {
            var problem = "\(key): \(error.rule)"
            if error.showsText, !isSecret, !Self.mayContainLogin(text) {
                problem += ", not \"\(LogText.escaped(text.prefix(60)))\(text.count > 60 ? "…" : "")\""
            }
            problem += " (\(sources.origin(of: key)))"
            problems.append(([problem] + error.illustration.map { "      \($0)" }).joined(separator: "\n"))
            return defaultValue
        }
    }

    /// Reads a comma-separated list, which is empty by default. An empty text and `none` are empty lists, too.
    package mutating func list(_ key: String, _ help: String, rule: String, isValid: (String) -> Bool) -> [String] {
        guard sources.text(for: key) != "" else {
            declare(key, shownAs: "none", help)
            return []
        }
        return value(key, default: [], shownAs: "none", help) { text throws(InvalidValue) in
            let elements = text == "none" ? [] : text.split(separator: ",").map { String($0).withoutOuterSpaces }
            guard elements.allSatisfy(isValid) else { throw InvalidValue(rule) }
            return elements
        }
    }

    /// Whether the text looks like a URL, which can have a password or a token, or like `user:password@host`.
    private static func mayContainLogin(_ text: String) -> Bool {
        let afterColon = text.utf8.drop { $0 != UInt8(ascii: ":") }
        return afterColon.contains(UInt8(ascii: "@")) || afterColon.starts(with: "://".utf8)
    }

    /// Reads a whole number.
    public mutating func integer(
        _ key: String,
        in range: ClosedRange<Int>,
        default defaultValue: Int,
        _ help: String
    ) -> Int {
        value(key, default: defaultValue, shownAs: "\(defaultValue)", help) { text throws(InvalidValue) in
            guard let number = Int(text), range.contains(number) else {
                throw InvalidValue("must be a whole number from \(range.lowerBound) to \(range.upperBound)")
            }
            return number
        }
    }

    /// Reads a duration such as `250ms`, `5s`, `2m` or `1h`.
    public mutating func duration(
        _ key: String,
        in range: ClosedRange<Duration>,
        default defaultValue: Duration,
        _ help: String
    ) -> Duration {
        value(key, default: defaultValue, shownAs: defaultValue.text, help) { text throws(InvalidValue) in
            guard let duration = Duration(text: text) else { throw InvalidValue(Duration.textRule) }
            guard range.contains(duration) else {
                throw InvalidValue("must be from \(range.lowerBound.text) to \(range.upperBound.text)")
            }
            return duration
        }
    }

    /// Reads `true` or `false`, which is the default.
    public mutating func flag(_ key: String, _ help: String) -> Bool {
        flag(key, default: false, help)
    }

    package mutating func flag(_ key: String, default defaultValue: Bool, _ help: String) -> Bool {
        value(key, default: defaultValue, shownAs: "\(defaultValue)", help) { text throws(InvalidValue) in
            guard let value = Bool(text.lowercased()) else { throw InvalidValue("must be true or false") }
            return value
        }
    }

    /// Reads one line of text without control characters.
    public mutating func text(
        _ key: String,
        default defaultValue: String,
        isSecret: Bool = false,
        _ help: String
    ) -> String {
        value(key, default: defaultValue, shownAs: defaultValue, isSecret: isSecret, help, parse: Self.line)
    }

    /// Reads one of the values of an enumeration, or one of the synonyms, in upper or lower case.
    public mutating func choice<Choice: RawRepresentable<String> & CaseIterable>(
        _ key: String,
        default defaultValue: Choice,
        shownAs: String? = nil,
        synonyms: [String: Choice] = [:],
        _ help: String
    ) -> Choice {
        let words = Choice.allCases.map(\.rawValue).joined(separator: ", ")
        return value(
            key,
            default: defaultValue,
            shownAs: shownAs ?? defaultValue.rawValue,
            "\(help): \(words)"
        ) { text throws(InvalidValue) in
            let word = text.lowercased()
            guard let choice = Choice(rawValue: word) ?? synonyms[word] else {
                throw InvalidValue("must be one of \(words)")
            }
            return choice
        }
    }

    /// Reads an optional setting. Returns nil if it is not set or if its value is `word`.
    public mutating func optional<Value>(
        _ key: String,
        shownAs word: String = "none",
        isSecret: Bool = false,
        _ help: String,
        parse: (String) throws(InvalidValue) -> Value
    ) -> Value? {
        value(key, default: nil, shownAs: word, isSecret: isSecret, help) { text throws(InvalidValue) in
            text == word ? nil : try parse(text)
        }
    }

    /// Reads an optional `http` or `https` URL. It counts as a secret, because it may contain a login or a token.
    public mutating func url(_ key: String, _ help: String) -> String? {
        optional(key, isSecret: true, help) { text throws(InvalidValue) in
            _ = try WebAddress(text)
            guard text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
                throw InvalidValue("spaces and characters outside ASCII must be percent-encoded")
            }
            return text
        }
    }

    /// Reads a number per second, or nil for `unlimited`, the default.
    public mutating func rate(_ key: String, upTo maximum: Int, _ help: String) -> Double? {
        optional(key, shownAs: "unlimited", help) { text throws(InvalidValue) in
            try Self.rate(text, upTo: maximum, otherwise: ", or unlimited")
        }
    }

    /// Reads a number per second.
    public mutating func rate(_ key: String, upTo maximum: Int, default standard: Int, _ help: String) -> Double {
        value(key, default: Double(standard), shownAs: "\(standard)", help) { text throws(InvalidValue) in
            try Self.rate(text, upTo: maximum, otherwise: "")
        }
    }

    private static func rate(_ text: String, upTo maximum: Int, otherwise: String) throws(InvalidValue) -> Double {
        guard let rate = Double(text), (0.1...Double(maximum)).contains(rate) else {
            throw InvalidValue("must be a number from 0.1 to \(maximum)\(otherwise)")
        }
        return rate
    }

    /// Reads the path of a PEM file, or nil for the word that the help text shows as the default.
    public mutating func file(
        _ key: String,
        shownAs word: String,
        isSecret: Bool = false,
        _ help: String
    ) -> String? {
        // The value is a path already, so it has no variable `<KEY>_FILE`.
        optional(key, shownAs: word, help) { text throws(InvalidValue) in
            guard !text.contains("-----BEGIN") else {
                throw InvalidValue("must be the path of a PEM file, not its content", showsText: false)
            }
            do throws(InvalidValue) {
                return try Self.line(text)
            } catch {
                throw InvalidValue(error.rule, showsText: !isSecret)
            }
        }
    }

    /// Reads the path of a file or folder whose default is `Config/<name>`. If `config.directory` has one with that
    /// name, it is the default instead.
    public mutating func configurationPath(_ key: String, default standard: String, _ help: String) -> String {
        let own: String = "\(sources.file.directory)/\(standard.trimmingPrefix("Config/"))"
        let path: String = FileManager.default.fileExists(atPath: own) ? own : standard
        return value(key, default: path, shownAs: standard, help, parse: Self.line)
    }

    /// Accepts one line of text without control characters, for the parameter `parse`.
    public static func line(_ text: String) throws(InvalidValue) -> String {
        guard LogText.escaped(text) == text else { throw InvalidValue("must be one line of visible text") }
        return text
    }

    /// Parses `name=value,name=value`, with percent-encoded values.
    package static func pairs(_ text: String) throws(InvalidValue) -> [String: String] {
        var pairs: [String: String] = [:]
        for pair in text.split(separator: ",") {
            guard let match = pair.wholeMatch(of: /\s*([^\s=:]+)\s*=\s*(.*?)\s*/),
                let value = URLLogin.percentDecoded(match.2).flatMap({ String(validating: $0, as: UTF8.self) })
            else { throw InvalidValue("must be name=value,name=value, with percent-encoded values") }
            pairs[String(match.1)] = value
        }
        return pairs
    }

    /// Adds a problem that concerns several settings, or a file that a setting names.
    ///
    /// - Parameters:
    ///   - key: The setting to change.
    ///   - rule: What is required, without secrets.
    public mutating func refuse(_ key: String, because rule: String) {
        problems.append(sources.addingOrigin(to: "\(key): \(rule)"))
    }

    /// Refuses a required setting that has no value, unless it is already refused as invalid.
    package mutating func refuseMissing(_ key: String, because rule: String = "must be set") {
        if !problems.contains(where: { $0.hasPrefix("\(key): ") }) { refuse(key, because: rule) }
    }

    /// Adds a warning about a valid setting, for the log.
    public mutating func warn(_ key: String, because rule: String) {
        warnings.append("\(key) \(rule)")
    }

    /// Reads settings that have no effect for the given reason, so that their problems are only warnings.
    mutating func readUnused<Value>(because reason: String, _ read: (inout SettingsReader) -> Value) -> Value {
        let earlier = exchange(&problems, with: [])
        let value = read(&self)
        warnings += exchange(&problems, with: earlier).map { "\($0); it is ignored because \(reason)" }
        return value
    }

    /// Accepts a key that has no effect, with a warning if it is set to anything but the value that applies anyway.
    package mutating func ignore(_ key: String, unless actual: String, because reason: String) {
        ignoredKeys.append(key)
        if let text = sources.text(for: key), text != actual { warn(key, because: "is ignored: \(reason)") }
    }

    /// Call this before reading a key that is also a section in the file, where all its keys may be commented out.
    mutating func allowEmptySection(_ key: String) {
        if ["", "~", "null"].contains(sources.file.text(for: key)) { sources.file.remove(key) }
    }

    /// Call this before reading a value of the form `name=value,name=value`, so that the file can also have it as a map.
    package mutating func allowMap(_ key: String) {
        allowEmptySection(key)
        sources.file.joinMap(key)
    }

    /// Throws an error with all problems, if there are any. Call this after all settings have been read.
    public func finish() throws(SettingsError) {
        let usageProblems = commandLineProblems
        let others = problems + [fileProblem].compactMap { $0 } + unknownFileKeys
        if usageProblems.isEmpty && others.isEmpty { return }
        throw SettingsError(problems: usageProblems + others, exitCode: others.isEmpty ? .usage : .settings)
    }

    /// The text of `--help`.
    func help(summary: String) -> String {
        let flags = keys.map { "--\(CommandLineFlags.name(of: $0))" }
        let width = flags.map(\.count).max() ?? 0
        let lines = zip(flags, declarations)
            .map { flag, declaration in
                let padding = String(repeating: " ", count: width - flag.count)
                return "  \(flag)\(padding)  \(declaration.help) [\(declaration.shownDefault)]"
            }
        return """
            \(sources.program): \(summary)

            Each setting is read from its flag, then from its environment variable
            (HTTP_PORT for --http-port), then from \(sources.file.path). Otherwise, the default applies.
            A secret can be in a file: set DATABASE_URL_FILE instead of DATABASE_URL, and so on.

            \(lines.joined(separator: "\n"))

              --check-settings  checks the settings and the files that they name, and exits
              --help, --version

            Durations are written as 250ms, 5s, 2m or 1h.

            """
    }

    private mutating func declare(_ key: String, shownAs: String, _ help: String) {
        precondition(!declarations.contains { $0.key == key }, "\(key) is read twice")
        declarations.append(Declaration(key: key, shownDefault: shownAs, help: help))
    }

    private var commandLineProblems: [String] {
        let names = keys.map(CommandLineFlags.name(of:))
        let known = Set(names + ignoredKeys.map(CommandLineFlags.name(of:)))
        var seen: Set<String> = []
        return sources.commandLine.flags.compactMap { flag in
            guard known.contains(flag.name) else {
                let problem =
                    flag.mayBeSecret ? "unexpected argument \(flag.position)" : "unknown flag --\(flag.name)"
                let similar = nearestName(to: flag.name, among: names)
                return similar.map { "\(problem); did you mean --\($0)?" } ?? problem
            }
            if flag.value == nil { return "--\(flag.name): needs a value" }
            return seen.insert(flag.name).inserted ? nil : "--\(flag.name): given more than once"
        }
    }

    private var unknownFileKeys: [String] {
        let keys = keys
        return sources.file.keys.filter { !keys.contains($0) && !ignoredKeys.contains($0) }
            .compactMap { key in
                var rule = "unknown setting"
                if keys.contains(where: { $0.hasPrefix(key + ".") }) {
                    // A section without keys, because all of them are commented out, is valid.
                    if ["", "~", "null"].contains(sources.file.text(for: key)) { return nil }
                    rule = "is a section, not a value"
                } else if let similar = nearestName(to: key, among: keys) {
                    rule += "; did you mean \(similar)?"
                }
                return "\(LogText.escaped(key.prefix(80))): \(rule) (\(sources.file.location(of: key)))"
            }
    }
}

/// An error that describes the valid values of a setting.
public struct InvalidValue: Error, Equatable {
    package let rule: String
    let showsText: Bool
    let illustration: [String]

    /// Creates an error.
    ///
    /// - Parameters:
    ///   - rule: For example `must be a whole number from 1 to 65535`; never contains the text, which may be secret.
    ///   - showsText: Whether the message also shows the text. It never shows a secret.
    ///   - illustration: Lines below the message that show the position of the error in the text.
    public init(_ rule: String, showsText: Bool = true, illustration: [String] = []) {
        self.rule = rule
        self.showsText = showsText
        self.illustration = illustration
    }
}

/// All invalid settings of a program.
public struct SettingsError: ExplainedError, Equatable {
    /// One text for each problem, without secrets, such as `http.port: must be …`.
    ///
    /// Further lines of a text are indented.
    public let problems: [String]
    /// `usage` if only the syntax of the command line is invalid, otherwise `settings`.
    public let exitCode: ExitCode

    /// Creates an error from at least one problem.
    public init(problems: [String], exitCode: ExitCode = .settings) {
        self.problems = problems
        self.exitCode = exitCode
    }

    /// The message on standard error.
    public var explanation: String {
        let count = problems.count == 1 ? "1 setting" : "\(problems.count) settings"
        let headline = exitCode == .usage ? "invalid command line:" : "\(count) cannot be used:"
        return ([headline] + problems.map { "  \($0)" }).joined(separator: "\n")
    }
}
