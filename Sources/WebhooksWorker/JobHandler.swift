import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Runs a job by posting it to the endpoint, for `endpoint.mode: jobs`.
///
/// The response decides whether the job is done, is postponed, is retried, or becomes a dead letter. Every failure uses up one of
/// the job's attempts, even if other jobs are failing, too.
struct JobHandler: Sendable {
    private let settings: EndpointSettings
    private let timerType: String
    private let retry: RetrySchedule
    private let breaker: CircuitBreaker
    private let client: HTTPClient
    private let jobs: HTTPJobs

    static func register(_ settings: EndpointSettings, of service: String, in worker: WorkerSetup) {
        // The circuit breaker opens after one failed connection, because a bad job cannot cause that failure.
        let policy = BreakerPolicy(failures: 1, pause: .seconds(1), maxPause: .seconds(30))
        let breaker = worker.circuitBreaker("endpoint", policy: policy)
        let handler = JobHandler(
            settings: settings,
            timerType: EndpointMode.timerType(of: service),
            retry: worker.workerSettings.retry,
            breaker: breaker,
            client: HTTPClient(connections: worker.workerSettings.concurrency, authorities: settings.authorities),
            jobs: HTTPJobs(
                timeout: settings.timeout,
                hasFixedPrefetch: settings.prefetch != nil,
                schedule: settings.schedule,
                breaker: breaker,
                in: worker
            )
        )
        worker.onAnyExternal(
            types: (settings.events ?? []) + settings.schedule.types + [handler.timerType],
            timeout: settings.timeout + .seconds(5),
            breaker: handler.breaker,
            limit: settings.rate.map { worker.rateLimit("endpoint.rate", perSecond: $0) },
            jobs: handler.jobs
        ) { try await handler.run($0) }
    }

    private func run(_ context: ExternalContext) async throws -> HandlerResult {
        let isTimer = context.eventType == timerType
        let key = isTimer ? context.envelope.timerKey : nil
        if isTimer, key == nil { return .deadLetter("\(timerType) is reserved for the timers that the handler sets") }
        guard let job = Webhook(context.envelope, settings, timerKey: key) else {
            return .deadLetter("the body is not JSON")
        }
        let request = request(for: job, context)
        jobs.supersession.noteCall(for: context.eventType)
        defer { jobs.supersession.noteCall(for: context.eventType) }
        let response: HTTPClient.Response
        do {
            response = try await client.sendBlocking(request)
        } catch {
            let result = try result(withoutResponse: error)
            jobs.recentCalls.record(error.expiredTimeout == nil ? .failure : .timeout, of: context.eventID)
            return result
        }
        context.reportResponse()
        if [429, 503].contains(response.status), response.header("Retry-After") != nil {
            return context.snooze(reason(for: response, to: request), for: response.retryAfter ?? .zero)
        }
        let result = result(of: context, with: response, to: request)
        jobs.recentCalls.record(result.keepsEffect ? .success : .failure, of: context.eventID)
        return result
    }

    private func result(
        of context: ExternalContext,
        with response: HTTPClient.Response,
        to request: HTTPClient.Request
    ) -> HandlerResult {
        switch response.status {
        case 200..<300: return finish(context, with: response, to: request)
        case 422: return .deadLetter(reason(for: response, to: request))
        default:
            let scheduled = retry.delay(afterAttempts: context.attempt) ?? .zero
            return .retry(reason(for: response, to: request), after: max(scheduled, response.retryAfter ?? .zero))
        }
    }

    private func request(for job: Webhook, _ context: ExternalContext) -> HTTPClient.Request {
        let attempt: Int = context.attempt
        let replay: Int64 = context.envelope.properties.headers[EventHeaders.replayID]?.integer ?? 0
        var request = job.signedRequest(settings)
        request.headers.append(("webhook-attempt", "\(attempt)"))
        request.headers.append(("webhook-replay", "\(replay)"))
        if retry.delay(afterAttempts: attempt) == nil { request.headers.append(("webhook-last-attempt", "true")) }
        if !settings.headers.keys.contains(where: { $0.lowercased() == "accept" }) {
            // Without this header, the PHP framework Laravel responds to invalid input with a redirect, not with an error.
            request.headers.append(("Accept", "application/json"))
        }
        // One byte more than the limit is read, so that `JobResult` can detect a body that is too large.
        request.responseLimit = .truncate(at: JobResult.maxBodySize + 1)
        // The breaker closes as soon as a connection succeeds. If it closed only after the response, all jobs would wait for the
        // first job after an outage, which can take minutes.
        request.jobRules = HTTPClient.Request.JobRules {
            jobs.supersession.noteOutageIfAny()
            breaker.close()
        }
        return request
    }

    private func result(withoutResponse error: HTTPClientError) throws(ServerUnavailable) -> HandlerResult {
        let reason = CallFailure(error, from: "the endpoint", authoritiesSetting: "endpoint.ca").reason
        switch error.kind {
        case .outcomeUnknown, .tooLarge: return .retry(reason)
        case .unreachable, .badRequest: throw ServerUnavailable(reason, usesAttempt: false)
        case .notSentInTime: throw ServerUnavailable("connecting to the endpoint timed out", usesAttempt: false)
        }
    }

    private func reason(for response: HTTPClient.Response, to request: HTTPClient.Request) -> String {
        let summary = "the endpoint returned \(response.status)"
        if response.status < 400, let change = response.changeOfURL(of: request, setting: "endpoint.url") {
            // Django and Rails can redirect to HTTPS unless a request has `X-Forwarded-Proto`, so the job's error suggests that header.
            let header = ", or if that port has no TLS, add X-Forwarded-Proto=https to endpoint.headers"
            return "\(summary): \(change)\(response.redirectsToHTTPS(request) ? header : "")"
        }
        return quoting(response, to: request, after: summary)
    }

    private func quoting(
        _ response: HTTPClient.Response,
        to request: HTTPClient.Request,
        after summary: String
    ) -> String {
        let quotation = settings.quotesErrors ? ErrorResponse.quotation(of: response, to: request, settings) : ""
        return quotation.isEmpty ? summary : "\(summary): \(quotation)"
    }

    /// Reads the body of a `2xx` response, and stores the timers that it sets.
    ///
    /// A body that claims to be JSON, but is invalid, always fails the job. Any other unexpected body fails it unless
    /// `endpoint.strict` is off. Only HTML is retried, because it is probably an error page. After any other body, the handler has
    /// probably done its work, and a retry would do it again.
    private func finish(
        _ context: ExternalContext,
        with response: HTTPClient.Response,
        to request: HTTPClient.Request
    ) -> HandlerResult {
        let result: JobResult
        do {
            result = try JobResult(response, at: .now)
        } catch {
            return settings.isStrict || response.isLabeledAsJSON ? invalidResponse(error.rule) : .done
        }
        if settings.isStrict, let content = result.otherContent {
            let summary = "the endpoint returned \(response.status) with \(content) instead of a JSON object"
            let error: String = quoting(response, to: request, after: summary)
            return content == JobResult.html ? .retry(error) : invalidResponse(error)
        }
        if settings.isStrict, let name = result.unknownMembers.first {
            let member =
                settings.quotesErrors ? Masking.masked(name, hiding: request.secrets, settings) : "a member"
            return invalidResponse(
                "\(member.shortenedLine(limit: 40)) is unknown; a response has detail, timers and cancel_timers"
            )
        }
        return store(result, of: context, to: request)
    }

    /// The error begins with the fault, because `orderctl dead-letters list` shows only the beginning.
    ///
    /// The rest is advice for a handler that recognizes a repeated job by finding its stored response. If an operator deleted
    /// that response to repair it, the handler would treat the replayed job as new, and do its work twice.
    private func invalidResponse(_ fault: String) -> HandlerResult {
        .deadLetter(
            "\(fault). The job may have run, but no timer was changed. If the handler stores its responses, correct the "
                + "stored copy; do not delete it"
        )
    }

    private func store(
        _ result: JobResult,
        of context: ExternalContext,
        to request: HTTPClient.Request
    ) -> HandlerResult {
        let subject = context.subject ?? ""
        // `store` is called only if timers change, because it locks the whole database.
        if !result.timers.isEmpty || !result.canceledKeys.isEmpty {
            context.store { tx in
                for key in result.canceledKeys { try tx.cancelScheduled(type: timerType, key: key) }
                for timer in result.timers {
                    try tx.schedule(type: timerType, subject: subject, body: timer.data, at: timer.due, key: timer.key)
                }
            }
        }
        let detail = result.detail.map { text in
            Masking.masked(text, hiding: request.secrets.filter { $0 != subject }, settings)
        }
        return .done(detail: detail == "" ? nil : detail)
    }
}
