import Operations
import OrderEvents

/// The events of an order and the timers that wait for it, for the template `events`.
struct OrderTimeline {
    struct Event {
        let time: String
        let type: String
        /// Without personal data. The members of the order are left out.
        let data: String
    }

    struct Timer {
        let due: String
        let relativeDue: String?
        let service: String
        let type: String
        let state: String
        /// The page of its job.
        let link: String
    }

    let root: String
    let events: [Event]
    let timers: [Timer]
    let hasEvents: Bool
    let hasTimers: Bool

    /// Leaves out what a service does not return, so that the rest of the page still appears.
    init(of order: String, log: [LoggedEvent], root: String, _ client: ServiceClient) async {
        self.root = root
        events = log.sorted { $0.time < $1.time }
            .map {
                Event(
                    time: $0.time.readableTime,
                    type: $0.type,
                    data: Self.data(of: $0, client.location.personalData).shortened(to: 300)
                )
            }
        timers = await withTaskGroup(of: [Timer].self) { group in
            for service in client.location.servicesWithWorkers {
                group.addTask {
                    await client.timers(of: service, subject: order, timeout: .seconds(1))
                        .map { timer in
                            let state = timer.isQueued ? "queued" : "waiting"
                            return Timer(
                                due: timer.dueAt.readableTimeWithZone,
                                relativeDue: timer.dueAt.relativeTime(at: .now),
                                service: service,
                                type: timer.type,
                                state: state,
                                link: PageAddress.job(timer.id, at: service, subject: order)
                            )
                        }
                }
            }
            return await group.reduce([], +).sorted { ($0.due, $0.service) < ($1.due, $1.service) }
        }
        (hasEvents, hasTimers) = (!events.isEmpty, !timers.isEmpty)
    }

    private static func data(of event: LoggedEvent, _ personalData: PersonalData) -> String {
        guard (OrderEvents.builtInTypes + [Order.Reserved.eventType]).contains(event.type) else {
            return personalData.masked(String(decoding: event.data.bytes, as: UTF8.self))
        }
        let data: JSONObject? =
            event.type == Order.Shipped.eventType ? personalData.removed(from: event.data).object : nil
        return ["carrier", "tracking_number", "tracking_url"].compactMap { data?[$0]?.string }
            .joined(separator: ", ")
    }
}
