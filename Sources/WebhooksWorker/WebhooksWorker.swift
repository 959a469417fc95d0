import ServiceKit

/// Posts events to one HTTP endpoint.
@main
enum WebhooksWorker {
    static func main() async {
        await program(service: service(calledAs: CommandLine.arguments.first ?? "")).main()
    }

    /// A link with the name `warehouse-worker` runs the service `warehouse`, for a further endpoint.
    static func service(calledAs path: String) -> String {
        let name: Substring = path.split(separator: "/").last ?? ""
        return name.hasSuffix("-worker") ? String(name.dropLast("-worker".count)) : "webhooks"
    }

    static func program(service: String) -> WorkerProgram<EndpointSettings> {
        var program = WorkerProgram<EndpointSettings>(
            service: service,
            summary: "posts events to an HTTP endpoint",
            settings: EndpointSettings.init(reading:)
        ) { settings, worker in
            worker.permitRepeats()
            worker.compareWithOtherWorkers("endpoint.url", settings.url, isSecret: true)
            worker.compareWithOtherWorkers("endpoint.events", settings.events?.joined(separator: ","), isSecret: true)
            worker.compareWithOtherWorkers("endpoint.personal", "\(settings.sendsPersonalData)")
            worker.compareWithOtherWorkers("endpoint.mode", settings.mode.rawValue)
            switch settings.mode {
            case .webhooks: registerWebhooks(settings, in: worker)
            case .jobs: JobHandler.register(settings, of: service, in: worker)
            }
        }
        program.hasEndpointMode = true
        return program
    }

    private static func registerWebhooks(_ settings: EndpointSettings, in worker: WorkerSetup) {
        let policy = BreakerPolicy(pause: .seconds(1), maxPause: .seconds(30))
        let breaker = worker.circuitBreaker("endpoint", policy: policy)
        let endpoint = Endpoint(settings)
        breaker.limitConnections(to: Endpoint.connections)
        // Otherwise, a webhook would turn on payments in the order service.
        if settings.hasDefaultEvents { EndpointMode.webhookTypes.forEach(worker.markOptional(type:)) }
        worker.onAnyExternal(types: settings.events, timeout: settings.timeout + .seconds(5), breaker: breaker) {
            context in
            guard context.envelope.timerKey == nil else { return .deadLetter("a timer needs endpoint.mode jobs") }
            guard let webhook = Webhook(context.envelope, settings) else { return .deadLetter("the body is not JSON") }
            try await endpoint.post(webhook)
            return .done("Accepted by the endpoint")
        }
    }
}
