import ArgumentParser
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

struct DeadLetterOptions: ParsableArguments {
    @Option(help: "Only the event with this id.", transform: nonEmptyArgument) var id: String?
    @Option(help: "Only events of the order with this id or reference.", transform: textArgument) var order: String?
    @Option(
        help: "Only events with this subject, or those of the order with this id or reference.",
        transform: textArgument
    ) var subject: String?
    @Option(help: "Only events of this type.", transform: nonEmptyArgument) var type: String?
    @Option(
        help: "Only messages with this reason: exhausted, permanent, undecodable, rejected or delivery-limit.",
        transform: nonEmptyArgument
    )
    var reason: String?
    @Option(help: "Only messages whose error contains this text.", transform: nonEmptyArgument) var error: String?
    @Option(help: "Only messages whose last failure was at least this long ago: 30s, 5m, 2h.") var olderThan: String?
    @Option(help: "Maximum number of messages per service, oldest first.") var limit: Int?
    @OptionGroup(title: "Time of the last failure") var time: TimeOptions
    @OptionGroup var location: LocationOptions

    func validate() throws {
        if let limit, limit < 1 { throw ValidationError("--limit must be a positive integer") }
        if let olderThan, Duration(text: olderThan) == nil {
            throw ValidationError("--older-than \(Duration.textRule)")
        }
    }

    var filter: DeadLetterFilter {
        let now = Timestamp.now
        return DeadLetterFilter(
            id: id,
            type: type,
            reason: reason,
            error: error,
            olderThan: olderThan.flatMap { Duration(text: $0) },
            since: time.start(now: now),
            until: time.end(now: now)
        )
    }

    /// The filter with the orders of `--order` and `--subject`.
    func completeFilter(toChange: Bool) async throws -> DeadLetterFilter {
        var filter: DeadLetterFilter = filter
        if let subject { filter.subjects = try await subjects(named: subject, toChange: toChange) }
        guard let order else { return filter }
        let name = try await OrderName(order, ServiceClient(location.locate())).existing()
        filter.orders = toChange ? [try name.onlySubject()] : name.subjects()
        return filter
    }

    private func subjects(named text: String, toChange: Bool) async throws -> [String] {
        let client = ServiceClient(try await location.locate())
        let name: OrderName
        do {
            name = try await OrderName(text, client) { try await client.firstEvent(EventQuery(subject: text)) != nil }
        } catch {
            Console.error("It is unknown whether the subject is the reference of an order. \(error)")
            return [text]
        }
        // The subject of a timer is not in the log.
        return [text] + (toChange ? [try name.onlySubject()] : name.subjects())
    }

    /// Reads the matching dead letters, and leaves them in their queue.
    func read(from service: String, toChange: Bool = false) async throws -> [DeadLetter] {
        let filter = try await completeFilter(toChange: toChange)
        let letters: [DeadLetter] = try await readAll(from: service)
        let selected: [DeadLetter] = select(letters, filter)
        if selected.isEmpty { await explainEmptyResult(at: service, among: letters) }
        return selected
    }

    func readAll(from service: String) async throws -> [DeadLetter] {
        try await withQueue(of: service) { queue, _ in try await queue.take(limit: 200_000) }
    }

    /// The matching dead letters within the limit, oldest first.
    func select(_ letters: [DeadLetter], _ filter: DeadLetterFilter) -> [DeadLetter] {
        Array(letters.filter { filter.selects($0) }.sorted(by: DeadLetter.isOlder).prefix(limit ?? .max))
    }

    /// - Parameter service: Nil for all.
    func explainEmptyResult(at service: String?, among letters: [DeadLetter]) async {
        let list: String = "list" + (service.map { " \($0)" } ?? "")
        if let id = id.flatMap({ UUIDv7($0) })?.description, await isOrder(id, among: letters) {
            return Console.error(
                "\(id) is an order, but --id takes the id of an event. "
                    + "Use --order: \(Installation.current.orderctl) dead-letters \(list) --order \(id)"
            )
        }
        if let order {
            Console.error(
                "`\(Installation.current.orderctl) show \(order.shellQuoted)` shows what each service did with the order."
            )
        }
        Console.error(
            "An event that is running or waits for a retry is not a dead letter; "
                + "see `\(Installation.current.orderctl) jobs \(list)`."
        )
    }

    private func isOrder(_ id: String, among letters: [DeadLetter]) async -> Bool {
        if letters.contains(where: { $0.orderID == id }) { return true }
        guard let client = try? await ServiceClient(location.locate()) else { return false }
        return await withTimeout(.seconds(2)) { (try? await client.order(id)) != nil } ?? false
    }

    /// Connects to the broker and waits for other readers. Messages that the body takes but does not settle return to the queue.
    private func withQueue<Result: Sendable>(
        of service: String,
        _ body: (DeadLetterQueue, SystemLocation) async throws -> Result
    ) async throws -> Result {
        let location = try await location.locate()
        do {
            return try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
                if queue.hasUnknownLimit {
                    Console.error(
                        "Not checked, because this needs the management API: whether a policy sets a delivery-limit, "
                            + "with which reading deletes dead letters."
                    )
                }
                return try await body(queue, location)
            }
        } catch let error as RabbitMQError where error.kind == .refused(.notFound) {
            throw CommandError(
                .missingDeadLetterQueue,
                "Queue \(service).dead does not exist. Has \(service) ever been started?"
                    + serviceSuggestion(for: service, among: location.servicesWithWorkers)
            )
        }
    }

    /// Replays or discards the matching dead letters, or lists them, and reports the result.
    func settle(
        at service: String,
        as verb: String,
        dryRun: Bool,
        note: String? = nil,
        _ work: ([DeadLetter], DeadLetterQueue, SystemLocation) async throws -> DeadLetterQueue.Result
    ) async throws {
        let filter = try await completeFilter(toChange: true)
        // The limit is applied to all matches, because each read can change the order of the queue.
        let oldest: [DeadLetter]? = if limit != nil { select(try await readAll(from: service), filter) } else { nil }
        let (letters, result) = try await withQueue(of: service) { queue, location in
            var progress = Progress("dead letters read", total: try await queue.count() ?? 0)
            let taken: [DeadLetter] =
                if let oldest {
                    try await queue.take(exactly: oldest) { progress.advance(to: $0) }
                } else {
                    try await queue.take(where: { filter.selects($0) }, progress: { progress.advance(to: $0) })
                }
            let letters = taken.sorted(by: DeadLetter.isOlder)
            let result = dryRun ? nil : try await work(letters, queue, location)
            return (letters, result)
        }
        if letters.isEmpty { await explainEmptyResult(at: service, among: []) }
        let (done, failed) = (result?.done ?? 0, result?.failed ?? 0)
        if location.json {
            let ids = letters.map(\.id)
            try Console.json(Outcome(verb: verb, dryRun: dryRun, done: done, failed: failed, ids: ids))
        } else if dryRun {
            Console.line(letters.text)
            Console.line("\(letters.count) would be \(verb).")
        } else {
            Console.line("\(done) \(verb).")
            if let note, done > 0 { Console.error(Installation.current.adapted(note)) }
        }
        guard failed == 0 else {
            throw CommandError.negativeResult(
                "\(counted(failed, "dead letter")) could not be \(verb): \(result?.lastFailure ?? "unknown reason")"
            )
        }
    }

    private struct Outcome: Encodable {
        var verb: String
        var dryRun: Bool
        var done: Int
        var failed: Int
        var ids: [String?]
    }
}
