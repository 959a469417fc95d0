/// What limits the calls of an external handler, and so the number of events that a worker can start soon.
package struct CallLimits: Sendable {
    /// Events in addition to those that call. The next one is then ready when a call ends, and a refused event can be
    /// compared with others.
    package static let spareEvents: Int = 4

    /// Equal for handlers that share their breaker and their rate limits.
    let group: [ObjectIdentifier?]
    private let breaker: CircuitBreaker?
    private let connections: Int?
    private let callsAtFullRate: Int?

    /// - Parameter duration: The longest time that a call takes. With fewer events than calls begin in that time, a slow
    ///   server would not reach the rate.
    package init(connections: Int? = nil, rates: [RateLimit] = [], duration: Duration = .zero) {
        self.init(nil, connections: connections, rates: rates, duration: duration)
    }

    /// The breaker can get its limit of connections after the handler is registered.
    init(_ breaker: CircuitBreaker?, connections: Int? = nil, rates: [RateLimit], duration: Duration) {
        (self.breaker, self.connections) = (breaker, connections)
        group = [breaker.map(ObjectIdentifier.init)] + rates.map(ObjectIdentifier.init)
        callsAtFullRate = rates.filter { $0.interval > .zero }.map { Int(min(duration / $0.interval, 1e6)) + 1 }.min()
    }

    /// The number of events that keep the server busy. It exceeds `standard` only if the connections need that.
    func concurrency(standard: Int) -> Int {
        let byConnections: Int = (breaker?.connections ?? connections).map { $0 + Self.spareEvents } ?? standard
        return min(byConnections, callsAtFullRate.map { $0 + Self.spareEvents } ?? .max)
    }
}
