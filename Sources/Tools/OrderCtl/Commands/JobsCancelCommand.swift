import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct JobsCancelCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancels jobs that are queued, retrying or scheduled, so that they never run. This cannot be undone.",
        discussion: """
            Finished, dead and running jobs are left alone, but those that wait in a worker for their server are canceled. The \
            time of a timer is the one at which it is due; --since needs --until to select timers that are not due yet. A \
            canceled job can run after `events replay --again`, or after the restore of an earlier backup. If no worker \
            can store the cancellation, the command opens the service's database as `backup` does. The limit is 100,000 jobs. \
            Only --id cancels a delayed event that is not due yet, because that applies to all its services.
            """
    )

    @Argument(help: "The service, for example notification.", transform: JobsCommand.serviceName) var service: String
    @Option(help: "The id of the job's event.", transform: textArgument) var id: String?
    @Option(help: "The jobs of this type, for example order.created.", transform: textArgument) var type: String?
    @Option(
        help: "Only the jobs with this subject, such as the id or the reference of an order.",
        transform: textArgument
    ) var subject: String?
    @OptionGroup var time: TimeOptions
    @Flag(help: "Cancel the jobs that --type selects.") var yes: Bool = false
    @Flag(help: "Dry run: count the jobs, and show some subjects.") var dryRun: Bool = false
    @OptionGroup var location: LocationOptions

    func validate() throws {
        guard (id == nil) != (type == nil) else { throw ValidationError("cancel requires either --id or --type") }
        guard id == nil || [subject, time.since, time.until].allSatisfy({ $0 == nil }) else {
            throw ValidationError("--subject, --since and --until require --type")
        }
    }

    private var selection: JobCancellation.Selection {
        if let id { return JobCancellation.Selection(id: id) }
        let now: Timestamp = .now
        return JobCancellation.Selection(
            type: type ?? "",
            subject: subject,
            since: time.start(now: now),
            until: time.end(now: now)
        )
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate(), connections: 8).waitingForRateLimit()
        let canceler = try await JobCanceler(selection, at: service, client)
        let isConfirmed: Bool = !dryRun && (yes || id != nil)
        // First, so that an interrupted run is in the history, too.
        if isConfirmed, canceler.count > 0 { try await record(canceler.count, at: client.location) }
        let report: CancellationReport = try await isConfirmed ? canceler.cancel() : canceler.preview()
        if location.json {
            try Console.json(report)
        } else {
            Console.line(report.lines.map(LogText.escaped).joined(separator: "\n"))
        }
        guard isConfirmed || dryRun else {
            throw CommandError.usage("Nothing was canceled. This cannot be undone, so add --yes.")
        }
        if let id, isConfirmed, report.count == 0 {
            throw CommandError.negativeResult("Job \(id) of \(service) has finished first.")
        }
    }

    private func record(_ count: Int, at location: SystemLocation) async throws {
        let jobs: String = id.map { "job \($0)" } ?? "\(counted(count, "job")) of the type \(type ?? "")"
        _ = try await location.withRepair {
            try await $0.store.record($0.user, "started to cancel \(jobs) at \(service)")
        }
    }
}
