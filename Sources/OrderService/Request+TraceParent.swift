import Hummingbird
import ServiceKit
import Tracing

extension Request {
    /// The trace context for an event: that of the current span, or else that of the client.
    var traceParent: String? {
        (ServiceContext.current?.trace ?? headers[.traceParent].flatMap { TraceContext($0) })?.text
    }
}
