import DequeModule

/// The deliveries of the current channel that are not settled, and the settlements that have not been sent.
struct UnsettledDeliveries {
    private let epoch: ChannelEpoch
    /// The broker numbers the deliveries of a channel from 1 without gaps.
    private(set) var nextNumber: UInt64 = 1
    private var pending: Set<UInt64> = []
    /// All deliveries with a lower number are settled.
    private var oldestPending: UInt64 = 1
    private var settlements: [(number: UInt64, settlement: Settlement)] = []

    /// Deliveries that the callers have not settled yet.
    var inProgress: Int { pending.count }
    var settledCount: Int { settlements.count }
    var isEmpty: Bool { pending.isEmpty && settlements.isEmpty }

    init(_ epoch: ChannelEpoch) {
        self.epoch = epoch
    }

    /// The deliveries with these numbers that the callers have not settled yet.
    func count(in numbers: Range<UInt64>) -> Int { pending.count(where: numbers.contains) }

    mutating func startNewChannel() {
        epoch.advance()
        self = UnsettledDeliveries(epoch)
    }

    /// Adds a delivery; `nil` if its number is not the next one.
    mutating func add(_ number: UInt64) -> DeliveryTag? {
        guard number == nextNumber else { return nil }
        nextNumber += 1
        pending.insert(number)
        return DeliveryTag(epoch: epoch.current, number: number)
    }

    /// Returns `false` for a delivery that is already settled; the broker would close the channel for it (406).
    mutating func settle(_ number: UInt64, _ settlement: Settlement) -> Bool {
        guard pending.remove(number) != nil else { return false }
        settlements.append((number, settlement))
        return true
    }

    /// The frames for all settlements since the last call, in the order of the deliveries. For each frame, the broker searches
    /// the unsettled deliveries from the oldest one.
    ///
    /// One acknowledgement with the flag `multiple` also covers all earlier deliveries, so it is used only if they are
    /// settled.
    mutating func takeSettlements() -> [OutboundMethod] {
        while oldestPending < nextNumber, !pending.contains(oldestPending) { oldestPending += 1 }
        settlements.sort { $0.number < $1.number }
        var frames: [OutboundMethod] = []
        for (number, settlement) in settlements {
            if settlement != .acknowledge {
                frames.append(.basicNack(tag: number, requeue: settlement == .requeue))
            } else if number < oldestPending, case .basicAck? = frames.last {
                frames[frames.count - 1] = .basicAck(tag: number, multiple: true)
            } else {
                frames.append(.basicAck(tag: number, multiple: false))
            }
        }
        settlements.removeAll(keepingCapacity: true)
        return frames
    }
}
