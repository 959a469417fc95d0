/// The RabbitMQ nodes on which tests get a virtual host.
///
/// Virtual hosts are not deleted: if RabbitMQ 3.10 deletes a retry queue while it starts the queue's dead-letter worker,
/// the supervisor of all these workers ends, and the node can declare no more retry queues. Instead, a node is replaced
/// before the idle queues of finished tests slow it down.
actor SharedNodes {
    private struct Node {
        let start: Task<TestBroker, any Error>
        var begun = 0
        var finished = 0
    }

    static var current: SharedNodes { TestStorage.isInMemory ? inMemory : onDisk }

    private static let inMemory = SharedNodes()
    private static let onDisk = SharedNodes()
    private static let testsPerNode = 25

    private var nodes: [Node] = []

    nonisolated func withVirtualHost(_ body: (TestBroker) async throws -> Void) async throws {
        let (index, start) = await begin()
        do {
            try await body(start.value.addVirtualHost())
        } catch {
            await finish(index)
            throw error
        }
        await finish(index)
    }

    private func begin() -> (Int, Task<TestBroker, any Error>) {
        if nodes.last.map({ $0.begun == Self.testsPerNode }) ?? true {
            // Unstructured because several tests wait for one start, and none of them may cancel it for the others.
            nodes.append(Node(start: Task { try await TestBroker.start() }))
        }
        let index = nodes.count - 1
        nodes[index].begun += 1
        return (index, nodes[index].start)
    }

    private func finish(_ index: Int) async {
        nodes[index].finished += 1
        if nodes[index].finished == Self.testsPerNode { try? await nodes[index].start.value.stop() }
    }
}
