import Logging
import Metrics
import NIOCore
import NIOHTTP1
import NIOPosix
import OrderEvents
import ServiceLifecycle
import Synchronization
package import Tracing

/// The settings of tracing, with the names that the OpenTelemetry specification defines for environment variables.
struct TracingSettings: Sendable {
    struct Endpoint: Sendable {
        var host: String
        var port: Int
        var path: String
    }

    /// Nil disables tracing.
    var endpoint: Endpoint?
    var serviceName: String
    /// The sampling ratio for traces that start here. Otherwise, the caller's decision applies.
    var ratio: Double

    init(reading reader: inout SettingsReader, program: String) {
        endpoint = reader.value(
            "otel.exporter.otlp.endpoint",
            default: nil,
            shownAs: "none",
            "receiver of traces, such as http://127.0.0.1:4318"
        ) { text throws(InvalidValue) in
            guard let match = text.wholeMatch(of: /http:\/\/([^:\/@?#]+)(?::([0-9]{1,5}))?(\/[^?#]*)?/),
                let port = Int(match.2 ?? "4318"), port <= 65_535
            else { throw InvalidValue("must be an address such as http://127.0.0.1:4318; https is not supported") }
            let path = String(match.3 ?? "/")
            return Endpoint(
                host: String(match.1),
                port: port,
                path: path + (path.hasSuffix("/") ? "" : "/") + "v1/traces"
            )
        }
        serviceName = reader.value(
            "otel.service.name",
            default: program,
            shownAs: "<program>",
            "name of the program in traces"
        ) { $0 }
        ratio = reader.value(
            "otel.traces.sampler.arg",
            default: 1,
            shownAs: "1",
            "share of the traces that are recorded, 0 to 1"
        ) { text throws(InvalidValue) in
            guard let ratio = Double(text), (0...1).contains(ratio) else {
                throw InvalidValue("must be a number from 0 to 1")
            }
            return ratio
        }
    }
}

/// The ids of a span, as in the header `traceparent` (https://www.w3.org/TR/trace-context/).
package struct TraceContext: Hashable, Sendable {
    let traceID: String
    let spanID: String
    let isSampled: Bool

    init(traceID: String, spanID: String, isSampled: Bool) {
        (self.traceID, self.spanID, self.isSampled) = (traceID, spanID, isSampled)
    }

    /// Parses a header; nil if it is invalid.
    package init?(_ text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)
        guard parts.map(\.count) == [2, 32, 16, 2], !text.hasPrefix("ff"),
            text.utf8.allSatisfy({ "0123456789abcdef-".utf8.contains($0) }),
            // An id of zeros is invalid.
            parts[1...2].allSatisfy({ $0.contains { $0 != UInt8(ascii: "0") } })
        else { return nil }
        let flags = parts[3].last?.hexDigitValue ?? 0
        self.init(traceID: String(Substring(parts[1])), spanID: String(Substring(parts[2])), isSampled: flags & 1 == 1)
    }

    package var text: String { "00-\(traceID)-\(spanID)-\(isSampled ? "01" : "00")" }
}

extension ServiceContext {
    private enum Key: ServiceContextKey {
        typealias Value = TraceContext
    }

    package var trace: TraceContext? {
        get { self[Key.self] }
        set { self[Key.self] = newValue }
    }

    /// The context of a caller, or of the event that caused this work.
    package static func following(_ traceparent: String?) -> ServiceContext {
        var context = ServiceContext.topLevel
        context.trace = traceparent.flatMap { TraceContext($0) }
        return context
    }
}

/// Records spans, and sends them with OTLP over HTTP in JSON
/// (https://opentelemetry.io/docs/specs/otlp/#otlphttp).
///
/// No caller waits for it: if the receiver is slow or unavailable, spans are dropped and counted.
package final class OTLPTracer: Tracer, Service {
    private static let queueLimit = 4_096
    private static let batchSize = 512
    private static let interval = Duration.seconds(1)
    private static let requestTimeout = Duration.seconds(10)
    private static let shutdownTimeout = Duration.seconds(2)
    private static let attempts = 5

    /// Whether a tracer is in use. Without one, requests and events do not create spans.
    package static var isEnabled: Bool { enabled.load(ordering: .relaxed) }
    private static let enabled = Atomic(false)

    private let endpoint: TracingSettings.Endpoint
    private let settings: TracingSettings
    private let queue = Mutex<[RecordedSpan]>([])
    private let dropped = Counter(label: "traces_dropped_spans_total")
    private let log: OutageLog

    init?(_ settings: TracingSettings, logger: Logger) {
        guard let endpoint = settings.endpoint else { return nil }
        self.endpoint = endpoint
        self.settings = settings
        log = OutageLog(
            began: "Exporting spans failed",
            ended: "Span export recovered",
            logger: logger
        )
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
        let isSampled = parent?.isSampled ?? (Double.random(in: 0..<1) < settings.ratio)
        if isSampled {
            let traceID = parent?.traceID ?? Self.randomHex(2)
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
            tracer: isSampled ? self : nil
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

    fileprivate func add(_ span: RecordedSpan) {
        let isFull = queue.withLock { queue in
            guard queue.count < Self.queueLimit else { return true }
            queue.append(span)
            return false
        }
        if isFull { dropped.increment() }
    }

    // MARK: - Export

    /// Sends the spans about every second, and for at most 2 s after a graceful shutdown begins.
    package func run() async throws {
        while (try? await cancelWhenGracefulShutdown { try await Task.sleep(for: Self.interval) }) != nil {
            await cancelWhenGracefulShutdown { await self.exportAll() }
        }
        _ = await withTimeout(Self.shutdownTimeout) { await self.exportAll() }
    }

    private func exportAll() async {
        while !Task.isCancelled, case let batch = queue.withLock({ $0.takeFirst(Self.batchSize) }), !batch.isEmpty {
            await export(batch)
        }
    }

    private func export(_ spans: [RecordedSpan]) async {
        let body = json(spans)
        var problem = ""
        for attempt in 1...Self.attempts {
            switch await withTimeout(Self.requestTimeout, { await self.post(body) }) {
            case .success(let status) where (200..<300).contains(status): return log.succeeded()
            // The specification permits a retry only for these.
            case .success(let status) where ![429, 502, 503, 504].contains(status):
                problem = "status \(status)"
                dropped.increment(by: spans.count)
                return log.failed(["error": "\(problem)"])
            case .success(let status): problem = "status \(status)"
            case .failure(let error): problem = "\(error)"
            case nil: problem = "no response in time"
            }
            log.failed(["error": "\(problem)"])
            guard attempt < Self.attempts, (try? await Task.sleep(for: .seconds(1 << attempt))) != nil else { break }
        }
        dropped.increment(by: spans.count)
    }

    /// Returns the status of the response. NIO is used because libcurl would add 4 MB to every program.
    private func post(_ body: [UInt8]) async -> Result<Int, any Error> {
        do {
            let channel = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
                .connectTimeout(.seconds(5))
                .connect(host: endpoint.host, port: endpoint.port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try channel.pipeline.syncOperations.addHTTPClientHandlers()
                        return try NIOAsyncChannel<HTTPClientResponsePart, HTTPClientRequestPart>(
                            wrappingChannelSynchronously: channel
                        )
                    }
                }
            let headers: HTTPHeaders = [
                "Host": "\(endpoint.host):\(endpoint.port)", "Content-Type": "application/json",
                "Content-Length": "\(body.count)", "Connection": "close",
            ]
            let head = HTTPRequestHead(version: .http1_1, method: .POST, uri: endpoint.path, headers: headers)
            return try await channel.executeThenClose { inbound, outbound in
                try await outbound.write(.head(head))
                try await outbound.write(.body(.byteBuffer(ByteBuffer(bytes: body))))
                try await outbound.write(.end(nil))
                for try await part in inbound {
                    if case .head(let response) = part { return .success(Int(response.status.code)) }
                }
                return .failure(ChannelError.eof)
            }
        } catch {
            return .failure(error)
        }
    }

    private func json(_ spans: [RecordedSpan]) -> [UInt8] {
        JSONWriter.object { json in
            json.member("resourceSpans", objects: [settings.serviceName]) { json, service in
                json.member("resource", object: { $0.member(attributes: ["service.name": .string(service)]) })
                json.member("scopeSpans", objects: ["order-events"]) { json, scope in
                    json.member("scope", object: { $0.member("name", scope) })
                    json.member("spans", array: { json in for span in spans { span.write(to: &json) } })
                }
            }
        }
    }
}

/// The data of a span. Its ids are added when it ends.
private struct RecordedSpan: Sendable {
    var name: String
    let kind: SpanKind
    let start: UInt64
    let parent: String?
    var context: TraceContext?
    var end: UInt64 = 0
    var attributes: SpanAttributes = [:]
    var status: SpanStatus?
    var events: [SpanEvent] = []
    var links: [TraceContext] = []

    /// OTLP in JSON has lowerCamelCase names, hexadecimal ids, 64-bit numbers as strings, and numbers for enumerations.
    func write(to json: inout JSONWriter) {
        guard let context else { return }
        json.object { json in
            json.member("traceId", context.traceID)
            json.member("spanId", context.spanID)
            json.member("parentSpanId", parent)
            json.member("name", name)
            let kinds: [SpanKind: Int] = [.internal: 1, .server: 2, .client: 3, .producer: 4, .consumer: 5]
            json.member("kind", kinds[kind] ?? 1)
            json.member("startTimeUnixNano", "\(start)")
            json.member("endTimeUnixNano", "\(end)")
            json.member(attributes: attributes)
            json.member("events", objects: events) { json, event in
                json.member("timeUnixNano", "\(event.nanosecondsSinceEpoch)")
                json.member("name", event.name)
                json.member(attributes: event.attributes)
            }
            json.member("links", objects: links) { json, link in
                json.member("traceId", link.traceID)
                json.member("spanId", link.spanID)
            }
            if let status {
                json.member(
                    "status",
                    object: { json in
                        json.member("code", status.code == .ok ? 1 : 2)
                        json.member("message", status.message)
                    }
                )
            }
        }
    }
}

extension JSONWriter {
    fileprivate mutating func member(attributes: SpanAttributes) {
        member(
            "attributes",
            array: { json in
                attributes.forEach { name, value in
                    json.object { json in
                        json.member("key", name)
                        json.member(
                            "value",
                            object: { json in
                                switch value {
                                case .int32(let number): json.member("intValue", "\(number)")
                                case .int64(let number): json.member("intValue", "\(number)")
                                case .bool(let value): json.member("boolValue", value)
                                case .string(let text): json.member("stringValue", text)
                                default: json.member("stringValue", "\(value)")
                                }
                            }
                        )
                    }
                }
            }
        )
    }
}

/// A span of ``OTLPTracer``. Without a tracer, it records nothing, but its context reaches other programs.
package final class OTLPSpan: Span {
    package let context: ServiceContext
    private let tracer: OTLPTracer?
    private let recorded: Mutex<RecordedSpan>

    fileprivate init(_ recorded: RecordedSpan, context: ServiceContext, tracer: OTLPTracer?) {
        self.context = context
        self.tracer = tracer
        self.recorded = Mutex(recorded)
    }

    package var isRecording: Bool { tracer != nil }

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
        addEvent(SpanEvent(name: "exception", at: instant(), attributes: ["exception.type": "\(type(of: error))"]))
    }

    package func addLink(_ link: SpanLink) {
        if let trace = link.context.trace { recorded.withLock { $0.links.append(trace) } }
    }

    package func end<Instant: TracerInstant>(at instant: @autoclosure () -> Instant) {
        guard let tracer else { return }
        let end = instant().nanosecondsSinceEpoch
        let span = recorded.withLock { span in
            span.end = end
            span.context = context.trace
            return span
        }
        tracer.add(span)
    }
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
        guard isEnabled, let context = context(), context.trace?.isSampled != false else { return try await body(nil) }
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
