import BrokerNode
import Logging
import RabbitMQ
import TestSupport
import Testing

/// The client connects only if the certificate is valid for the URL's host. The error states what is wrong.
@Suite("Server certificates that are not accepted", .serialized, .throttled, .tags(.core))
struct SecureRefusalTests {
    /// Runs a TLS server with the certificate, and returns the reason why the client does not connect.
    private func reason(
        _ issued: CertificateAuthority.Issued,
        trusting authorities: String?,
        host: String = "localhost",
        options: [String] = []
    ) async throws -> String {
        let port = try FreePort.reserve()
        // Without -www, the server closes connections when its standard input ends.
        let server =
            [
                "s_server", "-www", "-accept", "127.0.0.1:\(port)", "-cert", issued.certificate, "-key",
                issued.key,
            ] + options
        return try await ProgramUnderTest.with("/usr/bin/openssl", server) { program in
            _ = try await program.line(containing: "ACCEPT")
            let settings = BrokerSettings(
                endpoints: [Endpoint(host: host, port: port, usesTLS: true)],
                security: TransportSecurity(authorities: authorities),
                connectionName: "secure-tests"
            )
            return try await refusal(settings)
        }
    }

    @Test("for a certificate of another host, the error names the hosts of the certificate")
    func wrongHost() async throws {
        let authority = try await CertificateAuthority()
        let other = try await authority.issue("other", for: ["DNS:other.example", "DNS:*.shop.example"])
        let named = try await reason(other, trusting: authority.file)
        #expect(named.contains("is for other.example, *.shop.example, not for localhost"), "\(named)")
        let numbered = try await reason(other, trusting: authority.file, host: "127.0.0.1")
        #expect(numbered.contains("not for 127.0.0.1"), "\(numbered)")
        // The common name is not used as a host name.
        let withoutHosts = try await authority.issue("localhost", for: [])
        let unnamed = try await reason(withoutHosts, trusting: authority.file)
        #expect(unnamed.contains("contains no host name"), "\(unnamed)")
    }

    @Test("for a certificate that has expired or is not yet valid, the error contains the date")
    func wrongTime() async throws {
        let authority = try await CertificateAuthority()
        let old = try await reason(authority.issue("old", .past), trusting: authority.file)
        #expect(old.contains("the certificate expired on 2021-01-02"), "\(old)")
        let young = try await reason(authority.issue("young", .future), trusting: authority.file)
        #expect(young.contains("is not valid before 2099-02-03"), "\(young)")
    }

    @Test("for a certificate of an untrusted CA, the error names the issuer")
    func wrongAuthority() async throws {
        let authority = try await CertificateAuthority()
        let other = try await CertificateAuthority("Other")
        let good = try await other.issue("broker")
        let untrusted = try await reason(good, trusting: authority.file)
        #expect(untrusted.contains("issued by CN=Other"), "\(untrusted)")
        #expect(untrusted.contains("not in rabbitmq.ca (\(authority.file))"), "\(untrusted)")
        let unknown = try await reason(good, trusting: nil)
        #expect(unknown.contains("not trusted by this system"), "\(unknown)")
        // A CA with the same name but another key.
        let forged = try await CertificateAuthority().issue("broker")
        let invalid = try await reason(forged, trusting: authority.file)
        #expect(invalid.contains("no secure connection"), "\(invalid)")
        let selfSigned = try await reason(authority.selfSigned("alone"), trusting: authority.file)
        #expect(selfSigned.contains("self-signed"), "\(selfSigned)")
    }

    @Test("the error says that the broker requires a client certificate, in TLS 1.2 and 1.3", arguments: ["2", "3"])
    func certificateRequired(version: String) async throws {
        let authority = try await CertificateAuthority()
        let server = try await authority.issue("broker")
        let options = ["-Verify", "1", "-verify_return_error", "-CAfile", authority.file, "-tls1_\(version)"]
        let reason = try await reason(server, trusting: authority.file, options: options)
        #expect(reason.contains("the broker requires a client certificate"), "\(reason)")
    }

    @Test("the client sends a host name as SNI, but not an IP address")
    func serverName() async throws {
        let issued = try await CertificateAuthority().issue("broker")
        for (host, isSent) in [("localhost", true), ("127.0.0.1", false)] {
            let port = try FreePort.reserve()
            let server = [
                "s_server", "-www", "-tlsextdebug", "-accept", "127.0.0.1:\(port)", "-cert",
                issued.certificate,
                "-key", issued.key,
            ]
            try await ProgramUnderTest.with("/usr/bin/openssl", server) { program in
                _ = try await program.line(containing: "ACCEPT")
                _ = try await refusal(
                    BrokerSettings(
                        endpoints: [Endpoint(host: host, port: port, usesTLS: true)],
                        connectionName: "secure-tests"
                    )
                )
                _ = try await program.line(containing: "supported versions")
                #expect(program.lines.contains { $0.contains("server name") } == isSent)
            }
        }
    }

    @Test("a new reason that needs an operator is logged although the connection loss was already logged")
    func reasonChanged() async throws {
        let authority = try await CertificateAuthority()
        let old = try await authority.issue("old", .past)
        let port = try FreePort.reserve()
        let lines = LogLines()
        let inspector = BrokerAdmin(
            settings: BrokerSettings(
                endpoints: [Endpoint(host: "127.0.0.1", port: port, usesTLS: true)],
                security: TransportSecurity(authorities: authority.file),
                connectionName: "secure-tests"
            ),
            logger: Logger(label: "recorded") { _ in lines }
        )
        let server = [
            "s_server", "-www", "-accept", "127.0.0.1:\(port)", "-cert", old.certificate, "-key", old.key,
        ]
        try await running(inspector) {
            try await eventually("the connection loss is logged") { lines.all.count == 1 }
            try await ProgramUnderTest.with("/usr/bin/openssl", server) { _ in
                try await eventually("the new reason is logged") { lines.all.count == 2 }
                let attempts = lines.debugCount
                try await eventually("the client tries again") { lines.debugCount > attempts + 2 }
            }
        }
        #expect(lines.all.count == 2, "\(lines.all)")
        #expect(
            lines.all.first?.contains("refused") == true && lines.all.last?.contains("expired on") == true
        )
    }

    @Test("a TLS handshake without a response times out")
    func handshakeTimeout() async throws {
        let listener = try SilentListener()
        let settings = BrokerSettings(
            endpoints: [Endpoint(host: "127.0.0.1", port: listener.port, usesTLS: true)],
            connectionName: "secure-tests",
            connectTimeout: .seconds(2)
        )
        let reason = try await refusal(settings)
        #expect(reason.contains("the TLS handshake timed out after 2.0 seconds"), "\(reason)")
    }
}
