import BrokerNode
import FoundationEssentials

/// A certificate authority, made with the `openssl` command, that issues valid and invalid certificates.
///
/// The files are removed when the last copy of this value and of the issued certificates is released.
package struct CertificateAuthority: Sendable {
    /// A certificate and its key, as PEM files.
    package struct Issued: Sendable {
        package let certificate: String
        package let key: String
        private let directory: TemporaryDirectory

        fileprivate init(_ name: String, in directory: TemporaryDirectory) {
            certificate = directory.text(of: "\(name).pem")
            key = directory.text(of: "\(name).key")
            self.directory = directory
        }
    }

    package enum Validity: String, Sendable {
        case current = "20200101000000Z-20991231000000Z"
        case past = "20200101000000Z-20210102000000Z"
        case future = "20990203000000Z-20991231000000Z"
    }

    private let directory: TemporaryDirectory

    package init(_ name: String = "Test Authority") async throws {
        directory = try TemporaryDirectory("authority")
        try Data().write(to: URL(filePath: directory.text(of: "index.txt")))
        try Data(configuration.utf8).write(to: URL(filePath: directory.text(of: "ca.cnf")))
        try await Self.openssl(
            ["req", "-x509", "-days", "3650", "-out", file, "-subj", "/CN=\(name)"]
                + Self.newKey("ca", in: directory)
        )
    }

    /// The authority's own certificate.
    package var file: String { directory.text(of: "ca.pem") }

    /// Issues a certificate with the common name `name` and the alternative names `subjects`.
    package func issue(
        _ name: String,
        for subjects: [String] = ["DNS:localhost", "IP:127.0.0.1", "IP:::1"],
        _ validity: Validity = .current
    ) async throws -> Issued {
        let request = directory.text(of: "\(name).csr")
        let extensions = directory.text(of: "\(name).ext")
        let subjectLine = subjects.isEmpty ? "" : "subjectAltName=\(subjects.joined(separator: ","))\n"
        try Data("basicConstraints=CA:FALSE\n\(subjectLine)".utf8).write(to: URL(filePath: extensions))
        try await Self.openssl(
            ["req", "-new", "-out", request, "-subj", "/CN=\(name)"] + Self.newKey(name, in: directory)
        )
        let issued = Issued(name, in: directory)
        let dates = validity.rawValue.split(separator: "-").map(String.init)
        try await Self.openssl([
            "ca", "-batch", "-notext", "-config", directory.text(of: "ca.cnf"), "-in", request,
            "-out", issued.certificate, "-extfile", extensions, "-startdate", dates[0], "-enddate", dates[1],
        ])
        return issued
    }

    package func selfSigned(_ name: String) async throws -> Issued {
        let issued = Issued(name, in: directory)
        try await Self.openssl(
            [
                "req", "-x509", "-days", "10", "-subj", "/CN=\(name)", "-addext",
                "subjectAltName=DNS:localhost",
                "-out", issued.certificate,
            ] + Self.newKey(name, in: directory)
        )
        return issued
    }

    /// The path of a file that a test adds to the directory.
    package func path(of name: String) -> String { directory.text(of: name) }

    private var configuration: String {
        """
        [ca]
        default_ca = test
        [test]
        database = \(directory.text(of: "index.txt"))
        new_certs_dir = \(directory.text)
        certificate = \(file)
        private_key = \(directory.text(of: "ca.key"))
        rand_serial = yes
        unique_subject = no
        default_md = sha256
        policy = names
        [names]
        commonName = supplied

        """
    }

    private static func newKey(_ name: String, in directory: TemporaryDirectory) -> [String] {
        [
            "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout",
            directory.text(of: "\(name).key"),
        ]
    }

    @discardableResult
    package static func openssl(_ arguments: [String]) async throws -> String {
        let finished = try await ProgramUnderTest.run("/usr/bin/openssl", arguments)
        guard finished.exit == .code(0) else { throw TestFailure(description: finished.error) }
        return finished.output
    }
}
