import Synchronization
package import Tracing

/// A span of ``OTLPTracer``. Without an exporter, it records nothing, but its context reaches other programs.
package final class OTLPSpan: Span {
    package let context: ServiceContext
    private let exporter: OTLPExporter?
    let recorded: Mutex<RecordedSpan>

    init(_ recorded: RecordedSpan, context: ServiceContext, exporter: OTLPExporter?) {
        self.context = context
        self.exporter = exporter
        self.recorded = Mutex(recorded)
    }

    package var isRecording: Bool { exporter != nil }

    package var operationName: String {
        get { recorded.withLock { $0.name } }
        set { recorded.withLock { $0.name = newValue } }
    }

    package var attributes: SpanAttributes {
        get { recorded.withLock { $0.attributes } }
        set { recorded.withLock { $0.attributes = newValue } }
    }

    package func setStatus(_ status: SpanStatus) {
        recorded.withLock { $0.status = status }
    }

    package func addEvent(_ event: SpanEvent) {
        recorded.withLock { $0.events.append(event) }
    }

    package func recordError<Instant: TracerInstant>(
        _ error: any Error,
        attributes: SpanAttributes,
        at instant: @autoclosure () -> Instant
    ) {
        var all: SpanAttributes = ["exception.type": "\(type(of: error))"]
        all.merge(attributes)
        addEvent(SpanEvent(name: "exception", at: instant(), attributes: all))
    }

    package func addLink(_ link: SpanLink) {
        if let trace = link.context.trace { recorded.withLock { $0.links.append(trace) } }
    }

    package func end<Instant: TracerInstant>(at instant: @autoclosure () -> Instant) {
        guard let exporter else { return }
        let end = instant().nanosecondsSinceEpoch
        let span = recorded.withLock { span in
            span.end = end
            span.context = context.trace
            return span
        }
        exporter.add(span)
    }
}
