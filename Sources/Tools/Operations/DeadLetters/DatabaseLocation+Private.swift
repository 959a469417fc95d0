import FoundationEssentials
import ServiceKit
import SystemPackage

extension DatabaseLocation {
    /// Makes a SQLite file accessible only to its owner, and creates it if it is missing.
    ///
    /// The services set a umask instead. SQLite gives new `-wal` and `-shm` files the mode of the database. Errors are
    /// ignored, because opening the database reports those that matter.
    func restrictToOwner() {
        guard case .sqlite(let path) = self else { return }
        let directory = FilePath(path).removingLastComponent().string
        try? FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        // Closing a descriptor of an existing file would release SQLite's locks on it.
        try? FileDescriptor.open(
            FilePath(path),
            .writeOnly,
            options: [.create, .exclusiveCreate],
            permissions: .ownerReadWrite
        )
        .close()
        for file in [path, "\(path)-wal", "\(path)-shm"] {
            try? FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: file)
        }
    }
}
