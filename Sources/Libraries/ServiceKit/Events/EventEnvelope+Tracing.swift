import OrderEvents
import Tracing

extension EventEnvelope {
    /// The context in which a service handles this event: the trace of the event, unless the event was replayed or is
    /// more than an hour old. Nil if the order service did not sample the event.
    var traceContext: ServiceContext? {
        guard let traceparent else { return nil }
        let age = time.flatMap { Timestamp($0) }.map { Timestamp.now.milliseconds - $0.milliseconds } ?? 0
        return isReplayed || age > 3_600_000 ? .topLevel : .following(traceparent)
    }

    /// Describes the span in which a service handles this event, with the attributes of OpenTelemetry's messaging
    /// conventions.
    func describe(_ span: any Span, queue: String) {
        span.attributes = [
            "messaging.system": "rabbitmq", "messaging.operation.type": "process",
            "messaging.operation.name": "process",
            "messaging.destination.name": .string(queue), "messaging.message.id": .string(id),
            "order_events.attempt": .int64(Int64(attempts + 1)),
        ]
        // A new trace has a link to the one in which the event was created.
        if let traceparent, let trace = TraceContext(traceparent), trace.traceID != span.context.trace?.traceID {
            span.addLink(SpanLink(context: .following(traceparent), attributes: [:]))
        }
    }
}
