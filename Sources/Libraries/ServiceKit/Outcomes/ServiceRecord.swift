package import OrderEvents

/// What a worker announces about its service. The order service stores it, so that it outlives the worker.
///
/// It has no address, because `orderctl` would send its API key to whatever a message names.
package struct ServiceRecord: Hashable, Sendable, JSONWritable {
    /// The version of the libraries with which the worker was built.
    package var version: String
    package var types: [String]
    /// Those that the order service must accept.
    package var awaited: [String]
    package var hasTimers: Bool
    package var hasErasure: Bool
    /// Whether its `endpoint.mode` is `jobs`.
    package var isJobsMode: Bool = false
    package var announcedAt: Timestamp = .now
    /// As the worker has read it. An operator can change the pause while no worker runs.
    package var pause: ServicePause?
    /// When a worker in the mode `jobs` last announced each awaited type. Only the order service sets it.
    package var announcedTypes: [String: Timestamp] = [:]

    /// Whether an announcement is enough to let clients post this type. The others have a meaning for the order service.
    package static func isAnnounceable(_ type: String) -> Bool {
        !OrderEvents.builtInTypes.contains(type) && !PaymentEvent.types.contains(type)
            && ![Order.Reserved.eventType, OutcomeBatch.eventType].contains(type)
    }

    package func handles(_ type: String) -> Bool { types.contains(type) || types.contains(EventEnvelope.anyType) }

    package func writeJSON(to writer: inout JSONWriter) {
        writer.object { json in
            json.member("version", version)
            json.member("types", JSONValue.array(types.map { .string($0) }))
            json.member("awaited", JSONValue.array(awaited.map { .string($0) }))
            json.member("has_timers", hasTimers)
            json.member("has_erasure", hasErasure)
            if isJobsMode { json.member("is_jobs_mode", true) }
            json.member("announced_at", announcedAt)
            json.member("pause", pause)
            guard !announcedTypes.isEmpty else { return }
            let times = JSONObject(members: announcedTypes.sorted(by: <).map { ($0.key, .string($0.value.text)) })
            json.member("announced_types", JSONValue.object(times))
        }
    }
}

extension ServiceRecord {
    package init?(_ json: JSONValue?) {
        guard let fields = json?.object, let time = fields["announced_at"]?.string.flatMap({ Timestamp($0) }) else {
            return nil
        }
        func list(_ name: String) -> [String] {
            (fields[name]?.array ?? []).prefix(1_000).compactMap { EventEnvelope.checked($0.string) }
        }
        self.init(
            version: EventEnvelope.checked(fields["version"]?.string) ?? "unknown",
            types: list("types"),
            awaited: list("awaited"),
            hasTimers: fields["has_timers"] == .bool(true),
            hasErasure: fields["has_erasure"] == .bool(true),
            isJobsMode: fields["is_jobs_mode"] == .bool(true),
            announcedAt: time,
            pause: ServicePause(fields["pause"])
        )
        // A record of 1.10.0 has only the types of its own announcement.
        for type in awaited where isJobsMode { announcedTypes[type] = time }
        for (type, value) in fields["announced_types"]?.object?.members ?? [] {
            announcedTypes[type] = value.string.flatMap { Timestamp($0) }
        }
    }
}
