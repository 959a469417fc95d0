import OrderEvents

/// Decides whether the shop refuses all orders, by the rule of the alert OrdersRefused.
struct RecentRefusals: Sendable {
    private static let minimumCount: Int = 5
    /// With one entry per second, these span the five minutes.
    private static let maxTimes: Int = 300

    private(set) var lastStatus: Int = 0
    /// Oldest first.
    private var times: [Timestamp] = []

    mutating func add(status: Int, at now: Timestamp) {
        lastStatus = status
        guard times.last?.seconds != now.seconds else { return }
        times = times.suffix(Self.maxTimes - 1) + [now]
    }

    /// The time of the first of five refusals that are at least a minute apart; nil unless the last is within 30 minutes.
    func start(at now: Timestamp) -> Timestamp? {
        guard var start = times.last, now <= start + .seconds(1_800) else { return nil }
        for _ in 1..<Self.minimumCount {
            guard let earlier = times.last(where: { $0 + .seconds(60) <= start }) else { return nil }
            start = earlier
        }
        return start
    }

    /// A shop without an order in the past week is probably still being set up.
    func isLasting(lastOrder: Timestamp?, at now: Timestamp) -> Bool {
        guard let start = start(at: now), let lastOrder else { return false }
        return lastOrder <= start && now <= lastOrder + .seconds(7 * 86_400)
    }
}
