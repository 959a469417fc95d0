import Foundation
import OrderEvents
import ServiceKit

/// A user's service for tests and `Config/bench join`. The SKU of an order selects what its handler does, and the quantity
/// for how many milliseconds. It prints a line when a job begins, and when it ends.
@main
enum JobWorker {
    enum Handler: String, CaseIterable {
        case external, limited, database, batch, unrecorded
    }

    struct Invoiced: EventPayload, Codable {
        static let eventType = "jobs.invoiced"
    }

    /// With `JOBS_AS_TIMERS`, the SKU `timer-hold` only sets this timer, which then does the job `hold`.
    struct Timer: EventPayload, Codable {
        static let eventType = "jobs.timer"
        var orderID: String
        var sku: String
    }

    struct PaperJam: LocalizedError {
        var errorDescription: String? { "the printer is jammed" }
    }

    static func main() async {
        let isBroken = exists("JOBS_BROKEN_WHILE")
        let table = isBroken ? "CREATE TABEL jobs" : "CREATE TABLE jobs (id TEXT)"
        await WorkerProgram(
            service: "jobs",
            summary: "runs jobs",
            migrations: [Migration("jobs-1", sql: table)] + (isBroken ? [Migration("jobs-2", sql: table)] : []),
            settings: { $0.choice("jobs.handler", default: Handler.external, "kind of handler") },
            setUp: { handler, worker in
                if exists("JOBS_CANCELS_WHILE") {
                    worker.on(Order.Canceled.self) { order, tx in
                        try tx.execute(sql: "INSERT INTO jobs VALUES (\("canceled \(order.id)"))")
                        return .done
                    }
                }
                if let outage = ProcessInfo.processInfo.environment["JOBS_BACK_OFFICE"] {
                    BackOffice.add(to: worker, outage: outage)
                }
                switch handler {
                case .external, .limited:
                    let limit = handler == .limited ? worker.rateLimit("printer", perSecond: 1) : nil
                    let timeout = ProcessInfo.processInfo.environment["JOBS_SECONDS"].flatMap { Int($0) } ?? 600
                    let usesTimers = ProcessInfo.processInfo.environment["JOBS_AS_TIMERS"] != nil
                    worker.onExternal(Order.Created.self, timeout: .seconds(timeout), limit: limit) { order, context in
                        let item = order.items[0]
                        guard usesTimers, item.sku.hasPrefix("timer-") else {
                            return try await run(
                                item.sku,
                                for: Int(item.quantity),
                                of: order.id,
                                attempt: context.attempt
                            )
                        }
                        let timer = Timer(orderID: order.id, sku: String(item.sku.trimmingPrefix("timer-")))
                        let delay: Duration = timer.sku == "later" ? .seconds(86_400) : .zero
                        context.store { try $0.schedule(timer, at: .now + delay, key: timer.orderID) }
                        return .done
                    }
                    if usesTimers {
                        worker.onExternal(Timer.self, timeout: .seconds(timeout)) { timer, context in
                            try await run(timer.sku, for: 0, of: timer.orderID, attempt: context.attempt)
                        }
                    }
                case .database: worker.on(Order.Created.self) { try store($0, in: $1) }
                case .unrecorded: worker.onExternalWithoutReceipt(Order.Created.self) { _, _ in .done }
                case .batch:
                    worker.onBatch(Order.Created.self) { orders, tx in try orders.map { try store($0.payload, in: tx) }
                    }
                }
            }
        )
        .main()
    }

    /// The file that a variable names stands for another version of this program, or holds a job.
    private static func exists(_ variable: String) -> Bool {
        ProcessInfo.processInfo.environment[variable].map(FileManager.default.fileExists) ?? false
    }

    private static func run(
        _ job: String,
        for milliseconds: Int,
        of order: String,
        attempt: Int
    ) async throws -> HandlerResult {
        report("begins \(order)")
        switch job {
        case "sleep": try await Task.sleep(for: .milliseconds(milliseconds))
        case "hold": while exists("JOBS_HOLD_WHILE") { try await Task.sleep(for: .milliseconds(50)) }
        case "block" where attempt == 1: try block(seconds: Double(milliseconds) / 1_000)
        case "retry": return .retry("the printer is out of paper")
        case "down": throw CallFailure("the printer is off", hint: .busy)
        default: break
        }
        report("ends \(order)")
        return .done
    }

    private static func block(seconds: Double) throws {
        try Process.run(URL(filePath: "/bin/sleep"), arguments: ["\(seconds)"]).waitUntilExit()
    }

    private static func store(_ order: Order.Created, in tx: Transaction) throws -> HandlerResult {
        let job = order.items[0]
        switch job.sku {
        case "block": Thread.sleep(forTimeInterval: Double(job.quantity) / 1_000)
        case "hold": while exists("JOBS_HOLD_WHILE") { Thread.sleep(forTimeInterval: 0.05) }
        case "print": print("printed \(order.id)")
        case "jam": throw PaperJam()
        case "publish": try tx.publish(Invoiced())
        default: break
        }
        try tx.execute(sql: "INSERT INTO jobs VALUES (\(order.id))")
        return .done
    }

    /// Without a buffer, whatever the program does to that of `print`.
    private static func report(_ line: String) {
        FileHandle.standardError.write(Data("job \(line)\n".utf8))
    }
}
