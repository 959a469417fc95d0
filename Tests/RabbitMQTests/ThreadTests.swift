import Testing

@testable import RabbitMQ

@Suite("Threads and their commands", .timeLimit(.minutes(1)))
struct ThreadTests {
    @Test("commands are returned once, in their order, up to the capacity")
    func order() {
        let buffer = CommandBuffer<Int>(capacity: 3)
        #expect((1...4).map { buffer.offer($0) } == [.accepted, .accepted, .accepted, .full])
        #expect(buffer.offer(5, isUrgent: true) == .accepted)
        #expect(buffer.takeAll() == [1, 2, 3, 5])
        #expect(buffer.takeAll().isEmpty)
        #expect(buffer.offer(6) == .accepted)
        #expect(buffer.close() == [6])
        #expect(buffer.offer(7) == .closed)
    }

    @Test("a command wakes the thread, also if it arrives before the thread sleeps")
    func waking() async throws {
        let buffer = CommandBuffer<Int>(capacity: 1_000)
        async let owner: Void = DedicatedThread.run(named: "owner") {
            var sum = 0
            while sum < 4_950 {
                let wakeup = buffer.waitForBatch(until: .after(.seconds(20)), minimum: 1)
                precondition(wakeup == .raised, "slept through a command")
                sum += buffer.takeAll().reduce(0, +)
            }
        }
        for number in 0..<100 { #expect(buffer.offer(number) == .accepted) }
        try await owner
    }

    @Test("a thread that waits for a batch sleeps until the batch is complete")
    func batch() async throws {
        let buffer = CommandBuffer<Int>(capacity: 10)
        #expect(buffer.offer(1, canWait: true) == .accepted)
        async let owner: Void = DedicatedThread.run(named: "owner") {
            let wakeup = buffer.waitForBatch(until: .after(.seconds(20)), minimum: 3)
            precondition(wakeup == .raised, "slept through the batch")
            precondition(buffer.takeAll().count == 3, "woken too early")
        }
        for number in 2...3 { #expect(buffer.offer(number, canWait: true) == .accepted) }
        try await owner
    }

    @Test("an incomplete batch is returned after the deadline")
    func incompleteBatch() {
        let buffer = CommandBuffer<Int>(capacity: 10)
        _ = buffer.offer(1, canWait: true)
        let deadline = Deadline.after(.microseconds(300))
        #expect(buffer.waitForBatch(until: deadline, minimum: 2).isEmpty)
        #expect(deadline.isPast(at: .now))
        #expect(buffer.takeAll() == [1])
    }

    @Test("a command that cannot wait ends the wait for a batch, or prevents it", arguments: [true, false])
    func urgency(isEarly: Bool) async throws {
        let buffer = CommandBuffer<Int>(capacity: 10)
        if isEarly { _ = buffer.offer(1) }
        async let owner: Void = DedicatedThread.run(named: "owner") {
            let wakeup = buffer.waitForBatch(until: .after(.seconds(20)), minimum: 100)
            precondition(wakeup == .raised, "slept through a command")
            precondition(buffer.takeAll() == [1], "woken without a command")
        }
        if !isEarly { _ = buffer.offer(1) }
        try await owner
    }

    @Test("a reply returns the first value, whether it is sent before or during the wait")
    func reply() async {
        let early = Promise<Int>()
        early.fulfill(1)
        early.fulfill(2)
        #expect(await early.wait() == 1)
        let late = Promise<Int>()
        async let waiting = late.wait()
        late.fulfill(3)
        #expect(await waiting == 3)
    }

    @Test("a cancelled task gets no value")
    func cancelledReply() async {
        let reply = Promise<Int>()
        let waiting = Task { await reply.wait() }  // Unstructured because cancelling it is the test.
        waiting.cancel()
        #expect(await waiting.value == nil)
        reply.fulfill(1)
    }

    @Test("deadlines convert to the units of poll(2) and ppoll(2) without ending early")
    func deadlines() {
        let now = Deadline.now
        #expect(now.isPast(at: now) && !now.advanced(by: .nanoseconds(1)).isPast(at: now))
        #expect(Duration(secondsComponent: 1, attosecondsComponent: 1).pollNanoseconds == 1_000_000_001)
        #expect(Duration.seconds(Int64.max).pollNanoseconds == 100_000_000_000_000_000)
    }
}

extension CommandBuffer {
    fileprivate func takeAll() -> [Command] {
        var commands: [Command] = []
        takeAll(into: &commands)
        return commands
    }
}
