import OrderEvents
import ServiceKit

/// Finds the paid orders that fulfillment will never ship, because the dead letter of their booking is gone.
///
/// A timer loses its row when it becomes a dead letter, so only the order's journey still shows the booking.
struct AbandonedBookings: Sendable {
    struct Result: Sendable {
        var warnings: [Finding] = []
        /// Why there may be further such orders.
        var gap: String?
        /// The warnings that were neither confirmed nor ruled out; nil if that applies to every order.
        var undecided: [Finding]?
    }

    private struct Booking {
        let order: String
        let reference: String?
        /// That of the last edited copy, if there is one.
        let id: String
        let lastOutcome: Timestamp
    }

    static let service: String = "fulfillment"
    static let subject: String = "the failed bookings of \(service)"
    private static let type: String = "fulfillment.booking"
    private static let maxOrders: Int = 10_000

    let client: ServiceClient
    let deadLetters: DeadLetterCache

    func check(_ known: KnownServices) async -> Result {
        var result = Result()
        guard known.names.contains(Self.service) else { return Result(undecided: []) }
        guard known.errors.records == nil else { return Result(gap: "the order service cannot be read") }
        do {
            let orders: [ListedOrder] = try await readOrders()
            guard !orders.isEmpty else { return Result(undecided: []) }
            let repairs: RepairHistory? = try await client.location.repairHistory()
            var others: [Booking] = []
            for booking in orders.compactMap({ Self.failedBooking(of: $0, repairs) }) {
                if let time = repairs?.timeOfDiscard(of: booking.id, for: Self.service) {
                    result.warnings.append(
                        Self.warning(about: booking, canRestore: time + RepairStore.retention > .now)
                    )
                } else {
                    others.append(booking)
                }
            }
            result.undecided = others.map { Self.warning(about: $0, canRestore: false) }
            result.warnings += try await lost(among: others).map { Self.warning(about: $0, canRestore: false) }
            result.undecided = []
        } catch {
            result.gap = JobPlaceReader.Unreadable.reason(for: error)
        }
        return result
    }

    /// A booking that is no longer a dead letter may have been replayed or edited, and still wait.
    private func lost(among bookings: [Booking]) async throws -> [Booking] {
        guard !bookings.isEmpty else { return [] }
        let questions = Set(bookings.map { DeadLetterCache.Question(event: $0.id, lastOutcome: $0.lastOutcome) })
        func withoutDeadLetters(_ ids: Set<String>) async throws -> Set<String> {
            ids.subtracting(
                try await deadLetters.check(.bookings, of: Self.service, answering: questions, at: client.location)
            )
        }
        let gone: Set<String> = try await withoutDeadLetters(Set(bookings.map(\.id)))
        let verdict: TimerVerdict = try await TimerWatch(service: Self.service, client: client)
            .verdict(on: gone, unfinished: { gone }, withoutDeadLetters: withoutDeadLetters)
        switch verdict {
        case .notChecked(let reason): throw JobPlaceReader.Unreadable(reason: reason)
        case .lost([]): return []
        case .lost(let ids):
            // The id of an edited copy is unknown if the edit is in another database of repairs.
            let running = Set(await client.runningJobs(of: Self.service).jobs.compactMap(\.subject))
            let repairs: RepairHistory? = try await client.location.repairHistory()
            return try await readOrders().compactMap { Self.failedBooking(of: $0, repairs) }
                .filter { ids.contains($0.id) && !running.contains($0.order) }
                .filter { questions.contains(DeadLetterCache.Question(event: $0.id, lastOutcome: $0.lastOutcome)) }
        }
    }

    private func readOrders() async throws -> [ListedOrder] {
        let filters: OrderFilter.Values = [.status: "reserved", .deadLettered: Self.type]
        var orders: [ListedOrder] = []
        for try await page in client.orderPages(filters, withJourneys: true) {
            orders += page.orders
            guard page.next == nil || orders.count < Self.maxOrders else {
                throw JobPlaceReader.Unreadable(reason: "more than 10,000 orders are failing")
            }
        }
        return orders
    }

    /// Nil unless the order's booking was dead-lettered, and has not finished since. Only a paid order gets a booking.
    private static func failedBooking(of order: ListedOrder, _ repairs: RepairHistory?) -> Booking? {
        guard order.payment?.status != .refunded else { return nil }
        let entries = order.journey.entries.filter { $0.service == service && $0.eventType == type }
        let failures = entries.reversed().prefix(while: \.isFailure)
        guard failures.contains(where: { $0.state == .deadLettered }), let last = failures.first, let id = last.eventId
        else { return nil }
        return Booking(
            order: order.order.id,
            reference: order.order.reference,
            id: repairs?.lastCopy(of: id, for: service) ?? id,
            lastOutcome: last.at
        )
    }

    private static func warning(about booking: Booking, canRestore: Bool) -> Finding {
        let order: String = booking.order
        let name: String = order + (booking.reference.map { " (\($0))" } ?? "")
        let restore = "orderctl dead-letters restore \(service) --order \(order)"
        let replay = "orderctl dead-letters replay \(service) --id \(booking.id)"
        // After a timeout or a server error, the carrier may have booked the parcel.
        let byHand: String =
            "book the parcel yourself unless the carrier has it, and run `orderctl ship \(order)`; "
            + "or run `orderctl cancel \(order)`"
        return .warning(
            service,
            "order \(name) is reserved and paid, but will not be shipped: its booking has failed, and "
                + (canRestore ? "the dead letter was discarded" : "is no longer a dead letter"),
            canRestore
                ? "\(restore)  # then run `\(replay)`. Or \(byHand)"
                : "orderctl show \(order)  # shows the error. Then \(byHand). `\(restore)` undoes only a discard of the past week"
        )
    }
}
