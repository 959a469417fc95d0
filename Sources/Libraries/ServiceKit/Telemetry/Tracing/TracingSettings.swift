import FoundationEssentials
import RabbitMQ

/// The settings of tracing, with the names that the OpenTelemetry specification defines for environment variables.
///
/// A platform may set these variables for all its programs. As the specification requires, a sampler, its argument, a
/// list or a Boolean value that is not understood causes only a warning. If tracing is disabled, so does any other value.
struct TracingSettings: Sendable {
    struct Endpoint: Sendable {
        /// With the path for traces, and without the login.
        let url: String
        let login: URLLogin?
    }

    /// Nil disables tracing.
    let endpoint: Endpoint?
    /// Secret.
    let headers: [String: String]
    /// PEM file of the authorities to trust; nil trusts those of the system.
    let authorities: String?
    /// The attributes of the program, including `service.name`.
    let resource: [String: String]
    let sampler: TraceSampler

    init(reading reader: inout SettingsReader, program: String) {
        let disabled = reader.text("otel.sdk.disabled", default: "false", "true disables tracing").lowercased()
        if disabled != "true", disabled != "false" {
            reader.warn("otel.sdk.disabled", because: "is ignored: it must be true or false")
        }
        guard disabled == "true" else {
            self = Self(&reader, program: program, isEnabled: true)
            return
        }
        self = reader.readUnused(because: "tracing is disabled") { Self(&$0, program: program, isEnabled: false) }
    }

    private init(_ reader: inout SettingsReader, program: String, isEnabled: Bool) {
        let endpoint = Self.readEndpoint(&reader)
        self.endpoint = isEnabled ? endpoint : nil
        for key in ["otel.exporter.otlp.protocol", "otel.exporter.otlp.traces.protocol"] {
            reader.ignore(key, unless: "http/json", because: "traces are sent only as JSON over HTTP (http/json)")
        }
        headers = Self.readPairs(&reader, "otel.exporter.otlp.headers", isSecret: true, "headers for the receiver")
        let key = "otel.exporter.otlp.certificate"
        authorities = reader.file(key, shownAs: "system", "PEM file of trusted CA certificates for the receiver")
        if let authorities, self.endpoint != nil, !FileManager.default.isReadableFile(atPath: authorities) {
            reader.refuse(key, because: "must be a readable file")
        }
        var resource = Self.readPairs(&reader, "otel.resource.attributes", isSecret: false, "attributes of all spans")
        resource["service.name"] = reader.value(
            "otel.service.name",
            default: resource["service.name"] ?? program,
            shownAs: "<program>",
            "name of the program in traces"
        ) { $0 }
        self.resource = resource
        sampler = Self.readSampler(&reader)
    }

    private static func readEndpoint(_ reader: inout SettingsReader) -> Endpoint? {
        let general = reader.optional(
            "otel.exporter.otlp.endpoint",
            isSecret: true,
            "receiver of traces, such as http://127.0.0.1:4318"
        ) { text throws(InvalidValue) in
            let address = try WebAddress(text)
            guard
                let match = address.url.wholeMatch(
                    of: /(https?:\/\/(?:\[[0-9A-Fa-f:.]+\]|[^:\/?#\s]+))(?::([0-9]+))?(\/[^?#\s]*)?/
                ),
                let port = UInt16(match.2 ?? (text.hasPrefix("https") ? "443" : "4318"))
            else { throw InvalidValue("must be an address such as http://127.0.0.1:4318, without a query") }
            let path = match.3 ?? "/"
            let url = "\(match.1):\(port)\(path)\(path.hasSuffix("/") ? "" : "/")v1/traces"
            return Endpoint(url: url, login: address.login)
        }
        let specific = reader.optional(
            "otel.exporter.otlp.traces.endpoint",
            isSecret: true,
            "complete URL for traces; it has priority"
        ) { text throws(InvalidValue) in
            let address = try WebAddress(text)
            return Endpoint(url: address.url, login: address.login)
        }
        return specific ?? general
    }

    private static func readSampler(_ reader: inout SettingsReader) -> TraceSampler {
        reader.allowEmptySection("otel.traces.sampler")
        let name = reader.text(
            "otel.traces.sampler",
            default: "parentbased_traceidratio",
            "always_on, always_off or traceidratio, each also after parentbased_"
        )
        let key = "otel.traces.sampler.arg"
        var ratio = reader.value(key, default: 1, shownAs: "1", "share of the traces that are recorded, 0 to 1") {
            Double($0) ?? .nan
        }
        if !(0...1).contains(ratio) {
            reader.warn(key, because: "is ignored: it must be a number from 0 to 1")
            ratio = 1
        }
        if let sampler = TraceSampler(name: name.lowercased(), ratio: ratio) { return sampler }
        reader.warn("otel.traces.sampler", because: "is ignored: this sampler is not supported")
        return TraceSampler(ratio: ratio, followsParent: true)
    }

    private static func readPairs(
        _ reader: inout SettingsReader,
        _ key: String,
        isSecret: Bool,
        _ help: String
    ) -> [String: String] {
        let text = reader.optional(key, isSecret: isSecret, "\(help): name=value,name=value") { $0 }
        do {
            return try SettingsReader.pairs(text ?? "")
        } catch {
            reader.warn(key, because: "is ignored: it \(error.rule)")
            return [:]
        }
    }
}
