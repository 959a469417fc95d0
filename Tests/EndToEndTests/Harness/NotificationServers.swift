import BrokerNode
import Curl
import FoundationEssentials
import TestSupport

/// A mail server or webhook receiver, written in Python, whose behavior a test can control.
final class PythonServer: Sendable {
    /// One line of the server's own log.
    struct Event: Decodable, Sendable {
        struct Body: Decodable, Sendable {
            var to: String
            var text: String
            var id: String
        }

        var event: String
        var file: String?
        var sender: String?
        var recipients: [String]?
        var ehlo: String?
        var tls: Bool?
        var authenticated: Bool?
        var utf8: Bool?
        var lost: Bool?
        var status: Int?
        var key: String?
        var signed: Bool?
        var type: String?
        var body: Body?
    }

    let directory: TemporaryDirectory
    let port: Int
    let program: ProgramUnderTest

    private init(directory: TemporaryDirectory, port: Int, program: ProgramUnderTest) {
        self.directory = directory
        self.port = port
        self.program = program
    }

    /// Starts a server, runs the body when the server is listening, and always stops it.
    static func run<Result>(
        _ script: String,
        _ arguments: [String] = [],
        in directory: TemporaryDirectory? = nil,
        python: String = "/usr/bin/python3",
        _ body: (PythonServer) async throws -> Result
    ) async throws -> Result {
        let directory = try directory ?? TemporaryDirectory("python-server")
        let path = "\(PackageLayout.root)/Tests/Programs/Servers/\(script).py"
        // Debian's Python has the required packages; another Python on the PATH may not.
        let all = [path, directory.text] + arguments
        return try await ProgramUnderTest.with(python, all) { program in
            let line = try await program.line(containing: "listening on")
            guard let port = line.split(separator: " ").last.flatMap({ Int($0) }) else {
                throw TestFailure(description: "no port in: \(line)")
            }
            return try await body(PythonServer(directory: directory, port: port, program: program))
        }
    }

    /// Creates a directory with a self-signed certificate for `localhost`, `cert.pem`, and its key.
    static func certified() async throws -> TemporaryDirectory {
        let directory = try TemporaryDirectory("python-server")
        let made = try await ProgramUnderTest.run(
            "/usr/bin/openssl",
            [
                "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", "/CN=localhost",
                "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout",
                directory.text(of: "key.pem"),
                "-out", directory.text(of: "cert.pem"),
            ]
        )
        guard made.exit == .code(0) else { throw TestFailure(description: made.error) }
        return directory
    }

    /// Changes the behavior of the server. The scripts in `Tests/Programs/Servers` describe the JSON.
    func control(_ json: String) throws {
        let file = URL(filePath: directory.text(of: "control.json"))
        try Data(json.utf8).write(to: file, options: .atomic)
    }

    /// The events of one kind that the server has logged so far.
    func events(_ kind: String) throws -> [Event] {
        guard let data = FileManager.default.contents(atPath: directory.text(of: "log.jsonl")) else {
            return []
        }
        return try String(decoding: data, as: UTF8.self).split(separator: "\n")
            .map { try JSONDecoder().decode(Event.self, from: Data($0.utf8)) }
            .filter { $0.event == kind }
    }

    /// The raw text of the mails that the server has accepted so far.
    func mails() throws -> [String] {
        try events("mail").compactMap(\.file)
            .map { name in
                let data = FileManager.default.contents(atPath: directory.text(of: name))
                return String(decoding: data ?? Data(), as: UTF8.self)
            }
    }
}

/// A mail, parsed by Python's `email` package.
struct ParsedMail: Decodable {
    var headers: [String: String]
    /// Type and decoded text of each part.
    var parts: [[String]]
    var defects: Int

    /// Parses a mail file of the server.
    static func read(_ path: String) async throws -> ParsedMail {
        let finished = try await ProgramUnderTest.run(
            "/usr/bin/python3",
            ["\(PackageLayout.root)/Tests/Programs/Servers/parse_mail.py", path]
        )
        return try decode(ParsedMail.self, finished.output)
    }
}
