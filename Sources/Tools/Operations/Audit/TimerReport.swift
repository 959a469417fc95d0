import ServiceKit

/// The results of ``LostTimers`` for all services, and of ``AbandonedBookings``.
package struct TimerReport: Sendable {
    private static let timeout: Duration = .seconds(120)

    private var lost: [String: [QueuedTimer]] = [:]
    /// One warning per order.
    package private(set) var abandonedBookings: [Finding] = []
    private var undecidedBookings: [Finding]?
    /// The last findings of services that could not be checked again.
    package private(set) var earlierLosses: [Finding] = []
    /// What was left out, each with the reason.
    private(set) var notChecked: [String] = []

    /// The number of lost timers of each service that was checked.
    package var counts: [String: Int] { lost.mapValues(\.count) }

    /// The number of paid orders that will not be shipped, by service. It is empty if an incomplete check has found none.
    package var abandonedBookingCounts: [String: Int] {
        guard !abandonedBookings.isEmpty || undecidedBookings == [] else { return [:] }
        return [AbandonedBookings.service: abandonedBookings.count]
    }

    package var losses: [Finding] { lost.sorted { $0.key < $1.key }.compactMap { .lost($0.value, of: $0.key) } }

    package var findings: [Finding] { losses + earlierLosses + abandonedBookings }

    /// Keeps the findings that this check could not repeat, so that a backlog or a stopped worker does not hide them.
    package mutating func keepFindings(of previous: TimerReport, services: [String]) {
        earlierLosses = (previous.losses + previous.earlierLosses)
            .filter { lost[$0.check] == nil && services.contains($0.check) }
        abandonedBookings += previous.abandonedBookings.filter { undecidedBookings?.contains($0) ?? true }
    }

    @concurrent static func read(
        _ known: KnownServices,
        _ client: ServiceClient,
        _ deadLetters: DeadLetterCache
    ) async -> TimerReport {
        var report = TimerReport()
        let tooSlow = "the check took more than \(timeout.text)"
        async let bookings =
            withTimeout(timeout) { await AbandonedBookings(client: client, deadLetters: deadLetters).check(known) }
            ?? AbandonedBookings.Result(gap: tooSlow)
        await withTaskGroup(of: (String, LostTimers.Result?).self) { group in
            for service in known.names {
                group.addTask {
                    let result: LostTimers.Result?? = await withTimeout(timeout) {
                        await LostTimers(of: service, client).check(deadLetters)
                    }
                    guard let result else { return (service, .notChecked(tooSlow)) }
                    return (service, result)
                }
            }
            for await (service, result) in group {
                switch result {
                case .checked(let lost): report.lost[service] = lost
                case .notChecked(let reason): report.notChecked.append("the timers of \(service), because \(reason)")
                case nil where known.records[service]?.hasTimers == true:
                    report.notChecked.append("the timers of \(service), because none of its workers lists them")
                case nil: break
                }
            }
        }
        report.abandonedBookings = await bookings.warnings
        report.undecidedBookings = await bookings.undecided
        if let gap = await bookings.gap { report.notChecked.append("\(AbandonedBookings.subject), because \(gap)") }
        report.notChecked.sort()
        return report
    }
}
