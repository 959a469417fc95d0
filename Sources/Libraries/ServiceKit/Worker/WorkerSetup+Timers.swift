public import OrderEvents

extension WorkerSetup {
    /// Sends an event to this service at each multiple of an interval since 1970, once for all instances.
    ///
    /// It is handled like any other timer. After downtime, the first missed run is sent; later ones are skipped.
    ///
    /// - Parameters:
    ///   - event: A type can have one schedule.
    ///   - interval: 1 second to 3,650 days.
    public func schedule(_ event: some EventPayload, every interval: Duration) {
        schedule(event, as: nil, every: interval)
    }

    private func schedule(_ event: some EventPayload, as type: String?, every interval: Duration) {
        guard (.seconds(1)...Timers.maxDelay).contains(interval) else {
            return mistakes.append("the interval of a periodic job must be 1 second to 3,650 days")
        }
        let step: Int64 = interval.milliseconds
        let timer = RepeatingTimer(event: event, type: type) {
            Timestamp(milliseconds: ($0.milliseconds / step + 1) * step)
        }
        add(timer, schedule: "every \(step) ms")
    }

    /// Like ``schedule(_:every:)``, but once per day, at a time such as `07:30` in the zone of the variable `TZ`.
    ///
    /// If daylight saving time skips that time, the event follows right after the change.
    public func schedule(_ event: some EventPayload, dailyAt time: String) {
        schedule(event, as: nil, dailyAt: time)
    }

    /// Adds the entries of `endpoint.schedule`. The order service need not accept a type that is only in the schedule.
    func schedule(_ schedule: EndpointSchedule) {
        for (type, time) in schedule.entries {
            markOptional(type: type)
            switch time {
            case .every(let interval): self.schedule(EmptyEvent(), as: type, every: interval)
            case .dailyAt(let time): self.schedule(EmptyEvent(), as: type, dailyAt: time)
            }
        }
    }

    private func schedule(_ event: some EventPayload, as type: String?, dailyAt time: String) {
        guard let match = time.wholeMatch(of: EndpointSchedule.timeOfDay), let hour = Int64(match.1),
            let minute = Int64(match.2)
        else { return mistakes.append("the time of a daily timer must be 00:00 to 23:59") }
        let timer: RepeatingTimer = RepeatingTimer(event: event, type: type) { now in
            let today: Timestamp = Timestamp(localDay: now.localDay, minute: hour * 60 + minute)
            return today > now ? today : Timestamp(localDay: now.localDay + 1, minute: hour * 60 + minute)
        }
        // Offsets are compared, because zones with different names can have the same times.
        let year: Substring = Timestamp.now.text.prefix(4)
        let offsets: [String] = ["01", "07"].compactMap { Timestamp("\(year)-\($0)-15T00:00:00Z")?.localZoneText }
        add(timer, schedule: "daily at \(hour):\(match.2) \(offsets.joined(separator: "/"))")
    }

    private func add(_ timer: RepeatingTimer, schedule: String) {
        if repeatingTimers.contains(where: { $0.type == timer.type }) {
            mistakes.append("\(timer.type) has two schedules")
        }
        if (try? timer.event.json().count) ?? .max > Timers.maxBodySize {
            mistakes.append("the periodic job \(timer.type) must be encodable as at most 256 KiB of JSON")
        }
        repeatingTimers.append(timer)
        // AMQP limits the name of a client property to 255 bytes.
        compareWithOtherWorkers("schedule.\(timer.type.singleLine(limit: 200))", schedule)
    }
}

/// The body of a periodic HTTP job, whose type is a setting.
private struct EmptyEvent: EventPayload, Codable {
    static let eventType: String = EventEnvelope.anyType
}
