import FoundationEssentials
import Glibc
package import SystemPackage

extension FilePath {
    package static var current: FilePath { FilePath(FileManager.default.currentDirectoryPath) }

    package var exists: Bool { FileManager.default.fileExists(atPath: string) }

    func removeIfPresent() throws {
        if exists { try FileManager.default.removeItem(atPath: string) }
    }

    /// Waits until the file, or the entries of the directory, are on disk.
    func synchronize() throws {
        let file = try FileDescriptor.open(isEmpty ? "." : self, .readOnly, options: .closeOnExec)
        try file.closeAfter {
            guard fsync(file.rawValue) == 0 else { throw Errno(rawValue: errno) }
        }
    }
}

/// The system calls for input that may be a terminal, a pipe or a file.
extension FileDescriptor {
    /// Waits for input and returns up to 64 KiB, or no bytes at the end.
    package func readAvailable() throws -> [UInt8] {
        try unsafe [UInt8](unsafeUninitializedCapacity: 65_536) { buffer, count in
            count = try unsafe read(into: UnsafeMutableRawBufferPointer(buffer))
        }
    }

    /// The number of bytes that are left to read; nil for a pipe or a terminal, and at the end.
    package func remainingSize() throws -> Int64? {
        guard let start = try? seek(offset: 0, from: .current), let end = try? seek(offset: 0, from: .end) else {
            return nil
        }
        try seek(offset: start, from: .start)
        return end > start ? end - start : nil
    }
}
