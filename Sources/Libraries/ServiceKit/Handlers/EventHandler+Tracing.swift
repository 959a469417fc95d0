import OrderEvents
import Tracing

extension EventHandler {
    /// Calls the handler in a span that continues the trace of the event.
    func handle(_ context: EventContext, tracingAs queue: String) async -> Result<HandlerReport, UndecodableEvent> {
        let event: EventEnvelope = context.envelope
        return await OTLPTracer.withSpan(
            "process \(queue)",
            ofKind: .consumer,
            in: event.traceContext
        ) { span -> Result<HandlerReport, UndecodableEvent> in
            if let span { event.describe(span, queue: queue) }
            do throws(UndecodableEvent) {
                let report: HandlerReport = try await handle(context)
                var error: String? = report.result.error
                // A failed call is an error even if it does not count as an attempt.
                if case .postpone(let reason, _) = report.result, report.note?.failure != nil { error = reason }
                if let error { span?.setStatus(SpanStatus(code: .error, message: error)) }
                return .success(report)
            } catch {
                span?.setStatus(SpanStatus(code: .error, message: error.description))
                return .failure(error)
            }
        }
    }
}
