import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("A private CA file replaces the authorities of the system", .serialized, .throttled)
struct PrivateAuthorityTests {
    /// Holds the certificate of the server, which the programs under test find among those of the system.
    private let server: TemporaryDirectory
    private let other: CertificateAuthority

    init() async throws {
        server = try await PythonServer.certified()
        other = try await CertificateAuthority()
        let certificate = server.text(of: "cert.pem")
        try FileManager.default.copyItem(atPath: certificate, toPath: server.text(of: "ca-certificates.crt"))
        let hash = try await CertificateAuthority.openssl(["x509", "-noout", "-hash", "-in", certificate])
        try FileManager.default.copyItem(atPath: certificate, toPath: server.text(of: "\(hash).0"))
    }

    /// Arguments of `unshare` that run a program with the server's directory as `/etc/ssl/certs`.
    private func isolated(_ program: String) -> [String] {
        [
            "--mount", "--map-root-user", "sh", "-c", #"mount --bind "$0" /etc/ssl/certs && exec "$@""#, server.text,
            PackageLayout.programs.appending(program).string,
        ]
    }

    @Test("for the mail server", .broker)
    func mailServer() async throws {
        try await PythonServer.run("smtp_server", ["--tls", "implicit"], in: server) { python in
            let settings = ["NOTIFICATION_TRANSPORT": "smtp", "SMTP_URL": "smtps://localhost:\(python.port)"]
            try await NotificationRig.run(settings) { rig in
                try await rig.system.host.declareSharedExchanges()
                let usual = rig.system.environment(of: "notification-worker", rig.settings)
                let command = isolated("notification-worker")
                for (number, file) in ["system", other.file].enumerated() {
                    let environment = usual.merging(["SMTP_CA_FILE": file]) { $1 }
                    try await ProgramUnderTest.with("/usr/bin/unshare", command, environment: environment) { worker in
                        _ = try await worker.line(containing: "established", "notification-worker consume")
                        try await rig.publishOrders(number..<number + 1)
                        if file != "system" { _ = try await worker.line(containing: "its CA is not trusted") }
                        try await eventually("only the first is sent") { try python.events("mail").count == 1 }
                    }
                }
            }
        }
    }

    @Test("for the management API")
    func managementAPI() async throws {
        let port = try FreePort.reserve()
        let arguments = [
            "s_server", "-www", "-accept", "127.0.0.1:\(port)", "-cert", server.text(of: "cert.pem"), "-key",
            server.text(of: "key.pem"),
        ]
        try await ProgramUnderTest.with("/usr/bin/openssl", arguments) { management in
            _ = try await management.line(containing: "ACCEPT")
            for file in ["system", other.file] {
                let finished = try await ProgramUnderTest.run(
                    "/usr/bin/unshare",
                    isolated("orderctl") + ["topology", "check", "--management-url", "https://localhost:\(port)"],
                    environment: [
                        "RABBITMQ_URL": "amqps://localhost:\(port)/", "RABBITMQ_CA": file,
                        "CONFIG_DIRECTORY": PackageLayout.configuration.string,
                    ],
                    in: server.path
                )
                #expect(finished.error.contains("certificate") == (file != "system"), "\(finished.error)")
            }
        }
    }
}
