internal import Synchronization

/// The number of a client's current channel, from 1; its thread changes it, and all tasks read it.
final class ChannelEpoch: Sendable {
    private let number = Atomic<UInt32>(1)

    var current: UInt32 { number.load(ordering: .acquiring) }

    func advance() {
        number.add(1, ordering: .acquiringAndReleasing)
    }
}
