import BrokerNode
import FoundationEssentials
package import SystemPackage

/// The messages in the queues of a virtual host, as the queues themselves count them.
///
/// The numbers of the management API and of `rabbitmqctl list_queues` are up to 10 s old, and those of AMQP leave out
/// the messages that consumers hold.
package struct QueueDepths: Sendable {
    package struct Queue: Sendable {
        /// Includes the messages that are not acked yet.
        package let total: Int
        /// The messages that no consumer holds.
        package let ready: Int
        /// The total that the queue has last reported for the broker's statistics.
        let reported: Int
        /// The index in a quorum queue's log, which grows with each message that passes through it.
        let logIndex: Int
    }

    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    package let queues: [String: Queue]

    package var totals: [String: Int] { queues.mapValues(\.total) }

    /// - Parameter node: The directory of a `RabbitMQNode`.
    package init(node: FilePath, virtualHost: String) async throws {
        let script: String = """
            [begin
                [{messages, Reported}, {messages_ready, ReportedReady}] = rabbit_amqqueue:info(Q, [messages, messages_ready]),
                Numbers = case amqqueue:get_type(Q) of
                    rabbit_quorum_queue ->
                        {ok, {{Index, _}, #{num_messages := Total, num_ready_messages := Ready}}, _} =
                            ra:local_query(amqqueue:get_pid(Q), fun rabbit_fifo:overview/1),
                        [Total, Ready, Reported, Index];
                    _ -> [Reported, ReportedReady, Reported, 0]
                end,
                io:format("~b ~b ~b ~b ~s~n", Numbers ++ [element(4, amqqueue:get_name(Q))])
            end || Q <- rabbit_amqqueue:list(<<"\(virtualHost)">>)],
            done.
            """
        let lines: [String] = try await Self.evaluate(script, on: node)
        guard lines.last == "{ok, done}" else { throw Failure(description: "cannot count the queues: \(lines)") }
        queues = try lines.dropLast()
            .reduce(into: [:]) { queues, line in
                let fields: [Substring] = line.split(separator: " ", maxSplits: 4)
                let numbers: [Int] = fields.dropLast().compactMap { Int($0) }
                guard numbers.count == 4 else { throw Failure(description: "cannot count the queues: \(lines)") }
                queues[String(fields[4])] =
                    Queue(total: numbers[0], ready: numbers[1], reported: numbers[2], logIndex: numbers[3])
            }
    }

    /// Returns the depths at a moment at which no event was in an outbox, in a queue or in a handler, or else throws.
    ///
    /// An event can move between two readings. Therefore the queues are read before and after the outboxes, and no
    /// message may have passed through them in between. Dead letters and the `ignored` queues do not count.
    package static func ifIdle(
        node: FilePath,
        virtualHost: String,
        ignoring ignored: [String] = [],
        eventsInOutboxes: () async throws -> Int
    ) async throws -> QueueDepths {
        let before = try await QueueDepths(node: node, virtualHost: virtualHost)
        let unpublished: Int = try await eventsInOutboxes()
        let after = try await QueueDepths(node: node, virtualHost: virtualHost)
        let busy: [String: Int] = after.queues
            .filter { name, _ in !name.hasSuffix(".dead") && !ignored.contains(name) }
            .filter { name, queue in queue.total > 0 || queue.logIndex != before.queues[name]?.logIndex }
            .mapValues(\.total)
        guard !after.queues.isEmpty, busy.isEmpty, unpublished == 0 else {
            throw Failure(description: "\(unpublished) events in outboxes; busy queues: \(busy)")
        }
        return after
    }

    /// Whether a later response of the management API's `/queues` has these numbers, and no outdated one can follow.
    package func matchStatistics(_ response: [UInt8]) throws -> Bool {
        struct Entry: Decodable {
            var name: String
            var messages: Int?
        }
        return try queues.values.allSatisfy { $0.reported == $0.total }
            && JSONDecoder().decode([Entry].self, from: Data(response))
                .allSatisfy { $0.messages == queues[$0.name]?.total }
    }

    /// Uses `erl_call`, because `rabbitmqctl eval` needs a second to start. The node's script has its port and its home.
    private static func evaluate(_ script: String, on node: FilePath) async throws -> [String] {
        let call: String = """
            eval "$(grep ^export "$1/rabbitmqctl")"
            printf '%s\\n' "$2" | erl_call -address "127.0.0.1:$RABBITMQ_DIST_PORT" -R -fetch_stdout -e
            """
        let output = OutputLines()
        let process: ChildProcess = try await ChildProcess.start(
            ChildCommand(
                executable: "/bin/sh",
                arguments: ["-c", call, "sh", node.string, script],
                environment: ["PATH": "/usr/bin:/bin"],
                output: .lines { output.append($0) }
            )
        )
        _ = await process.waitForExit(within: .seconds(30))
        await process.kill()
        return output.all
    }
}
