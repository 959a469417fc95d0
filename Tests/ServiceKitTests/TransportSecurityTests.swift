import FoundationEssentials
import RabbitMQ
import TestSupport
import Testing

@testable import ServiceKit

@Suite("The settings for TLS to the broker", .withoutDatabase)
struct TransportSecurityTests {
    private struct Read {
        var broker: BrokerSettings
        var problems: [String] = []
        var warnings: [String] = []

        init(_ environment: [String: String]) {
            let sources = SettingsSources(
                program: "shop",
                arguments: ["--config-directory", "/nowhere"],
                environment: environment
            )
            var reader = SettingsReader(sources)
            broker = BrokerSettings(reading: &reader, connectionName: "shop")
            warnings = reader.warnings
            do throws(SettingsError) { try reader.finish() } catch { problems = error.problems }
        }
    }

    @Test("the files are optional, and the words in the help mean the defaults")
    func defaults() {
        let words = ["RABBITMQ_CA": "system", "RABBITMQ_CERTIFICATE": "none", "RABBITMQ_KEY": "none"]
        for environment in [[:], words] {
            let read = Read(environment)
            #expect(read.broker.security == TransportSecurity())
            #expect(read.problems.isEmpty && read.warnings.isEmpty)
        }
    }

    @Test("valid files are used, with a warning if every user can read the key")
    func good() async throws {
        let authority = try await CertificateAuthority()
        let issued = try await authority.issue("client")
        let environment = [
            "RABBITMQ_URL": "amqps://broker", "RABBITMQ_CA": authority.file,
            "RABBITMQ_CERTIFICATE": issued.certificate, "RABBITMQ_KEY": issued.key,
        ]
        let read = Read(environment)
        #expect(read.problems.isEmpty && read.warnings.isEmpty)
        #expect(read.broker.security.authorities == authority.file)
        let withoutTLS = Read(["RABBITMQ_CA": authority.file])
        #expect(withoutTLS.warnings == ["rabbitmq.url does not use amqps://, so the certificates are ignored"])
        try FileManager.default.setAttributes([.posixPermissions: 0o644], ofItemAtPath: issued.key)
        let readable = Read(environment)
        #expect(readable.problems.isEmpty)
        #expect(readable.warnings.map { $0.hasPrefix("rabbitmq.key is readable by every user") } == [true])
    }

    @Test("invalid files are reported by their settings, without their content")
    func bad() async throws {
        let authority = try await CertificateAuthority()
        let issued = try await authority.issue("client")
        let other = try await authority.issue("other")
        let locked = authority.path(of: "locked.key")
        try await CertificateAuthority.openssl(
            ["pkey", "-in", issued.key, "-aes128", "-passout", "pass:secret", "-out", locked]
        )
        let broken = authority.path(of: "broken.pem")
        let text = try String(contentsOfFile: authority.file, encoding: .utf8)
        try Data(text.replacing("\nM", with: "\n!").utf8).write(to: URL(filePath: broken))
        let ca = ["RABBITMQ_CA": "/nowhere/ca.pem"]
        #expect(
            Read(ca).problems == [
                "rabbitmq.ca: cannot be read: No such file or directory (RABBITMQ_CA)"
            ]
        )
        for file in [issued.key, broken, "/dev/null"] {
            let problems = Read(["RABBITMQ_CA": file]).problems
            #expect(problems.count == 1 && problems[0].hasPrefix("rabbitmq.ca: "), "\(problems)")
        }
        let alone = Read(["RABBITMQ_CERTIFICATE": issued.certificate])
        #expect(alone.problems == ["rabbitmq.key: is required if rabbitmq.certificate is set"])
        let keys = [
            (other.key, "does not match rabbitmq.certificate"),
            (locked, "is encrypted with a passphrase; remove the passphrase"),
            (issued.certificate, "contains no private key in PEM format"),
            (authority.path(of: ""), "must be a file"),
        ]
        for (key, rule) in keys {
            let read = Read(["RABBITMQ_CERTIFICATE": issued.certificate, "RABBITMQ_KEY": key])
            #expect(read.problems == ["rabbitmq.key: \(rule) (RABBITMQ_KEY)"])
        }
        let pasted = try String(contentsOfFile: issued.key, encoding: .utf8)
        let content = Read(["RABBITMQ_CERTIFICATE": issued.certificate, "RABBITMQ_KEY": pasted])
        #expect(
            content.problems.first
                == "rabbitmq.key: must be the path of a PEM file, not its content (RABBITMQ_KEY)"
        )
    }
}
