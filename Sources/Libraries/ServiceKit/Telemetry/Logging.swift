import Glibc
public import Logging
package import OrderEvents
import Tracing

/// A log message for a person at a terminal, for example that an order was handled.
///
/// The pretty log prints the title and the lines as they are. The JSON log writes the message and the fields.
public struct Announcement: Sendable, CustomStringConvertible {
    let message: String
    let fields: Logger.Metadata
    private let title: @Sendable () -> String
    private let lines: @Sendable () -> [String]

    /// Creates an announcement; the title and the lines are only built for the pretty log.
    ///
    /// - Parameters:
    ///   - message: The message of the JSON log; the same text for all announcements of this kind.
    ///   - title: The first line, for example `📦 INVENTORY: Updated product 1`.
    ///   - lines: Further lines; the pretty log indents them by three spaces.
    ///   - fields: The metadata of the JSON log. Numbers given as `.stringConvertible` stay numbers.
    public init(
        _ message: String,
        title: @autoclosure @escaping @Sendable () -> String,
        lines: @autoclosure @escaping @Sendable () -> [String] = [],
        fields: Logger.Metadata = [:]
    ) {
        self.message = message
        self.fields = fields
        self.title = title
        self.lines = lines
    }

    /// The text of the pretty log.
    public var description: String {
        ([LogText.escaped(title())] + lines().map { "   " + LogText.escaped($0) }).joined(separator: "\n")
    }
}

extension Logger {
    /// The metadata key with which an announcement reaches the log handler.
    fileprivate static let announcementKey = "announcement"

    /// Logs an announcement.
    public func announce(_ announcement: Announcement, level: Logger.Level = .info) {
        log(
            level: level,
            "\(announcement.message)",
            metadata: [Self.announcementKey: .stringConvertible(announcement)]
        )
    }

    /// Blocks until the earlier lines of all loggers have left the process, so that a crash cannot lose them. It gives
    /// up after a short time if the reader of standard output has stopped. Warnings and errors do this themselves.
    public static func flush() {
        LogOutput.standardOutput.flush()
    }
}

package enum LogFormat: String, Sendable, CaseIterable {
    /// Human-readable text: `03:04:05.678Z INFO  Stock loaded  products=12`. Announcements are printed as they are.
    case pretty
    /// One JSON object per line: `time`, `level`, `logger`, `message`, then the metadata, sorted by name.
    case json
}

/// The settings `log.format` and `log.level`.
package struct LogSettings: Sendable, Equatable {
    var format: LogFormat
    var level: Logger.Level

    /// The names of levels in syslog and in other logging libraries.
    private static let synonyms: [String: Logger.Level] = [
        "verbose": .debug, "information": .info, "warn": .warning, "err": .error, "crit": .critical,
        "fatal": .critical, "alert": .critical, "emerg": .critical, "emergency": .critical,
        "panic": .critical,
    ]

    package init(reading reader: inout SettingsReader) {
        format = reader.choice(
            "log.format",
            default: isatty(STDOUT_FILENO) == 1 ? .pretty : .json,
            shownAs: "pretty on a terminal, else json",
            "format of log lines"
        )
        level = reader.choice("log.level", default: .info, synonyms: Self.synonyms, "lowest level logged")
    }

    /// A logger for standard output, in a program whose other loggers stay as they are.
    package func logger(label: String) -> Logger {
        Logger(label: label) { ProgramLogHandler(label: $0, format: format, level: level) }
    }

    /// Makes all loggers of the process write to standard output; must be called before the first logger is created.
    func bootstrap(isColorAllowed: Bool) {
        let isColored = isColorAllowed && isatty(STDOUT_FILENO) == 1
        LoggingSystem.bootstrap { [format, level] label in
            ProgramLogHandler(label: label, format: format, level: level, isColored: isColored)
        }
    }
}

/// The log handler of all programs.
package struct ProgramLogHandler: LogHandler {
    package var logLevel: Logger.Level
    package var metadata: Logger.Metadata = [:]
    private let label: String
    private let format: LogFormat
    private let isColored: Bool
    private let output: LogOutput
    private let now: @Sendable () -> Timestamp

    /// The members that come first in a JSON line.
    ///
    /// Metadata with the same name is prefixed with `field.`.
    private static let standardMembers: [String] = ["time", "level", "logger", "message"]

    package init(
        label: String,
        format: LogFormat,
        level: Logger.Level = .info,
        isColored: Bool = false,
        output: LogOutput = .standardOutput,
        now: @escaping @Sendable () -> Timestamp = { .now }
    ) {
        logLevel = level
        self.label = label
        self.format = format
        self.isColored = isColored
        self.output = output
        self.now = now
    }

    package subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    package func log(event: LogEvent) {
        var fields = event.metadata ?? [:]
        if !metadata.isEmpty { fields.merge(metadata) { own, _ in own } }
        if let error = event.error { fields["error"] = .string(error.text) }
        if OTLPTracer.isEnabled, let trace = ServiceContext.current?.trace {
            fields["trace_id"] = .string(trace.traceID)
            fields["span_id"] = .string(trace.spanID)
        }
        var announcement: Announcement?
        if case .stringConvertible(let value) = fields[Logger.announcementKey] {
            announcement = value as? Announcement
        }
        var line: [UInt8]
        switch format {
        case .pretty:
            line = Array((announcement?.description ?? prettyLine(event, fields)).utf8)
        case .json:
            if let announcement {
                fields[Logger.announcementKey] = nil
                fields = fields.isEmpty ? announcement.fields : announcement.fields.merging(fields) { own, _ in own }
            }
            line = jsonLine(event, fields)
        }
        line.append(UInt8(ascii: "\n"))
        output.write(line)
        // A crash right after a warning or an error must not lose it.
        if event.level >= .warning { output.flush() }
    }

    private func prettyLine(_ event: LogEvent, _ fields: Logger.Metadata) -> String {
        let (level, color) =
            switch event.level {
            case .trace: ("TRACE", 90)
            case .debug: ("DEBUG", 90)
            case .info: ("INFO ", 32)
            case .notice: ("NOTE ", 36)
            case .warning: ("WARN ", 33)
            case .error: ("ERROR", 31)
            case .critical: ("FATAL", 35)
            }
        let time = now().text.dropFirst("2026-01-02T".count)
        let coloredLevel = isColored ? "\u{1B}[\(color)m\(level)\u{1B}[0m" : level
        var line = "\(time) \(coloredLevel) \(LogText.escaped(event.message.description))"
        if !fields.isEmpty { line += " " }
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) {
            var text = LogText.escaped(value.description)
            if text.isEmpty || text.contains(where: { " \"=".contains($0) }) {
                text = "\"" + text.replacing("\"", with: "\\\"") + "\""
            }
            line += " \(LogText.escaped(name))=\(text)"
        }
        return line
    }

    private func jsonLine(_ event: LogEvent, _ fields: Logger.Metadata) -> [UInt8] {
        var json = JSONWriter()
        json.object { json in
            json.member("time", now())
            json.member("level", event.level.rawValue)
            json.member("logger", label)
            json.member("message", event.message.description)
            for (name, value) in fields.sorted(by: { $0.key < $1.key }) {
                json.member(Self.standardMembers.contains(name) ? "field." + name : name, LogValue(value: value))
            }
        }
        // Below 0x7F, JSONWriter has already escaped all unsafe characters.
        if json.bytes.reduce(0, max) < 0x7F { return json.bytes }
        return Array(LogText.escapedJSON(json.bytes).utf8)
    }
}

/// Numbers and Booleans keep their type; everything else becomes a string.
private struct LogValue: JSONWritable {
    let value: Logger.MetadataValue

    func writeJSON(to json: inout JSONWriter) {
        switch value {
        case .string(let text): json.value(text)
        case .stringConvertible(let value):
            // The usual types come first, because casts are slow.
            let isLiteral: Bool =
                type(of: value) == Int.self || type(of: value) == Int64.self || value is any BinaryInteger
                || value is Bool || (value as? Double)?.isFinite == true
            json.value(isLiteral ? JSONValue.number(value.description) : .string("\(value)"))
        case .array(let values): json.array { json in for value in values { json.value(LogValue(value: value)) } }
        case .dictionary(let members):
            json.object { json in
                for (name, value) in members.sorted(by: { $0.key < $1.key }) {
                    json.member(name, LogValue(value: value))
                }
            }
        }
    }
}
