import RabbitMQ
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
        WorkerProgram(
            service: service,
            summary: "posts events to an HTTP endpoint",
            settings: EndpointSettings.init(reading:)
        ) { settings, worker in
            let policy = BreakerPolicy(pause: .seconds(1), maxPause: .seconds(30))
            let breaker = worker.circuitBreaker("endpoint", policy: policy)
            let endpoint = Endpoint(settings)
            worker.limitPrefetch(to: Endpoint.connections)
            // Longer than the wait for the breaker and the request together, because it would use up an attempt.
            worker.onAnyExternal(types: settings.events, timeout: .seconds(400)) { context in
                guard let webhook = Webhook(context.envelope, withPersonalData: settings.sendsPersonalData) else {
                    return .deadLetter("the body is not JSON")
                }
                // An event that always fails must not delay new ones. The broker sets this header in a retry queue.
                let hasFailed: Bool = context.envelope.properties.headers["x-death"] != nil
                return await breaker.run(probesLast: hasFailed) { _ in await endpoint.post(webhook) }
            }
        }
    }
}
