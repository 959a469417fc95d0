internal import CrashPoints
package import OrderEvents

/// Decodes events of one type and passes them to a function.
package struct EventHandler: Sendable {
    var eventType: String
    /// Nil unless it is an external handler with receipts.
    var server: ExternalServer?
    /// Nil unless it waits for something outside the process, apart from the database.
    var limits: CallLimits?
    /// False if each call must have exactly one event.
    var takesBatches: Bool = false
    /// Returns a report for each event, in the same order.
    let handleBatch: @Sendable ([EventContext]) async -> [Result<HandlerReport, UndecodableEvent>]

    package init<Event: EventPayload>(
        _ type: Event.Type,
        _ handle: @escaping @Sendable (Event, EventContext) async -> HandlerResult
    ) {
        self.init(reporting: type) { HandlerReport(await handle($0, $1)) }
    }

    /// For a handler that calls a server through a circuit breaker.
    init<Event: EventPayload>(
        reporting type: Event.Type,
        _ handle: @escaping @Sendable (Event, EventContext) async -> HandlerReport
    ) {
        self.init(batchesOf: type) { [await handle($0[0], $1[0])] }
        takesBatches = false
    }

    /// - Parameter handle: Receives at least one event, and returns a report for each.
    init<Event: EventPayload>(
        batchesOf type: Event.Type,
        _ handle: @escaping @Sendable ([Event], [EventContext]) async -> [HandlerReport]
    ) {
        eventType = type.eventType
        takesBatches = true
        handleBatch = { contexts in
            var events: [Event] = []
            var decoded: [EventContext] = []
            let errors: [UndecodableEvent?] = contexts.map { context in
                do throws(UndecodableEvent) { events.append(try Self.decode(type, context.envelope)) } catch {
                    return error
                }
                decoded.append(context)
                CrashPoint.reached(.deliveryDecoded)
                CrashPoint.reached(.handlerCalled, with: context.eventID)
                return nil
            }
            var reports: ArraySlice<HandlerReport> = events.isEmpty ? [] : await handle(events, decoded)[...]
            return errors.map { $0.map { .failure($0) } ?? .success(reports.removeFirst()) }
        }
    }

    func handle(_ context: EventContext) async throws(UndecodableEvent) -> HandlerReport {
        try await handleBatch([context])[0].get()
    }

    /// Handlers that receive any body and version, for some types or, with nil, for all.
    package static func untyped(
        _ types: [String]?,
        _ handle: @escaping @Sendable (EventContext) async -> HandlerResult
    ) -> [EventHandler] {
        EventHandler(UntypedEvent.self) { await handle($1) }.copies(for: types)
    }

    func copies(for types: [String]?) -> [EventHandler] {
        Set(types ?? [EventEnvelope.anyType]).sorted()
            .map { type in
                var handler = self
                handler.eventType = type
                return handler
            }
    }

    private static func decode<Event: EventPayload>(
        _ type: Event.Type,
        _ envelope: EventEnvelope
    ) throws(UndecodableEvent) -> Event {
        guard envelope.version <= type.eventVersion else {
            throw UndecodableEvent(
                "version \(envelope.version) of \(envelope.type) is newer than \(type.eventVersion), "
                    + "the newest version that this program reads; \(remedy(for: type)), then replay the dead letters"
            )
        }
        do {
            return try Event(json: envelope.body, version: envelope.version)
        } catch {
            var reason: String = "the body is not a valid \(envelope.type): \(error)"
            if envelope.version < type.eventVersion,
                (try? Event(json: envelope.body, version: type.eventVersion)) != nil
            {
                reason +=
                    " in version \(envelope.version); set the header \(EventHeaders.version) to \(type.eventVersion)"
            }
            throw UndecodableEvent(reason)
        }
    }

    private static func remedy(for type: any EventPayload.Type) -> String {
        if type == ShortOrderCreated.self { return "handle Order.Created instead of ShortOrderCreated" }
        if type == ShortOrderRejected.self { return "handle Order.Rejected instead of ShortOrderRejected" }
        return "update the program"
    }
}

/// Stands for an event whose handler reads the envelope itself.
struct UntypedEvent: EventPayload {
    static let eventType: String = EventEnvelope.anyType
    static let eventVersion: Int = .max

    init(json body: [UInt8], version: Int) {}

    func json() -> [UInt8] { [] }
}
