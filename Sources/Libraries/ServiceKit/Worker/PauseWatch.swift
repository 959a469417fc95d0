import FoundationEssentials
import Hummingbird
import Logging
import Metrics
import OrderEvents
import RabbitMQ
import ServiceLifecycle

/// Reads the ``ServicePause`` every second, and pauses or resumes the worker.
///
/// A pause acts like a graceful shutdown without the exit. The consumer ends its subscription, running jobs finish, and all
/// other jobs return to the queue as copies. The places at which a job can start or wait check `Task.isStoppingOrPaused`.
struct PauseWatch: Service {
    let worker: Worker
    let breakers: [CircuitBreaker]
    private let gauge: Meter

    init(_ worker: Worker, breakers: [CircuitBreaker], metrics: PrometheusRegistry) {
        self.worker = worker
        self.breakers = breakers
        let (name, help) = ServicePause.gauge
        gauge = metrics.gauge(name, help: help, labels: ["service": worker.service.name])
        if let pause = worker.pause.value { log(pause) }
    }

    func run() async {
        await cancelWhenGracefulShutdown {
            repeat {
                // If the read fails, the last state holds. The health check reports the database.
                do { follow(try await ServicePause.read(of: worker.service.name, in: worker.database)) } catch {}
                gauge.set(ServicePause.gaugeValue(worker.pause.value))
                guard worker.pause.isActive else { continue }
                await returnPrefetched()
                // No call could close an open breaker, so the worker would not be ready until the pause ends.
                for breaker in breakers { breaker.resetIfUnused() }
            } while (try? await Task.sleep(for: .seconds(1))) != nil
        }
    }

    private func follow(_ pause: ServicePause?) {
        guard pause != worker.pause.value else { return }
        worker.pause.value = pause
        worker.consumer.setPaused(pause != nil)
        if let pause { log(pause) } else { worker.logger.info("Service resumed") }
    }

    private func log(_ pause: ServicePause) {
        worker.logger.info("Service paused: no job starts", metadata: ["until": "\(pause.until?.text ?? "resumed")"])
    }

    /// Idle handlers return these deliveries, too, but all handlers can be occupied with long jobs.
    private func returnPrefetched() async {
        let waiting: [Delivery] = worker.consumer.takePrefetched()
        for delivery in waiting { worker.definition.barrier?.release(delivery.tag) }
        await worker.copies.returnToQueue(waiting.map { $0.restartingRetries() })
    }

    func addRoute(to routes: Router<ServiceRequestContext>) {
        // A duplicate route ends the process.
        guard !routes.routes.contains(where: { $0.path.description == ServicePause.path }) else { return }
        routes.post(RouterPath(ServicePause.path)) { request, _ in
            try await request.withJSONBody { body in
                guard let change = try? JSONDecoder().decode(ServicePause.Change.self, from: Data(body)) else {
                    throw HTTPProblem(.badRequest, "The body is not a request of orderctl pause or resume.")
                }
                let pause = try await ServicePause.apply(change, to: worker.service.name, in: worker.database)
                return Response.json { $0.member("pause", pause) }
            }
        }
    }
}
