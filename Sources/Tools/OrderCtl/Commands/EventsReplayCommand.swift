import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct EventsReplayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Sends past events to the queue of one service, oldest first.",
        discussion: """
            No other service receives them. Each event keeps its id and has the header `replayed`. If a replay is \
            interrupted, the same command resumes it. Events that have not been published yet are also replayed, and \
            are published later. For inventory, each order carries its status, so that it is not decided again. \
            Events that were discarded or edited as dead letters of this service are skipped and counted. To repair a loss, add --missing.
            """
    )

    @Option(help: "The service, for example analytics.") var to: String
    @Option(help: "Events per second.") var rate = 1_000
    @Flag(help: "Dry run: count matching events.") var dryRun = false
    @Flag(help: "Start from the beginning even if an earlier replay was interrupted.") var restart = false
    @Flag(help: "Also replay the events that were discarded.") var includeDiscarded: Bool = false
    @Flag(help: "Also replay the originals of edited events; an order can then take effect twice.")
    var includeEdited: Bool = false
    @Flag(
        help: """
            Repeat the effect of events that were handled. The service must permit this, as webhooks does. Canceled jobs \
            then run, too. A request keeps its webhook-id, so a handler that has stored that id does nothing.
            """
    )
    var again: Bool = false
    @Flag(
        help:
            "Send only the events that are queued or missing at the service, and count the others. Needs a running worker."
    )
    var missing: Bool = false
    @OptionGroup var options: EventOptions

    func validate() throws {
        guard to.isServiceName else {
            throw ValidationError("\"\(to)\" is not the name of a service")
        }
        guard !missing || !(again || includeDiscarded || includeEdited) else {
            throw ValidationError("--missing cannot be combined with --again, --include-discarded or --include-edited")
        }
        try check("--rate", rate, in: 1...100_000)
    }

    mutating func run() async throws {
        let location = try await options.location.locate()
        if let name = try await options.orderName(ServiceClient(location).waitingForRateLimit()) {
            options.order = try name.onlySubject()
        }
        let including: (Bool, Bool) = (includeDiscarded, includeEdited)
        let replay = EventReplay(
            to: to,
            rate: rate,
            including: including,
            again: again,
            onlyMissing: missing,
            at: location
        )
        let report = try await replay.run(dryRun: dryRun, restart: restart, filter: filter)
        try show(report, location.installation)
        if !again, !missing, !options.location.json, report.total ?? 0 > 0 {
            let isPermitted: Bool = (try? await replay.permitsRepeats(timeout: .seconds(2))) ?? false
            let hint: String = isPermitted ? "; --again sends them again" : ""
            Console.line("Events that \(to) has already handled have no effect\(hint).")
            if to == "inventory" {
                Console.error("If its decision about one of those orders was lost, it reports that again.")
            }
        }
        guard dryRun || report.finished else {
            throw CommandError.negativeResult(
                "Interrupted after \(counted(report.replayed, "event")). \(EventReplay.howToResume)"
            )
        }
        guard dryRun || report.skipped.tooLarge == 0 else {
            throw CommandError.negativeResult("Raise the broker's max_message_size, and replay the large events.")
        }
    }

    func filter(now: Timestamp) -> EventQuery {
        var query = options.query(now: now)
        // New events reach the service anyway.
        query.until = min(query.until ?? now.text, now.text)
        return query
    }

    private static let reasons: [String: String] = [
        "in_outbox": "in an outbox", "skipped": "skipped by a filter", "without_receipts": "of a type without receipts",
        "not_expected": "for which the service had no handler",
    ]

    private func show(_ report: EventReplay.Report, _ installation: Installation) throws {
        if options.location.json { return try Console.json(report) }
        showReplayed(report)
        if let note = report.note { Console.line(installation.adapted(note)) }
        if let leftAlone = report.leftAlone, !leftAlone.isEmpty {
            let counts: [String] = leftAlone.sorted { $0.key < $1.key }
                .map { "\($0.value) \(Self.reasons[$0.key] ?? $0.key)" }
            Console.line("Left alone: \(counts.joined(separator: ", ")).")
            if report.skipped.edited > 0 {
                Console.line(
                    "An edited copy cannot be replayed. "
                        + "Only if `\(Installation.current.orderctl) audit` reports one as missing, send its original with "
                        + "--order, --type and --include-edited, and without --missing."
                )
            }
        }
        let skipped = [
            (missing ? 0 : report.skipped.discarded, "discarded event", "; --include-discarded replays such events"),
            (missing ? 0 : report.skipped.edited, "edited event", "; --include-edited replays the originals"),
            (report.skipped.tooLarge, "event", " too large for the broker"),
        ]
        for (count, noun, ending) in skipped where count > 0 {
            Console.line("\(dryRun ? "Would skip" : "Skipped") \(counted(count, noun))\(ending).")
        }
    }

    private func showReplayed(_ report: EventReplay.Report) {
        guard dryRun else {
            return report.finished ? Console.line("\(counted(report.replayed, "event")) replayed to \(to).") : ()
        }
        guard let oldest = report.oldest, let newest = report.newest, let total = report.total else {
            return Console.line("No events to replay to \(to).")
        }
        let count = total - report.replayed
        let seconds = (count + rate - 1) / rate
        Console.line(
            "\(counted(count, "event")) from \(oldest) to \(newest) would be replayed to \(to), in about \(seconds) s."
        )
        if report.resumed { Console.line("Events replayed before the interruption: \(report.replayed).") }
    }
}
