import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

/// Runs `Config/install` with a fake package manager, because a test must not install packages.
@Suite("Config/install on a fresh machine", .serialized, .throttled)
struct InstallTests {
    private static let warning = "debconf: delaying package configuration, since apt-utils is not installed"

    @Test(
        "it prints the package manager's output only if the installation fails",
        arguments: [(0, warning, 0, false), (100, "E: Unable to locate package curl", 69, true)]
    )
    func output(aptCode: Int, aptOutput: String, code: Int32, isShown: Bool) async throws {
        let commands = [
            "dpkg-query": "exit 1",
            "apt-get": "exit 1",
            "id": "echo 1000",
            "sudo": "[ \"$1\" = env ] || exit 0; echo '\(aptOutput)' >&2; exit \(aptCode)",
        ]
        let finished = try await run("install", ["run"], with: commands)
        #expect(finished.exit == .code(code))
        #expect(finished.output.hasPrefix("Installing "))
        #expect(finished.error.contains(aptOutput) == isShown)
        #expect(isShown || finished.error.isEmpty, "\(finished.error)")
    }

    @Test("it names a library that is too old", arguments: [("7.81.0", true), ("7.88.1", false), ("8.14.1", false)])
    func oldLibrary(version: String, isTooOld: Bool) async throws {
        let commands = [
            "dpkg-query": "printf 'install ok installed'",
            "pkg-config": "[ \"$2\" = libcurl ] && echo \(version) || echo 99.0",
        ]
        let finished = try await run("install", ["run"], with: commands)
        #expect(finished.exit == .code(isTooOld ? 69 : 0))
        #expect(finished.error.contains("libcurl \(version) is too old") == isTooOld, "\(finished.error)")
    }

    @Test("without a terminal, the compiler's output is shown only after a failure", arguments: [0, 1] as [Int32])
    func buildOutput(code: Int32) async throws {
        let finished = try await run("build", [], with: ["swift": "echo 'Fetching a package'; exit \(code)"])
        #expect(finished.exit == .code(code))
        #expect((finished.output + finished.error).contains("Fetching a package") == (code != 0))
    }

    /// Runs a script of `Config` with shell scripts instead of the named commands.
    private func run(
        _ name: String,
        _ arguments: [String],
        with commands: [String: String]
    ) async throws -> FinishedProgram {
        let directory = try TemporaryDirectory("install")
        for (name, command) in commands.merging(["swift": "echo 'Swift version 6.2'"], uniquingKeysWith: { a, _ in a })
        {
            let script = Data("#!/bin/sh\n\(command)\n".utf8)
            let mode = [FileAttributeKey.posixPermissions: 0o700]
            #expect(
                FileManager.default.createFile(
                    atPath: directory.text(of: name),
                    contents: script,
                    attributes: mode
                )
            )
        }
        let finished = try await ProgramUnderTest.run(
            "\(PackageLayout.configuration)/\(name)",
            arguments,
            environment: ["PATH": "\(directory.text):/usr/bin:/bin"]
        )
        return withExtendedLifetime(directory) { finished }
    }
}
