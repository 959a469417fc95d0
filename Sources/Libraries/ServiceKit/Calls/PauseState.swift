import ServiceLifecycle
import Synchronization

/// The ``ServicePause`` that a worker has read last.
final class PauseState: Sendable {
    /// The state of the worker that runs the current task.
    @TaskLocal static var current: PauseState?

    private let pause: Mutex<ServicePause?>

    init(_ pause: ServicePause?) {
        self.pause = Mutex(pause)
    }

    var value: ServicePause? {
        get { pause.withLock { $0 } }
        set { pause.withLock { $0 = newValue } }
    }

    var isActive: Bool { pause.withLock { $0 != nil } }
}

extension Task where Success == Never, Failure == Never {
    /// Whether the worker of this task must start no further call. A job that waits then returns to the queue.
    package static var isStoppingOrPaused: Bool { isShuttingDownGracefully || PauseState.current?.isActive == true }
}
