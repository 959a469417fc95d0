import Glibc
import ServiceKit
package import SystemPackage

/// The directory in which `up` keeps its state.
package enum UpDirectory {
    /// Returns the value of the flag, otherwise that of `UP_DIRECTORY`, otherwise `.run`.
    package static func choose(_ flag: String?, environment: [String: String]) -> FilePath {
        FilePath(flag ?? RunningSystem.directory(environment: environment))
    }

    /// Whether the user named the directory.
    static func isNamed(_ flag: String?, environment: [String: String]) -> Bool {
        flag != nil || environment["UP_DIRECTORY"]?.isEmpty == false
    }

    /// The file with the passwords of the private broker and the operator's API key.
    package static func logins(in directory: FilePath) -> FilePath { directory.appending("logins.json") }

    /// Checks that a command may use the addresses in the settings. Call this if no system is ready in the directory.
    ///
    /// - Throws: ``CommandError`` if the user named the directory, or if its system is starting: the settings could
    ///   lead to another system.
    package static func checkSettingsFallback(in directory: FilePath, isNamed: Bool) throws(CommandError) {
        if RunningSystem.isRunning(in: directory.string) {
            throw .unavailable(
                "The system in \(directory) is starting or stopping; wait until `orderctl up` reports that it is ready."
            )
        }
        guard isNamed else { return }
        throw .unavailable(
            "No system is running in \(directory); is `orderctl up` running? "
                + "To use the addresses in the settings, omit --directory and UP_DIRECTORY."
        )
    }
}

/// The lock that a running `up` holds on its directory; the kernel releases it when the process ends.
package struct UpLock: ~Copyable {
    private let file: FileDescriptor

    /// - Throws: ``CommandError`` if another `up` has the lock, or the file cannot be opened.
    package init(in directory: FilePath) throws(CommandError) {
        let path = directory.appending("up.lock")
        let options: FileDescriptor.OpenOptions = [.create, .closeOnExec]
        guard let file = try? FileDescriptor.open(path, .readWrite, options: options, permissions: .ownerReadWrite)
        else {
            throw .settings("cannot write to \(directory); choose another --directory.")
        }
        // A command that checks whether `up` is running holds the lock briefly.
        for _ in 0..<20 {
            if flock(file.rawValue, LOCK_EX | LOCK_NB) == 0 {
                self.file = file
                return
            }
            usleep(5_000)
        }
        try? file.close()
        throw .negativeResult(
            "`orderctl up` is already running in \(directory); stop it, or choose another --directory."
        )
    }

    deinit {
        try? file.close()
    }
}
