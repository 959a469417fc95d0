import BrokerNode
import FoundationEssentials
import SystemPackage

/// The files in `<directory>/restart`, through which `orderctl restart` and the running `up` communicate.
struct RestartRequests {
    struct Request: Codable {
        var service: String
        /// The seconds that each new worker may take to become ready.
        var timeout: Int
    }

    struct Result: Codable {
        var replaced: Int = 0
        var failure: String?
        /// Whether the request was refused because an earlier one is still in progress.
        var isBusy: Bool?
    }

    private let folder: FilePath

    init(in directory: FilePath) {
        folder = directory.appending("restart")
    }

    /// The ids of the requests that `up` has not taken. The folder exists only after the first request.
    var waiting: [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: folder.string)) ?? []).sorted().map { FilePath($0) }
            .filter { $0.extension == "request" }.compactMap(\.stem)
    }

    func save(_ request: Request, as id: String) throws { try write(request, to: "\(id).request") }
    func save(_ result: Result, of id: String) throws { try write(result, to: "\(id).result") }
    func takeRequest(_ id: String) -> Request? { take("\(id).request") }
    func takeResult(of id: String) -> Result? { take("\(id).result") }

    /// The folder usually does not exist, so a failure is ignored.
    func removeAll() {
        try? FileManager.default.removeItem(atPath: folder.string)
    }

    private func write(_ value: some Encodable, to name: String) throws {
        try PrivateFile.createDirectory(folder)
        try PrivateFile.write(JSONEncoder().encode(value), to: folder.appending(name))
    }

    /// Nil if the file does not exist yet, or if another process has taken it. The command reports a result that never comes.
    private func take<Value: Decodable>(_ name: String) -> Value? {
        let path: String = folder.appending(name).string
        guard let data = FileManager.default.contents(atPath: path),
            (try? FileManager.default.removeItem(atPath: path)) != nil
        else { return nil }
        return try? JSONDecoder().decode(Value.self, from: data)
    }
}
