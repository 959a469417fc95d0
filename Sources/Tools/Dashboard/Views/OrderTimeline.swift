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
    init(of order: String, isShipped: Bool, log: [LoggedEvent], root: String, _ client: ServiceClient) async {
        self.root = root
        let lacksShipment = isShipped && !log.contains { $0.type == Order.Shipped.eventType }
        let stored: Event? = if lacksShipment { await Self.storedShipment(of: order, client) } else { nil }
        let logged = log.sorted { $0.time < $1.time }
            .map {
                Event(
                    time: $0.time.readableTime,
                    type: $0.type,
                    data: Self.data(of: $0, client.location.personalData).shortened(to: 300)
                )
            }
        events = [stored].compactMap(\.self) + logged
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
        return event.type == Order.Shipped.eventType ? parcel(in: event.data, personalData) : ""
    }

    /// The order keeps the tracking number after its event has expired.
    private static func storedShipment(of order: String, _ client: ServiceClient) async -> Event? {
        guard let json = try? await client.order(order, withPersonalData: true)?.json else { return nil }
        let data = parcel(in: json, client.location.personalData).shortened(to: 300)
        return data.isEmpty ? nil : Event(time: "unknown", type: Order.Shipped.eventType, data: data)
    }

    private static func parcel(in json: JSONValue, _ personalData: PersonalData) -> String {
        let data = personalData.removed(from: json).object
        return ["carrier", "tracking_number", "tracking_url"].compactMap { data?[$0]?.string }
            .joined(separator: ", ")
    }
}
