import FoundationEssentials
import SystemPackage
package import Testing

extension Tag {
    /// For tests of faults, backups and durability, whose data must be on a real file system; see ``TestStorage``.
    @Tag package static var onDisk: Self
}

/// Where the current test keeps its databases, its brokers' data and its other files.
///
/// `Config/test` provides a folder in memory, because commits and the starts of brokers would wait for a slow disk.
enum TestStorage {
    static let disk = FilePath(FileManager.default.temporaryDirectory.path)
    private static let memory: String = ProcessInfo.processInfo.environment["TEST_MEMORY"] ?? ""

    static var isInMemory: Bool { !memory.isEmpty && Test.current?.tags.contains(.onDisk) == false }

    static var folder: FilePath { isInMemory ? FilePath(memory) : disk }

    static func newPath(_ name: String, in parent: FilePath = folder) -> FilePath {
        parent.appending("\(name)-\(UInt32.random(in: 0...UInt32.max))")
    }
}
