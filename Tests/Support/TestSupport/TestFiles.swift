import BrokerNode
import FoundationEssentials
package import SystemPackage
package import Testing

/// The locations of the package's files and built programs.
package enum PackageLayout {
    package static let root: FilePath = {
        var folder = FilePath(#filePath)
        while !FileManager.default.fileExists(atPath: folder.appending("Package.swift").string) {
            guard folder.removeLastComponent() else { return FilePath(".") }
        }
        return folder
    }()

    package static var configuration: FilePath { root.appending("Config") }

    // Tests use copies of the sample data, because a shop edits the files in Config.
    package static var catalog: String { "\(root)/Tests/Support/SampleData/catalog.csv" }
    package static var customers: String { "\(root)/Tests/Support/SampleData/customers.csv" }

    /// The programs under test: those in the folder `TEST_PROGRAMS`, or else the ones that were built with the tests.
    package static let programs: FilePath =
        ProcessInfo.processInfo.environment["TEST_PROGRAMS"].map { FilePath($0) } ?? debugBuild

    /// The folder of the test bundle, which also contains programs and modules.
    package static let debugBuild: FilePath = {
        let link = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        return FilePath(link ?? CommandLine.arguments[0]).removingLastComponent()
    }()
}

/// A directory that is removed, with its contents, when the last reference to it is released.
package final class TemporaryDirectory: Sendable {
    /// Absolute.
    package let path: FilePath

    /// Creates an empty directory that only this user can read.
    package init(_ name: String = "order-events", in parent: FilePath? = nil) throws {
        let parent = parent ?? TestStorage.folder
        path = parent.appending("\(name)-\(UInt64.random(in: 0...UInt64.max))")
        try FileManager.default.createDirectory(
            atPath: path.string,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
    }

    deinit {
        try? FileManager.default.removeItem(atPath: path.string)
    }

    package var text: String { path.string }

    package func appending(_ name: String) -> FilePath { path.appending(name) }

    package func text(of name: String) -> String { appending(name).string }
}

/// A file system of a few megabytes that a test may fill.
///
/// It is a tmpfs, so only root can mount it.
package struct SmallDisk: Sendable {
    package let path: FilePath

    package static func with(megabytes: Int, _ body: (SmallDisk) async throws -> Void) async throws {
        let mountPoint = try TemporaryDirectory("small-disk")
        try await run("/bin/mount", ["-t", "tmpfs", "-o", "size=\(megabytes)m", "tmpfs", mountPoint.text])
        let disk = SmallDisk(path: mountPoint.path)
        do {
            try await body(disk)
        } catch {
            await disk.unmount()
            throw error
        }
        await disk.unmount()
    }

    private func unmount() async {
        // Lazily, because the test may still have an open file.
        try? await run("/bin/umount", ["-l", path.string])
    }

    package func fill() async throws {
        let all = ["if=/dev/zero", "of=\(path.appending("filler"))", "bs=4096"]
        let finished = try await ProgramUnderTest.run("/bin/dd", all)
        guard finished.error.contains("No space left") else {
            throw TestFailure(description: "the disk is not full: \(finished.error)")
        }
    }

    /// Frees the space that ``fill()`` occupied.
    package func makeRoom() async throws {
        try await run("/bin/rm", [path.appending("filler").string])
    }

    // Unstructured because all tests with the trait wait for the same attempt.
    fileprivate static let isPossible = Task {
        (try? await with(megabytes: 1) { _ in }) != nil
    }
}

/// Files that cannot be written, not even by root or through an open descriptor, as after a disk error (`chattr +i`).
package enum FrozenFiles {
    package static func with(_ paths: [String], _ body: () async throws -> Void) async throws {
        try await run("/usr/bin/chattr", ["+i"] + paths)
        do {
            try await body()
        } catch {
            try? await run("/usr/bin/chattr", ["-i"] + paths)
            throw error
        }
        try await run("/usr/bin/chattr", ["-i"] + paths)
    }

    /// Freezes a SQLite database and its write-ahead log.
    package static func with(database path: String, _ body: () async throws -> Void) async throws {
        try await with([path, "\(path)-wal"], body)
    }

    // Unstructured because all tests with the trait wait for the same attempt.
    fileprivate static let isPossible = Task {
        guard let directory = try? TemporaryDirectory("frozen", in: TestStorage.disk) else { return false }
        return (try? await with([directory.text]) {}) != nil
    }
}

private func run(_ program: String, _ arguments: [String]) async throws {
    let finished = try await ProgramUnderTest.run(program, arguments)
    guard finished.exit == .code(0) else {
        throw TestFailure(description: "\(program) failed: \(finished.error)")
    }
}

extension Trait where Self == ConditionTrait {
    /// Requires that this process can mount a ``SmallDisk``.
    package static var smallDisk: Self {
        .requires("mounting a tmpfs needs root and CAP_SYS_ADMIN") { await SmallDisk.isPossible.value }
    }

    /// Requires that this process can use ``FrozenFiles``; combine with the tag `.onDisk`.
    package static var frozenFiles: Self {
        .requires("chattr +i needs root, CAP_LINUX_IMMUTABLE and a file system that supports it") {
            await FrozenFiles.isPossible.value
        }
    }
}
