import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit
import SystemPackage

/// The files of a backup: one per database, one with all dead letters, and the manifest, which is written last.
package struct BackupFolder: Sendable {
    /// The contents of `backup.json`.
    package struct Manifest: Codable, Sendable {
        static let currentFormat: Int = 1

        package struct Service: Codable, Sendable {
            package var name: String
            /// The file with its database; nil if the database is unknown.
            package var file: String?
            /// Nil if it has no queues.
            package var deadLetters: Int?
            /// True if its dead-letter queue was unavailable, or has a delivery limit with which reading deletes.
            package var deadLettersUnread: Bool?
            /// The number of messages that were ready in its queue before the snapshots; nil if that was unavailable, and
            /// in backups of release 1.0.0.
            package var queued: Int?
        }

        var format: Int = currentFormat
        var version: String = ProgramVersion.text
        var startedAt: String = Timestamp.now.text
        /// In the order of their snapshots.
        package var services: [Service] = []
        /// By file name.
        var checksums: [String: String] = [:]

        /// The services whose dead letters are missing.
        package var unread: [String] { services.filter { $0.deadLettersUnread == true }.map(\.name) }

        /// What is missing in the backup, and what that means for a restore.
        package var notes: [String] {
            unread.map { service in
                "The backup lacks the messages of \(service).dead, which was not read. After a restore, \(service) gets the "
                    + "events of the log that it has not handled, so these can fail again."
            }
                + services.filter { $0.file == nil }
                .map { service in
                    "The backup has no database of \(service.name), only its dead letters. If it needs past events "
                        + "after a restore, run: orderctl events replay --to \(service.name)"
                        + "\nTo include its database in the next backup, set \(SystemData.variable(of: service.name))."
                }
        }
    }

    static let deadLettersFile: String = "dead-letters.jsonl"
    private static let manifestFile: String = "backup.json"

    let path: FilePath

    var deadLetters: MessageFile { MessageFile(path: path.appending(Self.deadLettersFile)) }

    /// Creates the folder or takes an empty one, runs the body, and writes the manifest that it returns.
    ///
    /// If the body throws, the folder is empty again.
    func write(_ body: () async throws -> Manifest) async throws -> Manifest {
        let notEmpty = CommandError.negativeResult("\(path) is not empty. Each backup needs a new folder.")
        do {
            try PrivateFile.createDirectory(path)
            guard try FileManager.default.contentsOfDirectory(atPath: path.string).isEmpty else { throw notEmpty }
            // Only one of several simultaneous backups can create this file.
            try deadLetters.create()
        } catch Errno.fileExists {
            throw notEmpty
        } catch  where !(error is CommandError) {
            throw CommandError.settings("Cannot write to \(path): \(error)")
        }
        // The owner of a mounted folder can be another user. The files are private in any case.
        try? FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path.string)
        do {
            var manifest = try await body()
            for file in manifest.services.compactMap(\.file) + [Self.deadLettersFile] {
                try path.appending(file).synchronize()
                manifest.checksums[file] = try checksum(of: file)
            }
            try PrivateFile.write("\(manifest.snakeCaseJSON())\n".utf8, to: path.appending(Self.manifestFile))
            for written in [path.appending(Self.manifestFile), path] { try written.synchronize() }
            return manifest
        } catch {
            for file in (try? FileManager.default.contentsOfDirectory(atPath: path.string)) ?? [] {
                try? path.appending(file).removeIfPresent()
            }
            throw error
        }
    }

    /// Reads the manifest, and checks that this program can restore the backup and that no file has changed.
    func verify() throws -> Manifest {
        struct Header: Decodable {
            var format: Int
            var version: String
        }
        guard let json = FileManager.default.contents(atPath: path.appending(Self.manifestFile).string) else {
            throw CommandError.negativeResult(
                "\(path) has no readable \(Self.manifestFile): it is not a backup, or the backup was interrupted."
            )
        }
        let numbers = { (version: String) in version.split(separator: ".").map { Int($0) ?? 0 } }
        if let header = try? Header(snakeCaseJSON: Array(json)),
            header.format > Manifest.currentFormat
                || numbers(ProgramVersion.text).lexicographicallyPrecedes(numbers(header.version))
        {
            throw CommandError.negativeResult(
                "The backup is from a newer release (\(header.version)); update the programs before you restore it."
            )
        }
        guard let manifest = try? Manifest(snakeCaseJSON: Array(json)), Timestamp(manifest.startedAt) != nil,
            manifest.services.allSatisfy(\.name.isServiceName)
        else { throw damaged(Self.manifestFile) }
        for file in manifest.services.compactMap(\.file) + [Self.deadLettersFile] {
            let found = try? checksum(of: file)
            try Task.checkCancellation()
            guard let found, found == manifest.checksums[file] else { throw damaged(file) }
        }
        return manifest
    }

    private func damaged(_ file: String) -> CommandError {
        .negativeResult("The backup is damaged: \(path.appending(file)) is unreadable or has changed.")
    }

    /// SHA-256 over the previous digest and the next MiB, so that a large file need not be in memory.
    private func checksum(of name: String) throws -> String {
        let file = try FileDescriptor.open(path.appending(name), .readOnly, options: .closeOnExec)
        let size = 1 << 20
        return try file.closeAfter {
            var (digest, pending): ([UInt8], [UInt8]) = ([], [])
            while case let bytes = try file.readAvailable(), !bytes.isEmpty {
                try Task.checkCancellation()
                pending += bytes
                guard pending.count >= size else { continue }
                digest = Digest.sha256(digest + pending.prefix(size))
                pending = Array(pending.dropFirst(size))
            }
            return Hex.text(Digest.sha256(digest + pending))
        }
    }
}
