package import OrderEvents

/// What a worker announces about its service. The order service stores it, so that it outlives the worker.
///
/// It has no address, because `orderctl` would send its API key to whatever a message names.
package struct ServiceRecord: Hashable, Sendable, JSONWritable {
    /// The version of the libraries with which the worker was built.
    package var version: String
    package var types: [String]
    /// Those that the order service's setting `event.types` must list.
    package var awaited: [String]
    package var hasTimers: Bool
    package var hasErasure: Bool
    /// Whether its `endpoint.mode` is `jobs`.
    package var isJobsMode: Bool = false
    package var announcedAt: Timestamp = .now

    package func writeJSON(to writer: inout JSONWriter) {
        writer.object { json in
            json.member("version", version)
            json.member("types", JSONValue.array(types.map { .string($0) }))
            json.member("awaited", JSONValue.array(awaited.map { .string($0) }))
            json.member("has_timers", hasTimers)
            json.member("has_erasure", hasErasure)
            if isJobsMode { json.member("is_jobs_mode", true) }
            json.member("announced_at", announcedAt)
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
            announcedAt: time
        )
    }
}
