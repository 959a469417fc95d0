import RabbitMQ
import SMTP

@testable import DataFiles
@testable import ServiceKit

/// Parses everything that settings are read from: durations, addresses, lists, command lines, CSV and YAML.
enum SettingsFuzzer {
    static func run(_ bytes: [UInt8]) throws {
        guard let choice = bytes.first else { return }
        let text = String(decoding: bytes.dropFirst(), as: UTF8.self)
        switch choice % 5 {
        case 0: try durations(text)
        case 1: try addresses(text)
        case 2: try flags(text)
        case 3: try records(text)
        default: try yaml(Array(bytes.dropFirst()))
        }
    }

    private static func durations(_ text: String) throws {
        if let duration = Duration(text: text) {
            let written = duration.text
            try require(Duration(text: written) == duration, "\(text) is written as \(written)")
            try require(duration >= .zero, "a negative duration")
        }
        _ = [Duration](text: text)
        _ = nearestName(to: text, among: ["http.port", "worker.filter"])
    }

    private static func addresses(_ text: String) throws {
        do {
            for endpoint in try Endpoint.parseList(text) {
                try require(endpoint.port > 0 && !endpoint.host.isEmpty, "an endpoint without port or host")
                let secret = endpoint.password
                // A long password that is in no other part of the URL must not be in the description.
                if secret.utf8.count >= 12, !endpoint.host.contains(secret),
                    !endpoint.virtualHost.contains(secret)
                {
                    try require(!"\(endpoint)".contains(secret), "a password is shown")
                }
            }
        } catch let error as EndpointError {
            try requireOneLine(error.description, "the error")
        }
        if let server = SMTPServer(url: text) {
            try require((1...65_535).contains(server.port) && !server.host.isEmpty, "no port or host")
            try requireOneLine(server.url, "the address")
        }
        do throws(DatabaseError) {
            _ = try DatabaseLocation.parse(text, schema: "fuzz")
        } catch {
            try requireOneLine(error.detail, "the error")
        }
    }

    private static func flags(_ text: String) throws {
        let flags = CommandLineFlags(
            text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        )
        try require(flags.flags.allSatisfy { $0.position >= 1 }, "a position below 1")
        for flag in flags.flags where !flag.mayBeSecret { try requireOneLine(flag.name, "a name") }
    }

    private static func records(_ text: String) throws {
        func read(_ text: String) throws -> [[String]] {
            var reader = CSVReader(Array(text.utf8))
            var records: [[String]] = []
            while let fields = try reader.next() { records.append(fields) }
            return records
        }
        func quoted(_ field: String) -> String {
            "\"" + field.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined() + "\""
        }
        do {
            let first = try read(text)
            let second = try read(first.map { $0.map(quoted).joined(separator: ",") }.joined(separator: "\n"))
            let isSame = first.elementsEqual(second) { left, right in
                left.elementsEqual(right) { $0.utf8.elementsEqual($1.utf8) }
            }
            try require(isSame, "different records after writing and reading them: \(first) \(second)")
        } catch let error as FileProblem {
            try requireOneLine(error.rule, "the rule")
            try require(error.line ?? 0 >= 1, "no line")
        }
    }

    private static func yaml(_ bytes: [UInt8]) throws {
        do throws(FileProblem) {
            _ = try SettingsFile.values(in: TextFile(decoding: bytes).text)
        } catch {
            try requireOneLine(error.rule, "the rule")
        }
    }
}
