import FoundationEssentials
import TestSupport
import Testing

@testable import ServiceKit

@Suite("The settings of tracing", .withoutDatabase)
struct TracingSettingsTests {
    private func read(_ variables: [String: String], yaml: String = "") throws -> (TracingSettings, warnings: [String])
    {
        let directory = try TemporaryDirectory()
        try Data(yaml.utf8).write(to: URL(filePath: directory.text(of: "shop.yaml")))
        let arguments = ["--config-directory", directory.text]
        var reader = SettingsReader(SettingsSources(program: "shop", arguments: arguments, environment: variables))
        let settings = TracingSettings(reading: &reader, program: "shop")
        try reader.finish()
        return (settings, reader.warnings)
    }

    @Test(
        "the path for traces is appended to the endpoint",
        arguments: [
            ("http://shop:madeup@host", "http://host:4318/v1/traces"),
            ("http://[::1]:80/", "http://[::1]:80/v1/traces"),
            ("https://host/otlp", "https://host:443/otlp/v1/traces"),
        ]
    )
    func endpoint(text: String, url: String) throws {
        var variables = ["OTEL_EXPORTER_OTLP_ENDPOINT": text]
        #expect(try read(variables).0.endpoint?.url == url)
        variables["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = "https://other/spans"
        #expect(try read(variables).0.endpoint?.url == "https://other/spans")
        variables["OTEL_SDK_DISABLED"] = "TRUE"
        #expect(try read(variables).0.endpoint == nil)
    }

    @Test(
        "a sampler decides on low and high trace ids, and on callers that sampled or did not",
        arguments: [
            ("always_on", [true, true, true, true]), ("always_off", [false, false, false, false]),
            ("traceidratio", [true, false, false, true]), ("parentbased_always_on", [true, true, true, false]),
            ("parentbased_always_off", [false, false, true, false]),
            ("parentbased_traceidratio", [true, false, true, false]),
        ]
    )
    func samplers(name: String, decisions: [Bool]) throws {
        let sampler = try read(["OTEL_TRACES_SAMPLER": name, "OTEL_TRACES_SAMPLER_ARG": "0.5"]).0.sampler
        let (low, high) = (String(repeating: "7", count: 32), String(repeating: "f", count: 32))
        let cases: [(String, Bool?)] = [(low, nil), (high, nil), (high, true), (low, false)]
        let found = cases.map { id, isSampled in
            sampler.samples(id, parent: isSampled.map { TraceContext(traceID: id, spanID: "", isSampled: $0) })
        }
        #expect(found == decisions)
    }

    @Test(
        "a value that is not understood causes a warning that does not show it",
        arguments: [
            "OTEL_SDK_DISABLED", "OTEL_TRACES_SAMPLER", "OTEL_RESOURCE_ATTRIBUTES", "OTEL_EXPORTER_OTLP_HEADERS",
        ]
    )
    func notUnderstood(variable: String) throws {
        let warnings = try read([variable: "madeup"]).warnings
        #expect(warnings.count == 1 && !warnings[0].contains("madeup"))
    }

    @Test(
        "a protocol other than ours causes a warning",
        arguments: ["PROTOCOL", "TRACES_PROTOCOL"],
        ["grpc", "http/json"]
    )
    func otherProtocol(name: String, value: String) throws {
        let warnings = try read(["OTEL_EXPORTER_OTLP_\(name)": value]).warnings
        #expect(warnings.joined().contains("only as JSON over HTTP") == (value == "grpc"))
    }

    @Test("an argument that is not a ratio causes a warning", arguments: ["endpoint=http://madeup:14250", "2", "nan"])
    func samplerArgument(text: String) throws {
        let (settings, warnings) = try read(["OTEL_TRACES_SAMPLER_ARG": text])
        #expect(
            warnings.count == 1 && warnings[0].contains("otel.traces.sampler.arg") && !warnings[0].contains("madeup")
        )
        #expect(settings.sampler.samples(String(repeating: "f", count: 32), parent: nil))
    }

    @Test(
        "an invalid setting of the exporter is an error, but only a warning if tracing is disabled",
        arguments: [
            ("ENDPOINT", "madeup:4317"), ("TRACES_ENDPOINT", "grpc://madeup"), ("HEADERS_FILE", "/missing"),
            ("CERTIFICATE", "-----BEGIN madeup"),
        ]
    )
    func disabled(name: String, text: String) throws {
        var variables = ["OTEL_EXPORTER_OTLP_\(name)": text]
        #expect(throws: SettingsError.self) { try read(variables) }
        variables["OTEL_SDK_DISABLED"] = "true"
        let (settings, warnings) = try read(variables)
        #expect(settings.endpoint == nil && warnings.count == 1 && !warnings[0].contains("madeup"))
    }

    @Test(
        "in the file, the sampler is a value or a section",
        arguments: [
            ("sampler:\n      # arg: 0", true), ("sampler:\n      arg: 0", false),
            ("sampler: traceidratio\n    sampler.arg: 0", false),
        ]
    )
    func file(lines: String, isSampled: Bool) throws {
        let sampler = try read([:], yaml: "otel:\n  traces:\n    \(lines)\n").0.sampler
        #expect(sampler.samples(String(repeating: "7", count: 32), parent: nil) == isSampled)
    }
}
