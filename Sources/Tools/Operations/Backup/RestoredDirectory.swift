import BrokerNode
import FoundationEssentials
package import RabbitMQ
package import SystemPackage

/// What a restore leaves in the directory for the next `orderctl up`, whose private broker is not running yet.
package struct RestoredDirectory: Sendable {
    private typealias Services = [BackupFolder.Manifest.Service]

    private let path: FilePath
    /// Exists while a restore is running, and after it has failed.
    private let marker: FilePath
    /// Exists until the broker has confirmed all of ``messages``.
    private let services: FilePath
    private let messages: MessageFile

    package init(_ path: FilePath) {
        self.path = path
        marker = path.appending("restore-incomplete")
        services = path.appending("restored-services.json")
        messages = MessageFile(path: path.appending("restored-messages.jsonl"))
    }

    /// The data of the private broker.
    var broker: FilePath { path.appending("rabbitmq") }

    // MARK: - orderctl restore

    /// Keeps `orderctl up` from starting, and fails if it is running.
    func lock() throws -> UpLock {
        // The lock reports a directory that is not writable.
        try? PrivateFile.createDirectory(path)
        return try UpLock(in: path)
    }

    func begin() throws {
        try PrivateFile.write([], to: marker)
        try removeMessages()
    }

    func store(_ catchUp: CatchUp, for list: [BackupFolder.Manifest.Service]) async throws -> CatchUp.Summary {
        // Programs that outlived a killed `up` would keep writing to its broker.
        _ = await OrphanedProcesses.end(in: path)
        try broker.removeIfPresent()
        try messages.create()
        let summary = try await catchUp.run { try messages.append($0) }
        try PrivateFile.write(list.snakeCaseJSON().utf8, to: services)
        for written in [messages.path, services, path] { try written.synchronize() }
        return summary
    }

    func finish() throws {
        try marker.removeIfPresent()
        try path.synchronize()
    }

    // MARK: - orderctl up

    /// Call this before the broker starts.
    package func prepareStart() throws {
        guard !marker.exists else {
            throw CommandError.negativeResult(
                "The restore into \(path) is incomplete; repeat `orderctl restore` with --force."
            )
        }
        // An interrupted start has published some messages, but has not started any program.
        if services.exists { try broker.removeIfPresent() }
    }

    /// Call this before the programs start.
    package func publishMessages(
        to broker: BrokerSettings,
        environment: [String: String],
        log: (String) -> Void
    ) async throws {
        guard let json = FileManager.default.contents(atPath: services.string) else { return }
        log("Filling the queues with the messages of the restored backup …")
        try await RestoredQueues(of: Services(snakeCaseJSON: Array(json)), environment: environment)
            .fill(at: broker) { try await messages.read($0) }
        try removeMessages()
    }

    private func removeMessages() throws {
        for file in [services, messages.path] { try file.removeIfPresent() }
        try path.synchronize()
    }
}
