import BrokerNode
import Glibc
import OrderPlan
import TestSupport
import Testing

/// A fault that is injected under load and then repaired.
///
/// The raw values are the names for `FAULT_SCRIPTS`.
enum FaultScript: String, CaseIterable, CustomTestStringConvertible, Sendable {
    case wireCut = "wire-cut"
    case wireStalled = "wire-stalled"
    case wireDrips = "wire-drips"
    case wireDelays = "wire-delays"
    case wireHalfClosed = "wire-half-closed"
    case wireSwallows = "wire-swallows"
    case wireRefuses = "wire-refuses"
    case brokerKilled = "broker-killed"
    case brokerRestarted = "broker-restarted"
    case brokerFrozen = "broker-frozen"
    case memoryAlarm = "memory-alarm"
    case diskAlarm = "disk-alarm"
    case connectionsClosed = "connections-closed"
    case queueDeleted = "queue-deleted"
    case exchangeDeleted = "exchange-deleted"
    case permissionsRevoked = "permissions-revoked"
    case passwordChanged = "password-changed"
    case workersCrash = "workers-crash"
    case copiesCrash = "copies-crash"
    case orderServiceCrashes = "order-service-crashes"
    case everythingRestarted = "everything-restarted"

    var testDescription: String { rawValue }

    static var selected: [FaultScript] {
        guard let names = FaultSettings.scripts else { return allCases }
        return allCases.filter { names.contains($0.rawValue) }
    }
}

extension FaultRun {
    /// Injects the fault and repairs it.
    ///
    /// Events may still be in the queues afterwards.
    mutating func run(_ script: FaultScript) async throws {
        switch script {
        case .wireCut: try await cutConnections()
        case .wireStalled: try await stallConnections()
        case .wireDrips:
            let bytes = Int.random(in: 20...400, using: &random)
            await system.proxy.apply(.drip(bytes: bytes, every: .milliseconds(2)))
            try await hold(80...160)
            await system.proxy.heal()
        case .wireDelays:
            for direction in FaultProxy.Direction.allCases {
                let delay = Duration.milliseconds(Int.random(in: 50...400, using: &random))
                await system.proxy.apply(.delay(delay), to: [direction])
            }
            try await hold(80...160)
            await system.proxy.heal()
        case .wireHalfClosed: try await halfCloseConnections()
        case .wireSwallows:
            let direction = FaultProxy.Direction.allCases.randomElement(using: &random) ?? .toServer
            await system.proxy.apply(.discard, to: [direction])
            try await hold(80...160)
            // TCP cannot continue after a gap, so the connections are replaced.
            await system.proxy.cut()
            await system.proxy.heal()
        case .wireRefuses:
            await system.proxy.refuseConnections()
            await system.proxy.cut()
            try await hold(80...160)
            try await system.proxy.acceptConnections()
            try await acceptSomeOrders()
        case .brokerKilled:
            try await waitUntilQueuesSurviveKill()
            await system.broker.node.kill()
            try await startBrokerAgain()
        case .brokerRestarted:
            await system.broker.node.stop()
            try await startBrokerAgain()
        case .brokerFrozen:
            await system.broker.node.pause()
            try await hold(180...240)
            await system.broker.node.resume()
            try await acceptSomeOrders()
        case .memoryAlarm:
            try await system.broker.setMemoryAlarm(true)
            try await hold(80...160)
            try await system.broker.setMemoryAlarm(false)
        case .diskAlarm:
            _ = try await system.broker.node.rabbitmqctl(["set_disk_free_limit", "100000GB"])
            try await hold(80...160)
            _ = try await system.broker.node.rabbitmqctl(["set_disk_free_limit", "64MB"])
        case .connectionsClosed:
            for _ in 0..<2 {
                try await acceptSomeOrders()
                try await system.broker.closeAllConnections()
            }
        case .queueDeleted:
            try await deleteWhileIdle(FaultSystem.services.map { "queues/\(system.virtualHost)/\($0)" })
        case .exchangeDeleted:
            try await deleteWhileIdle(["exchanges/\(system.virtualHost)/orders.events"])
        case .permissionsRevoked:
            try await system.setPermissions(isAllowed: false)
            // A channel caches its permissions; a new one checks them.
            await system.proxy.cut()
            try await hold(60...120)
            try await system.setPermissions(isAllowed: true)
            try await acceptSomeOrders()
        case .passwordChanged:
            try await system.setPassword("another-\(UInt32.random(in: 0...999, using: &random))")
            await system.proxy.cut()
            try await hold(60...120)
            try await system.setPassword(system.virtualHost)
            try await acceptSomeOrders()
        case .workersCrash: try await crashWorkers()
        case .copiesCrash:
            try await crashBetweenCopies()
            try await crashBeforeConfirm()
        case .orderServiceCrashes: try await crashOrderService()
        case .everythingRestarted: try await restartEverything()
        }
    }

    // MARK: Connections

    private mutating func cutConnections() async throws {
        for _ in 0..<4 {
            try await acceptSomeOrders()
            if Bool.random(using: &random) {
                await system.proxy.cut()
            } else {
                let bytes = Int.random(in: 0...20_000, using: &random)
                let direction = FaultProxy.Direction.allCases.randomElement(using: &random) ?? .toServer
                await system.proxy.apply(.cut(afterBytes: bytes), to: [direction])
                try await acceptSomeOrders()
                await system.proxy.heal()
            }
        }
    }

    /// Stalls connections long enough for the heartbeats to fail.
    private mutating func stallConnections() async throws {
        let choices: [[FaultProxy.Direction]] = [[.toServer], [.toClient], [.toServer, .toClient]]
        await system.proxy.apply(.stall, to: choices.randomElement(using: &random) ?? [.toClient])
        try await hold(180...240)
        await system.proxy.heal()
        try await acceptSomeOrders()
    }

    private mutating func halfCloseConnections() async throws {
        for direction in FaultProxy.Direction.allCases.shuffled(using: &random) {
            await system.proxy.halfClose(direction)
            try await acceptSomeOrders()
            try await acceptSomeOrders()
        }
        // Only missing heartbeats show a peer that its data is discarded.
        try await hold(160...200)
    }

    // MARK: Broker

    private func waitUntilQueuesSurviveKill() async throws {
        for service in FaultSystem.services + ["order-service"] {
            for delay in FaultSystem.retryDelays {
                try await system.broker.waitUntilRegistered("\(system.virtualHost)_\(service).retry.\(delay)")
            }
        }
    }

    private mutating func startBrokerAgain() async throws {
        try await acceptSomeOrders()
        try await system.broker.startAgain()
        try await acceptSomeOrders()
    }

    /// Deletes queues or exchanges while no event is in them, because deleting a queue also deletes its messages.
    private mutating func deleteWhileIdle(_ paths: [String]) async throws {
        let system = system
        try await load.pause {
            try await system.waitUntilIdle()
            for path in paths { try await system.manage("DELETE", path) }
            try await eventually(within: .seconds(120), "all queues are bound again") {
                try await system.boundQueues().isSuperset(of: FaultSystem.services)
            }
        }
        try await acceptSomeOrders()
    }

    // MARK: Programs

    /// Crashes each worker at each point from delivery to ack, all services at the same time.
    private mutating func crashWorkers() async throws {
        let points = [
            "delivery-received", "delivery-decoded", "handler-called", "effect-committed", "outcome-decided",
            "settlement-handed-over", "settlement-written", "publish-written",
        ]
        for point in points.shuffled(using: &random) { try await crash(FaultSystem.services, at: point) }
        try await crash(["notification"], at: "message-sent")
    }

    private mutating func crashOrderService() async throws {
        let points = [
            "request-read", "order-committed", "response-written", "publish-written", "publish-confirmed",
            "event-removed", "delivery-received", "settlement-written",
        ]
        for point in points.shuffled(using: &random) { try await crash(["order-service"], at: point) }
    }

    private mutating func crash(_ services: [String], at point: String) async throws {
        try await acceptSomeOrders()
        let programs = services.map { system.program(of: $0) }
        let starts = programs.map(\.starts)
        for program in programs { try program.crash(at: point) }
        for (program, starts) in zip(programs, starts) {
            try await eventually(within: .seconds(60), "\(program.name) crashes at \(point)") {
                program.starts > starts
            }
        }
        for program in programs where program.willCrash(at: point) {
            throw TestFailure(description: "\(program.name) ended, but not at \(point)")
        }
        for program in programs { try await program.waitUntilReady() }
    }

    /// Crashes inventory while it dead-letters an order for an unknown product, after the copy was confirmed.
    private mutating func crashBetweenCopies() async throws {
        let inventory = system.program(of: "inventory")
        for point in ["copy-confirmed", "outcome-decided", "publish-written", "settlement-handed-over"] {
            try await acceptSomeOrders()
            let starts = inventory.starts
            try inventory.crash(at: point)
            try await orderUnknownProduct()
            try await eventually(within: .seconds(60), "inventory crashes at \(point)") {
                inventory.starts > starts
            }
            try await inventory.waitUntilReady()
        }
    }

    /// Kills inventory while the broker refuses a dead letter. An ack before the confirm would lose that event.
    ///
    /// A crash point cannot show this, because the broker usually stores a copy that was written just before the crash.
    private mutating func crashBeforeConfirm() async throws {
        let inventory = system.program(of: "inventory")
        // Otherwise, the broker could refuse the second copy of an event that the previous crash has repeated.
        try await load.pause { [system, unknownProductOrders] in
            try await system.waitUntilIdle(deadLetters: unknownProductOrders.count)
        }
        let policy = "policies/\(system.virtualHost)/full"
        let limit = #"{"max-length":1,"overflow":"reject-publish"}"#
        try await system.manage("PUT", policy, #"{"pattern":"^inventory.dead$","definition":\#(limit)}"#)
        // A quorum queue accepts a few messages beyond its limit.
        while !inventory.hasLogged("refused by the broker") {
            try #require(unknownProductOrders.count < 50, "the full queue refuses no dead letter")
            try await orderUnknownProduct()
            try await load.accept(20)
        }
        let starts = inventory.starts
        inventory.send(SIGKILL)
        try await eventually("inventory is started again") { inventory.starts >= starts + inventory.urls.count }
        try await system.manage("DELETE", policy)
        try await inventory.waitUntilReady()
    }

    private mutating func orderUnknownProduct() async throws {
        let key = "unknown-\(unknownProductOrders.count)"
        let response = try await system.place(Self.unknownProductOrder.body, key: key, at: system.orderService.url)
        unknownProductOrders.insert(try response.accepted())
    }

    /// Kills or stops all programs and the broker in random order.
    private mutating func restartEverything() async throws {
        try await waitUntilQueuesSurviveKill()
        for part in (FaultSystem.services + ["order-service", "broker"]).shuffled(using: &random) {
            try await load.accept(3)
            let isKill = Bool.random(using: &random)
            guard part == "broker" else {
                // The next program ends while this one is still starting.
                system.program(of: part).send(isKill ? SIGKILL : SIGTERM)
                continue
            }
            if isKill { await system.broker.node.kill() } else { await system.broker.node.stop() }
            try await system.broker.startAgain()
        }
        for program in system.programs { try await program.waitUntilReady() }
        try await acceptSomeOrders()
    }
}
