import Logging
import Metrics
import Synchronization
package import Tracing

/// Creates spans, and passes those that are sampled to an ``OTLPExporter``.
package final class OTLPTracer: Tracer {
    /// Whether a tracer is in use. Without one, requests and events do not create spans.
    package static var isEnabled: Bool { enabled.load(ordering: .relaxed) }
    private static let enabled = Atomic(false)

    let exporter: OTLPExporter
    private let sampler: TraceSampler

    /// Nil if tracing is off.
    init?(_ settings: TracingSettings, metrics: PrometheusRegistry, logger: Logger) {
        // The metric also exists while tracing is off.
        let dropped = metrics.counter("traces_dropped_spans_total", help: "Spans that could not be exported.")
        guard let endpoint = settings.endpoint else { return nil }
        exporter = OTLPExporter(to: endpoint, settings, dropped: dropped, logger: logger)
        sampler = settings.sampler
    }

    /// Makes this the tracer of the process.
    func install() {
        InstrumentationSystem.bootstrap(self)
        Self.enabled.store(true, ordering: .relaxed)
    }

    package func startSpan<Instant: TracerInstant>(
        _ operationName: String,
        context: @autoclosure () -> ServiceContext,
        ofKind kind: SpanKind,
        at instant: @autoclosure () -> Instant,
        function: String,
        file fileID: String,
        line: UInt
    ) -> OTLPSpan {
        var context = context()
        let parent = context.trace
        let traceID = parent?.traceID ?? Self.randomHex(2)
        let isSampled = sampler.samples(traceID, parent: parent)
        if isSampled {
            context.trace = TraceContext(traceID: traceID, spanID: Self.randomHex(1), isSampled: true)
        }
        return OTLPSpan(
            RecordedSpan(
                name: operationName,
                kind: kind,
                start: instant().nanosecondsSinceEpoch,
                parent: parent?.spanID
            ),
            context: context,
            exporter: isSampled ? exporter : nil
        )
    }

    private static func randomHex(_ words: Int) -> String {
        (0..<words)
            .map { _ in
                let text = String(UInt64.random(in: 1...UInt64.max), radix: 16)
                return String(repeating: "0", count: 16 - text.count) + text
            }
            .joined()
    }

    package func inject<Carrier, Inject: Injector>(
        _ context: ServiceContext,
        into carrier: inout Carrier,
        using injector: Inject
    ) where Carrier == Inject.Carrier {
        if let trace = context.trace { injector.inject(trace.text, forKey: "traceparent", into: &carrier) }
    }

    package func extract<Carrier, Extract: Extractor>(
        _ carrier: Carrier,
        into context: inout ServiceContext,
        using extractor: Extract
    ) where Carrier == Extract.Carrier {
        context.trace = extractor.extract(key: "traceparent", from: carrier).flatMap { TraceContext($0) }
    }

    package func forceFlush() {}
}

extension OTLPTracer {
    /// Runs the body in a span, or without one if tracing is off or the trace is not sampled.
    ///
    /// Without a span, it does not set a task-local value either, because this would move the work to another thread.
    ///
    /// - Parameter context: The parent of the new span, which can be the first one of a trace. By default, the parent is
    ///   the span of the current task, and there is no new span without one.
    package static func withSpan<Result>(
        _ name: @autoclosure () -> String,
        ofKind kind: SpanKind,
        in context: @autoclosure () -> ServiceContext? = .current,
        _ body: ((any Tracing.Span)?) async throws -> Result
    ) async rethrows -> Result {
        guard isEnabled, let context = context() else { return try await body(nil) }
        let span = InstrumentationSystem.tracer.startAnySpan(name(), context: context, ofKind: kind)
        guard span.isRecording else { return try await body(nil) }
        defer { span.end() }
        do {
            return try await ServiceContext.$current.withValue(span.context) { try await body(span) }
        } catch {
            span.recordError(error)
            span.setStatus(SpanStatus(code: .error))
            throw error
        }
    }
}
