import BrokerNode
import FoundationEssentials
import SystemPackage

/// The numbers of workers that `orderctl scale` has requested from the running `up`.
///
/// Each service has a file, `<directory>/scale/<service>`, so that commands for different services do not overwrite
/// each other.
struct ScaleRequests {
    private let folder: FilePath

    init(in directory: FilePath) {
        folder = directory.appending("scale")
    }

    func save(_ request: WorkerCount) throws {
        try PrivateFile.createDirectory(folder)
        try PrivateFile.write("\(request.count)".utf8, to: folder.appending(request.service))
    }

    func count(of service: String) -> Int? {
        FileManager.default.contents(atPath: folder.appending(service).string)
            .flatMap { Int(String(decoding: $0, as: UTF8.self)) }
            .flatMap { WorkerCount.range.contains($0) ? $0 : nil }
    }

    /// When the number was last requested.
    func time(of service: String) -> Date? {
        (try? FileManager.default.attributesOfItem(atPath: folder.appending(service).string))?[.modificationDate]
            as? Date
    }

    func removeAll() {
        try? FileManager.default.removeItem(atPath: folder.string)
    }
}
