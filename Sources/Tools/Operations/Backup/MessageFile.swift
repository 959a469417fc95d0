import RabbitMQ
import SystemPackage

/// A private file with one message per line, as JSON. The routing key of each is the name of its queue.
package struct MessageFile: Sendable {
    /// More than the largest message in Base64, with its headers.
    private static let maxLineSize: Int = 256 << 20
    private static let batchSize: Int = 200
    private static let batchBytes: Int = 16 << 20

    let path: FilePath

    /// - Throws: `Errno.fileExists` if the file exists.
    func create() throws {
        try FileDescriptor.open(path, .writeOnly, options: [.create, .exclusiveCreate], permissions: .ownerReadWrite)
            .close()
    }

    func append(_ messages: [OutgoingMessage]) throws {
        let file = try FileDescriptor.open(path, .writeOnly, options: [.append, .closeOnExec])
        try file.closeAfter {
            for message in messages { try file.writeAll(Array("\(MessageDetails(message).snakeCaseJSON())\n".utf8)) }
        }
    }

    /// Passes all messages to the body, in batches.
    func read(_ body: ([OutgoingMessage]) async throws -> Void) async throws {
        let file = try FileDescriptor.open(path, .readOnly, options: .closeOnExec)
        defer { try? file.close() }
        var reader = LineReader(limit: Self.maxLineSize) { try file.readAvailable() }
        var (batch, start): ([OutgoingMessage], Int) = ([], 0)
        while let line = try reader.next() {
            guard case .text(let json) = line, let details = try? MessageDetails(snakeCaseJSON: json) else {
                throw CommandError.negativeResult("\(path), line \(reader.number): not a message.")
            }
            batch.append(details.message(exchange: "", routingKey: details.routingKey))
            if batch.count == Self.batchSize || reader.offset - start > Self.batchBytes {
                try await body(exchange(&batch, with: []))
                start = reader.offset
            }
        }
        if !batch.isEmpty { try await body(batch) }
    }
}
