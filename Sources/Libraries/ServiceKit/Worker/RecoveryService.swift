import ServiceLifecycle

/// Lets each open circuit breaker notice, once per second, that its server works again for another instance.
struct RecoveryService: Service {
    let breakers: [CircuitBreaker]

    func run() async {
        await cancelWhenGracefulShutdown {
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                for breaker in breakers { await breaker.checkRecovery() }
            }
        }
    }
}
