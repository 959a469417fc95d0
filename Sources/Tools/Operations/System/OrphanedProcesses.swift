import FoundationEssentials
import Glibc
import ServiceKit
package import SystemPackage

/// The processes of an `up` that was killed before it could stop them.
///
/// Every process that `up` starts has an environment variable with the directory. Therefore all of them are found, no
/// matter when `up` was killed.
package enum OrphanedProcesses {
    package static let variable: String = RunningSystem.processVariable

    /// The variable for the environment of a process.
    package static func mark(_ name: String, in directory: FilePath) -> [String: String] {
        [variable: "\(resolved(directory))/\(name)"]
    }

    /// Ends the processes that an earlier `up` left running in the directory, and returns their names.
    package static func end(in directory: FilePath) async -> [String] {
        let prefix = "\(variable)=\(resolved(directory))/"
        func name(of pid: Int32) -> String? {
            // A process that has ended, or that belongs to another user, has no readable environment.
            guard let environment = FileManager.default.contents(atPath: "/proc/\(pid)/environ") else {
                return nil
            }
            return environment.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
                .first { $0.hasPrefix(prefix) }
                .map { String($0.dropFirst(prefix.count)) }
        }
        let all = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
        var running = all.compactMap { Int32($0) }.filter { name(of: $0) != nil }
        let names = Set(running.compactMap(name)).sorted()
        for signal in [SIGTERM, SIGKILL] {
            // The Erlang VM ends its helper processes itself, unless it is killed.
            for pid in running where signal == SIGKILL || getsid(pid) == pid { kill(pid, signal) }
            for _ in 0..<100 where !running.isEmpty {
                try? await Task.sleep(for: .milliseconds(100))
                running.removeAll { name(of: $0) == nil }
            }
        }
        return names
    }

    private static func resolved(_ directory: FilePath) -> String {
        URL(filePath: directory.string).resolvingSymlinksInPath().path
    }
}
